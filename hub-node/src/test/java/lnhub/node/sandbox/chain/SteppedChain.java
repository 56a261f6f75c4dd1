package lnhub.node.sandbox.chain;

import static java.util.concurrent.CompletableFuture.completedFuture;

import fr.acinq.bitcoin.Transaction;
import fr.acinq.bitcoin.TxHash;
import fr.acinq.bitcoin.TxId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Subscription;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Unmined;
import lnhub.actors.chain.Unspent;
import lnhub.node.bitcoind.TestMoney;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ClaimRequest.Unconfirmed;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/** A {@link RegtestChain} that answers at once and tells its one listener only when it is asked to: a seed replays. */
public final class SteppedChain implements Chain {
    private final RegtestChain regtest;
    private final Map<Bytes32, Block> blocks = new HashMap<>();
    private final Set<Bytes32> told = new HashSet<>();
    private Optional<BlockListener> listener = Optional.empty();
    private Tip last;

    public SteppedChain(RegtestChain regtest) {
        this.regtest = regtest;
    }

    /** The blocks that the listener lacks, and then what is new in the mempool, in any order as with bitcoind. */
    public void tell(Random order) {
        listener.ifPresent(to -> {
            while (!last.equals(regtest.tip())) {
                if (last.height() > regtest.tip().height() || !at(last.height()).tip().equals(last)) {
                    to.disconnected(blocks.get(last.hash()));
                    last = blocks.get(last.hash()).parent();
                } else {
                    to.connected(at(last.height() + 1));
                    last = at(last.height() + 1).tip();
                }
            }
            to.upToDate(true);
            List<ChainTransaction> mempool = new ArrayList<>(mempool());
            Collections.shuffle(mempool, order);
            mempool.stream().filter(tx -> !told.contains(tx.txid())).forEach(to::unconfirmed);
            told.clear();
            mempool.forEach(tx -> told.add(tx.txid()));
        });
    }

    public Block at(int height) {
        fr.acinq.bitcoin.Block block = regtest.nodeAt(height).orElseThrow().block();
        return blocks.computeIfAbsent(Bytes32.wrap(block.hash.value.toByteArray()), hash -> new Block(height, hash,
                Bytes32.wrap(block.header.hashPreviousBlock.value.toByteArray()), block.header.time,
                block.tx.stream().map(tx -> ChainTransaction.parse(TestMoney.raw(tx))).toList()));
    }

    public List<ChainTransaction> mempool() {
        return regtest.unconfirmed().stream().map(entry -> ChainTransaction.parse(TestMoney.raw(entry.tx()))).toList();
    }

    @Override
    public CompletionStage<Tip> tip() {
        return completedFuture(regtest.tip());
    }

    @Override
    public Subscription subscribe(int fromHeight, BlockListener to) {
        return resume(at(fromHeight - 1).tip(), to);
    }

    @Override
    public Subscription resume(Tip from, BlockListener to) {
        last = from;
        listener = Optional.of(to);
        told.clear();
        return this::close;
    }

    @Override
    public CompletionStage<Published> publish(Bytes raw) {
        if (coin(ChainTransaction.parse(raw).outPoint(0), false).isPresent()) {
            return completedFuture(new Published.AlreadyConfirmed());
        }
        return completedFuture(rejection(() -> regtest.submit(raw)).map(Published.class::cast)
                .orElseGet(Published.Accepted::new));
    }

    @Override
    public CompletionStage<Optional<Published.Rejected>> refusal(Bytes raw) {
        return completedFuture(rejection(() -> regtest.test(Transaction.read(raw.toArray()))));
    }

    private static Optional<Published.Rejected> rejection(Runnable attempt) {
        try {
            attempt.run();
            return Optional.empty();
        } catch (RejectedTransaction refused) {
            return Optional.of(new Published.Rejected(refused.getMessage().contains("missing")
                    ? Published.Cause.INPUTS_MISSING_OR_SPENT : Published.Cause.FEE_TOO_LOW, refused.getMessage()));
        }
    }

    @Override
    public CompletionStage<FeeRates> feeRates() {
        return completedFuture(new FeeRates(new TreeMap<>(Map.of(1, FeeRates.FLOOR_PER_KW)), FeeRates.FLOOR_PER_KW));
    }

    @Override
    public CompletionStage<Optional<Unspent>> unspentOutput(OutPoint outPoint) {
        return completedFuture(coin(outPoint, false));
    }

    @Override
    public CompletionStage<Optional<Unspent>> spendableOutput(OutPoint outPoint) {
        return completedFuture(coin(outPoint, true));
    }

    private Optional<Unspent> coin(OutPoint outPoint, boolean withMempool) {
        int tip = regtest.tip().height();
        return regtest.coin(TestMoney.input(outPoint).outPoint, withMempool).map(coin -> new Unspent(outPoint,
                coin.output().amount.toLong(), Bytes.wrap(coin.output().publicKeyScript.toByteArray()),
                coin.height() > tip ? 0 : coin.height(), tip + 1 - coin.height()));
    }

    @Override
    public CompletionStage<Optional<Unmined>> unmined(Bytes32 txid) {
        return completedFuture(regtest.unconfirmed(new TxId(new TxHash(txid.toArray())))
                .map(entry -> new Unconfirmed(entry.tx().weight(), entry.feeSat()))
                .map(alone -> new Unmined(alone, alone)));
    }

    @Override
    public CompletionStage<List<ChainTransaction>> unconfirmedSpends(Set<OutPoint> outputs) {
        return completedFuture(mempool().stream()
                .filter(tx -> tx.inputs().stream().anyMatch(input -> outputs.contains(input.outPoint()))).toList());
    }

    @Override
    public CompletionStage<Published> publishPackage(List<Bytes> parentThenChild) {
        throw new UnsupportedOperationException("packages");
    }

    @Override
    public CompletionStage<Optional<Unspent>> unspentOutput(ShortChannelId place) {
        throw new UnsupportedOperationException("places");
    }

    @Override
    public CompletionStage<Optional<Block>> block(int height) {
        return completedFuture(regtest.nodeAt(height).map(there -> at(height)));
    }

    @Override
    public void close() {
        listener = Optional.empty();
    }
}
