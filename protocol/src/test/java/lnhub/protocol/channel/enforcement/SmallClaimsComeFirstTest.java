package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A peer has large HTLCs paid on to a node of its own, and beside them small ones, no more than may be lost as dust. It
 * has the channel closed, and tells the preimages of the large ones when the wallet has paid for the small ones. Fees
 * do not rise. The hub is Bob, with the settings and the least reserve of reference.conf.
 */
@Tag("proof")
class SmallClaimsComeFirstTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 140;
    private static final int SLOTS = 240;
    private static final int LARGE = 8;
    private static final long LARGE_SAT = 1_000_000;
    private static final long WALLET_SAT = 300_000;
    private static final long MOST_SAT = 500_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(1, WALLET_SAT, true), Records.with(Records.with(Records.with(ChannelPolicy.DEFAULT,
                    "maxDustExposureMsat", MOST_SAT * 1000), "claimReserveSat", 50_000L), "maxAcceptedHtlcs", SLOTS),
            0);
    private final Pair pair = chained.pair;
    private final ChainEnd hub = chained.bob;

    /**
     * At 20 satoshi per virtual byte. The small ones are each worth a transaction, or only worth going along with the
     * first large one.
     */
    @ParameterizedTest
    @CsvSource({"12200, 55, false, true", "4000, 120, true, true", "4000, 120, true, false", "3400, 140, true, true"})
    void theLargeOnesAreClaimedAllTheSame(long smallSat, int small, boolean together, boolean largeFirst) {
        attack(smallSat, small, together, largeFirst, 5_000);
    }

    /** The small ones are not even worth going along when they are taken on. The peer waits until they are. */
    @ParameterizedTest
    @CsvSource({"2100, 230, 3000", "2100, 230, 2500"})
    void alsoWhenFeesHaveFallenSince(long smallSat, int small, int laterPerKw) {
        attack(smallSat, small, true, true, laterPerKw);
    }

    private void attack(long smallSat, int small, boolean together, boolean largeFirst, int laterPerKw) {
        busy(5_000);
        List<Long> amounts = IntStream.range(0, LARGE + small).mapToObj(id ->
                (largeFirst ? id < LARGE : id >= small) ? LARGE_SAT : smallSat).toList();
        for (int id = 0; id < amounts.size(); id++) {
            pair.pay(pair.alice, id + 1, amounts.get(id) * 1000, EXPIRY);
        }
        pair.exchange();
        List<Effect.Deliver> paidOn = hub.end.effects(Effect.Deliver.class).stream().distinct().toList();
        List<Effect.Deliver> large = paidOn.stream().filter(htlc -> htlc.amountMsat() == LARGE_SAT * 1000).toList();
        busy(laterPerKw);
        chained.alice.mute = true;
        hub.tell(new Command.PeerError("no more"));
        pair.disconnect();
        if (together) {
            large.stream().limit(1).forEach(this::settle);
        }
        for (Effect.Deliver htlc : paidOn.stream().filter(htlc -> !large.contains(htlc)).toList()) {
            settle(htlc);
            chained.mine(together ? 0 : 1);
        }
        chained.mine(EXPIRY - 60 - ledger.height());
        for (Effect.Deliver htlc : large) {
            settle(htlc);
            chained.mine(1);
        }
        chained.mine(EXPIRY - ledger.height());

        long paidOnSat = paidOn.stream().mapToLong(Effect.Deliver::amountMsat).sum() / 1000;
        assertThat(paidOnSat).isGreaterThan(MOST_SAT / 2);
        assertThat(paidOnSat - claimedSat()).as("of %d sat that were paid on, what the payer can take back", paidOnSat)
                .isLessThanOrEqualTo(MOST_SAT);
    }

    private void busy(int estimatePerKw) {
        pair.hold = true;
        // That chain takes transactions for heavier than they are.
        ledger.fullBelowPerKw = estimatePerKw * 3 / 5;
        hub.end.node.feeratePerKw = estimatePerKw;
        hub.end.node.claimSat = WALLET_SAT;
    }

    private void settle(Effect.Deliver htlc) {
        hub.tell(new Command.Settle(htlc.htlcId(), new Settlement.Fulfilled(Onions.preimage(htlc.htlcId() + 1)),
                Optional.empty()));
    }

    private long claimedSat() {
        OnChain state = (OnChain) hub.end.state();
        assertThat(state.facts().spend()).as("our commitment in a block").isPresent();
        return state.facts().taken().values().stream().filter(ChainFacts.Taken::preimage)
                .flatMap(taken -> taken.created().stream()).mapToLong(ChainFacts.Created::amountSat).sum();
    }
}
