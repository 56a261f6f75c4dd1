package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A full wallet takes on large HTLCs and many small ones. While the peer holds them the operator spends all but the
 * reserve; then it goes as in {@link SmallClaimsComeFirstTest}. Fees stay at 16 satoshi per virtual byte.
 */
@Tag("proof")
class ReserveKeepsWhatWasPromisedTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 140;
    private static final int ESTIMATE_PER_KW = 4_000;
    private static final int SLOTS = 240;
    private static final int LARGE = 8;
    private static final int SMALL = 140;
    private static final long FULL_SAT = 5_000_000;
    private static final long LEAST_RESERVE_SAT = 300_000;
    private static final long MOST_SAT = 500_000;

    @Test
    void alsoForSmallHtlcs() {
        // As the node keeps it.
        long reserveSat = Math.max(LEAST_RESERVE_SAT, (takenOn(FULL_SAT).bob.end.state().claimWeight()
                + ClaimWeight.ofSlots(SLOTS)) * ESTIMATE_PER_KW / 1000);
        ChainedPair chained = takenOn(reserveSat);
        List<Effect.Deliver> paidOn = chained.pair.bob.effects(Effect.Deliver.class).stream().distinct().toList();
        assertThat(paidOn).hasSize(LARGE + SMALL);
        chained.alice.mute = true;
        chained.bob.tell(new Command.PeerError("no more"));
        chained.pair.disconnect();
        paidOn.stream().skip(LARGE - 1).forEach(htlc -> settle(chained, htlc));
        chained.mine(EXPIRY - 60 - HEIGHT);
        for (Effect.Deliver htlc : paidOn.subList(0, LARGE - 1)) {
            settle(chained, htlc);
            chained.mine(1);
        }
        chained.mine(EXPIRY - chained.ledger.height());

        long paidOnSat = paidOn.stream().mapToLong(Effect.Deliver::amountMsat).sum() / 1000;
        long claimedSat = ((OnChain) chained.bob.end.state()).facts().taken().values().stream()
                .filter(ChainFacts.Taken::preimage).flatMap(taken -> taken.created().stream())
                .mapToLong(ChainFacts.Created::amountSat).sum();
        assertThat(paidOnSat - claimedSat).as("of %d sat that were paid on, what the payer can take back", paidOnSat)
                .isLessThanOrEqualTo(MOST_SAT);
    }

    /** @param leftSat what the wallet has when the channel ends */
    private static ChainedPair takenOn(long leftSat) {
        SimLedger ledger = new SimLedger(HEIGHT);
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(1, leftSat, true),
                Records.with(Records.with(Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", MOST_SAT * 1000),
                        "claimReserveSat", 50_000L), "maxAcceptedHtlcs", SLOTS), 0);
        Pair pair = chained.pair;
        pair.hold = true;
        // That chain takes transactions for heavier than they are.
        ledger.fullBelowPerKw = ESTIMATE_PER_KW * 3 / 5;
        pair.bob.node.feeratePerKw = ESTIMATE_PER_KW;
        pair.bob.node.claimSat = FULL_SAT;
        for (int id = 0; id < LARGE + SMALL; id++) {
            pair.pay(pair.alice, id + 1, id < LARGE ? 1_000_000_000 : 3_400_000, EXPIRY);
        }
        pair.exchange();
        return chained;
    }

    private static void settle(ChainedPair chained, Effect.Deliver htlc) {
        chained.bob.tell(new Command.Settle(htlc.htlcId(), new Settlement.Fulfilled(Onions.preimage(htlc.htlcId() + 1)),
                Optional.empty()));
    }
}
