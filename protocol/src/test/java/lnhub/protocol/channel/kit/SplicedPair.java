package lnhub.protocol.channel.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.candidates.SpliceRequest;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.splicing.SplicePlan;
import lnhub.protocol.channel.splicing.SpliceRules;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.interactivetx.Contribution;
import lnhub.protocol.interactivetx.Owner;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.interactivetx.TxWeights;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.Message;

/** A channel on a simulated chain whose ends can splice, each with a wallet that funds and signs its splices. */
public final class SplicedPair {
    public static final Command.PeerFeatures FEATURES = new Command.PeerFeatures(true, true, true, true,
            Features.of(Features.ZERO_FEE_COMMITMENTS, Features.QUIESCE, Features.SPLICE));
    public static final int FEERATE = 1_000;
    private static final long CHANGE_SAT = 50_000;

    public final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    public final ChainedPair chain;
    public final Pair pair;
    public final Side alice;
    public final Side bob;
    /** Every funding output that was negotiated, the opening's first. */
    public final List<OutPoint> fundings = new ArrayList<>();
    /** Each splice transaction that an end has published, by its txid. */
    public final Map<Bytes32, Bytes> published = new LinkedHashMap<>();
    /** The funding output that each splice spends, and who has begun it. */
    public final Map<Bytes32, OutPoint> parents = new HashMap<>();
    public final Map<Bytes32, Side> initiators = new HashMap<>();
    private final Map<Bytes32, Bytes> prevTxs = new HashMap<>();

    /** One end, and what its node does for splices. */
    public final class Side {
        public final ChainEnd chain;
        public final End end;
        /** What the operator was told. */
        public final List<Effect.Outcome> answers = new ArrayList<>();
        /** The splice that waits for the wallet and the backup. */
        public Optional<SharedTransaction> preparing = Optional.empty();
        /** While false, {@link SplicedPair#step} leaves it waiting. */
        public boolean prepares = true;
        /** What the wallet was given for splices. */
        public long earnedSat;

        private Side(ChainEnd chain) {
            this.chain = chain;
            this.end = chain.end;
            chain.spliceWatcher = Optional.of(new SpliceWatcher(chain, book()));
            chain.payee = deliver -> pair.hold ? Optional.empty()
                    : pair.preimage(deliver.paymentHash()).map(Settlement.Fulfilled::new);
            chain.listener = this::hear;
            end.acceptsZeroFeeSplices = true;
            chain.tell(new Command.PayDebts());
        }

        private void hear(Effect effect) {
            switch (effect) {
                case Effect.Answer answer -> answers.add(answer.outcome());
                case Effect.PrepareSplice(SharedTransaction splice) -> {
                    preparing = Optional.of(splice);
                    parents.put(splice.sharedOutPoint().txid(), splice.inputsOf(Owner.SHARED).getFirst().outPoint());
                    if (splice.inputsOf(Owner.REMOTE).isEmpty() && splice.outputsOf(Owner.REMOTE).isEmpty()) {
                        initiators.put(splice.sharedOutPoint().txid(), this);
                    }
                    if (!fundings.contains(splice.sharedOutPoint())) {
                        fundings.add(splice.sharedOutPoint());
                        book().funding(splice.sharedOutPoint(), splice.outputSat(Owner.SHARED));
                    }
                }
                case Effect.PublishTx(Bytes raw) when isFunding(ChainTransaction.parse(raw).txid()) ->
                        published.put(ChainTransaction.parse(raw).txid(), raw);
                case Effect.PruneRevoked(long below) -> {
                    chain.revoked.removeIf(htlc -> htlc.lastNumber() < below);
                    end.tell(new Command.RevokedPruned(below));
                }
                default -> { }
            }
        }

        public Funded funded() {
            return ((Live) end.state()).funded();
        }

        public void prepare() {
            SharedTransaction splice = preparing.orElseThrow();
            preparing = Optional.empty();
            chain.tell(new Command.SplicePrepared(splice.sharedOutPoint().txid(),
                    splice.inputsOf(Owner.LOCAL).isEmpty() ? List.of() : splice.walletWitnesses(
                            end.node.signCoins(splice.forWallet(), Optional.empty(), book()::paidSat).orElseThrow())));
        }

        /** From one new UTXO, with change. */
        public Contribution in(long amountSat, int feeratePerKw) {
            Bytes script = end.node.coinScript();
            long weight = TxWeights.COMMON_FIELDS + TxWeights.SHARED_INPUT + TxWeights.SHARED_OUTPUT
                    + TxWeights.walletInput() + UnsignedTransaction.outputWeight(script);
            long coinSat = amountSat + CHANGE_SAT + TxWeights.feeSat(weight, feeratePerKw);
            Bytes prevTx = CoinSpend.unsigned(new OutPoint(Bytes32.ZEROES, prevTxs.size()),
                    List.of(new TransactionOutput(coinSat, script)));
            OutPoint coin = ChainTransaction.parse(prevTx).outPoint(0);
            prevTxs.put(coin.txid(), prevTx);
            ledger.add(coin, script, coinSat);
            book().paid(coin, coinSat, script);
            earnedSat += coinSat;
            return new Contribution(amountSat, List.of(new Contribution.WalletInput(prevTx, 0)),
                    List.of(new TransactionOutput(CHANGE_SAT, script)));
        }

