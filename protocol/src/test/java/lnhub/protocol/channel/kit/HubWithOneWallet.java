package lnhub.protocol.channel.kit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.simulation.SimChain;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** A hub on the simulated chain whose channels end there, and share its coins. It is Bob in each, and alone acts. */
public final class HubWithOneWallet {
    public final SimChain chain = new SimChain();
    public final TestNode hub = new TestNode(100);
    private final List<Pair> pairs = new ArrayList<>();

    public HubWithOneWallet() {
        hub.admittedWeight = () -> pairs.stream().mapToLong(pair -> pair.bob.state().claimWeight()).sum();
    }

    public void earn(int coins, long coinSat) {
        chain.earn(hub, coins, coinSat);
    }

    /** A channel that is closed by force with an HTLC of the peer's, whose preimage is not known yet. */
    public Pair closedWith(long htlcSat, int expiry) {
        Pair pair = open(5_000_000);
        pair.pay(pair.alice, pairs.size(), htlcSat * 1000, expiry);
        pair.exchange();
        close(pair);
        return pair;
    }

    /** A channel whose HTLCs are held. */
    public Pair open(long hubSat) {
        Pair pair = new Pair(new TestNode(pairs.size()), hub, pairs.size());
        pairs.add(pair);
        pair.announced = false;
        pair.checksTransactions = false;
        pair.opened(CommitmentFormat.ANCHORS, 10_000_000, hubSat * 1000);
        chain.open((Live) pair.bob.state());
        pair.hold = true;
        return pair;
    }

    public void close(Pair pair) {
        pair.disconnect();
        pair.bob.effects.clear();
        tell(pair, new Command.PayDebts());
        tell(pair, new Command.PeerError("bye"));
    }

    /** The next peer has been paid. */
    public void learnsPreimage(Pair pair) {
        for (Htlc.Received htlc : state(pair).funded().commitments().received().htlcs()) {
            tell(pair, new Command.Settle(htlc.id(),
                    new Settlement.Fulfilled(pair.preimage(htlc.paymentHash()).orElseThrow()), Optional.empty()));
        }
    }

    public void blocksAsk(int perKw) {
        hub.feeratePerKw = perKw;
        chain.ledger.fullBelowPerKw = perKw * 19L / 20;
    }

    /** Whatever blocks ask. */
    public void estimates(int perKw) {
        hub.feeratePerKw = perKw;
    }

    /** It throws out the claims that pay less, and commitments that nothing pays for. */
    public void mempoolAsks(int perKw) {
        hub.mempoolMinimum = perKw;
        chain.ledger.spike(perKw);
        for (Pair pair : pairs) {
            OnChain state = state(pair);
            state.claims().stream().filter(claim -> claim.feeratePerKw() < perKw)
                    .forEach(claim -> chain.ledger.forget(claim.txid()));
            if (state.funded().commitments().feeratePerKw() < perKw
                    && state.claims().stream().noneMatch(claim -> chain.ledger.isKnown(claim.txid()))) {
                state.transaction().map(HubWithOneWallet::txid).ifPresent(chain.ledger::forget);
            }
        }
    }

    /** The process dies, is back before the next block, and looks into the mempool. */
    public void restarts() {
        hub.followedSince = hub.height;
        chain.sweeper(hub).restart();
        for (Pair pair : pairs) {
            pair.bob.crash();
            chain.forget(pair.bob.ref);
            tell(pair, new Command.PayDebts());
            OnChain state = state(pair);
            state.transaction().filter(ours -> state.facts().spend().isEmpty() && chain.ledger.isKnown(txid(ours)))
                    .map(ours -> new Command.OutputSpentUnconfirmed(state.funded().funding().outPoint(), ours))
                    .ifPresent(seen -> tell(pair, seen));
        }
    }

    private static Bytes32 txid(Bytes transaction) {
        return ChainTransaction.parse(transaction).txid();
    }

    public void mineUntil(int height) {
        while (chain.ledger.height() < height) {
            List<Bytes> mined = chain.ledger.mine();
            hub.height = chain.ledger.height();
            chain.book.mined(hub.height, mined);
            for (Pair pair : pairs) {
                chain.mined(pair.bob.ref, hub.height, mined);
                chain.news(pair.bob.ref, false).forEach(news -> tell(pair, news));
            }
            pairs.forEach(pair -> tell(pair, new Command.PayDebts()));
        }
    }

    /** Whether a block has the claim of its HTLC. */
    public static boolean isClaimed(Pair pair) {
        return state(pair).facts().taken().values().stream().anyMatch(ChainFacts.Taken::preimage);
    }

    public static OnChain state(Pair pair) {
        return (OnChain) pair.bob.state();
    }

    public void tell(Pair pair, Command command) {
        for (Queue<Command> mail = new ArrayDeque<>(List.of(command)); !mail.isEmpty();) {
            pair.bob.tell(mail.remove());
            List<Effect> effects = List.copyOf(pair.bob.effects);
            pair.bob.effects.clear();
            effects.forEach(effect -> chain.run(hub, pair.bob.ref, effect).forEach(mail::add));
        }
    }
}