        public void spliceIn(long amountSat) {
            ask(false, FEERATE, in(amountSat, FEERATE));
        }

        public void spliceOut(long amountSat) {
            ask(false, FEERATE, SplicePlan.out(new TransactionOutput(amountSat, end.node.coinScript()), FEERATE));
        }

        public void bump() {
            SpliceAttempt latest = funded().splices().attempts().getLast();
            int feeratePerKw = SpliceRules.leastReplacementPerKw(latest) + 50;
            ask(true, feeratePerKw, SplicePlan.replacing(funded(), latest.walletInputs().stream()
                    .map(SplicedPair.this::walletInput).toList(), feeratePerKw));
        }

        public void ask(boolean replaces, int feeratePerKw, Contribution contribution) {
            chain.tell(new Command.Splice(new SpliceRequest(Bytes32.ZEROES, replaces, feeratePerKw, contribution)));
        }

        /** The cause in the operator's last answer, which must be a refusal. */
        public String refusal() {
            assertThat(answers.getLast()).isInstanceOf(Effect.Outcome.Refused.class);
            return ((Effect.Outcome.Refused) answers.getLast()).reason();
        }

        /** Its process dies and starts again; the connection is gone. */
        public void restart() {
            preparing = Optional.empty();
            chain.restart();
            peerOf(this).end.wire.clear();
            peerOf(this).chain.tell(new Command.Disconnected());
        }
    }

    public SplicedPair() {
        this(CommitmentFormat.ANCHORS);
    }

    /** Each side has half of {@link ChainedPair#CAPACITY_SAT}. */
    public SplicedPair(CommitmentFormat format) {
        this(opened -> opened.opened(format, ChainedPair.CAPACITY_SAT, ChainedPair.CAPACITY_SAT / 2 * 1000));
    }

    public SplicedPair(Consumer<Pair> opening) {
        this.chain = ChainedPair.open(ledger, TestWallet.AMPLE, TestNode.shortDelay(), strangers -> {
            strangers.features = FEATURES;
            opening.accept(strangers);
        });
        this.pair = chain.pair;
        this.fundings.add(pair.funding);
        this.alice = new Side(chain.alice);
        this.bob = new Side(chain.bob);
    }

    Contribution.WalletInput walletInput(OutPoint utxo) {
        return new Contribution.WalletInput(prevTxs.get(utxo.txid()), utxo.index());
    }

    public Ledgerbook book() {
        return chain.book;
    }

    public List<Side> sides() {
        return List.of(alice, bob);
    }

    public Side peerOf(Side side) {
        return side == alice ? bob : alice;
    }

    public boolean isFunding(Bytes32 txid) {
        return fundings.stream().anyMatch(funding -> funding.txid().equals(txid));
    }

    public void deliver(Side from) {
        pair.deliver(from.end);
        peerOf(from).chain.react();
    }

    /** One thing happens: a splice is prepared, else a message arrives, else a commitment is signed. */
    public boolean step() {
        sides().forEach(side -> side.chain.react());
        Optional<Side> waiting = sides().stream().filter(side -> side.prepares && side.preparing.isPresent())
                .findFirst();
        waiting.ifPresent(Side::prepare);
        return waiting.isPresent() || pair.step();
    }

    public void exchange() {
        exchangeUntil(() -> false);
    }

    public void exchangeUntil(BooleanSupplier done) {
        boolean busy = true;
        while (busy && !done.getAsBoolean()) {
            busy = step();
        }
        sides().forEach(side -> side.chain.react());
    }

    /** Until this side's next message is of that type. It stays on the wire. */
    public <M extends Message> M exchangeUntil(Side from, Class<M> type) {
        exchangeUntil(() -> !from.end.wire.isEmpty() && type.isInstance(End.decode(from.end.wire.peek())));
        assertThat(from.end.wire).as("a " + type.getSimpleName()).isNotEmpty();
        return type.cast(End.decode(from.end.wire.peek()));
    }

    public void reconnect() {
        pair.disconnect();
        pair.connect();
        exchange();
    }

    public void mine(int blocks) {
        for (int i = 0; i < blocks; i++) {
            chain.mine(1);
            exchange();
        }
    }

    /** Miners have this candidate, and none of its rivals. */
    public void prefer(Bytes32 candidate) {
        published.keySet().forEach(ledger::forget);
        ledger.publish(List.of(published.get(candidate)));
    }
}
