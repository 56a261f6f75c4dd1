package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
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
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A peer has as many HTLCs paid on to a node of its own as the wallet seems to pay for, has the channel closed, and
 * sees to it that this costs more than was planned. Fees stay as they are. The hub is Bob, with the settings and the
 * least reserve of reference.conf.
 */
@Tag("proof")
class PayerMakesClaimsDearerTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 140;
    /** 25 satoshi per virtual byte. */
    private static final int ESTIMATE_PER_KW = 6_250;
    private static final int SLOTS = 240;
    private static final int HTLCS = 60;
    private static final long HTLC_SAT = 160_000;
    private static final long WALLET_SAT = 300_000;
    private static final long MOST_SAT = 500_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(1, WALLET_SAT, true), Records.with(Records.with(Records.with(ChannelPolicy.DEFAULT,
                    "maxDustExposureMsat", MOST_SAT * 1000), "claimReserveSat", 50_000L), "maxAcceptedHtlcs", SLOTS),
            0);
    private final Pair pair = chained.pair;
    private final ChainEnd hub = chained.bob;
    private List<Long> paidOn;

    @BeforeEach
    void pay() {
        pair.hold = true;
        // That chain takes transactions for heavier than they are.
        ledger.fullBelowPerKw = ESTIMATE_PER_KW * 3 / 5;
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        hub.end.node.claimSat = WALLET_SAT;
        for (int payment = 1; payment <= HTLCS; payment++) {
            pair.pay(pair.alice, payment, HTLC_SAT * 1000, EXPIRY);
        }
        pair.exchange();
        paidOn = hub.end.effects(Effect.Deliver.class).stream().map(Effect.Deliver::htlcId).distinct().toList();
        assertThat(paidOn.size() * HTLC_SAT).isGreaterThan(MOST_SAT);
    }

    /** No two claims share a coin and its change then. */
    @Test
    void byTellingOnePreimageWithEachBlock() {
        part();
        for (long id : paidOn) {
            settle(id);
            chained.mine(1);
        }

        losesNoMoreThanDust();
    }

    /** These are never paid on, but the commitment with them is paid for first. */
    @Test
    void byFillingItsSlotsWithItsLastWords() {
        for (int payment = 1; payment <= SLOTS - paidOn.size(); payment++) {
            pair.payUnchecked(pair.alice, HTLCS + payment, 600_000);
        }
        pair.alice.sign();
        while (!pair.alice.wire.isEmpty()) {
            pair.deliver(pair.alice);
        }
        part();
        paidOn.forEach(this::settle);

        losesNoMoreThanDust();
    }

    private void part() {
        chained.alice.mute = true;
        hub.tell(new Command.PeerError("no more"));
        pair.disconnect();
    }

    private void settle(long id) {
        hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
    }

    private void losesNoMoreThanDust() {
        chained.mine(EXPIRY - ledger.height());
        OnChain state = (OnChain) hub.end.state();
        assertThat(state.facts().spend()).as("our commitment in a block").isPresent();
        long claimed = state.facts().taken().values().stream().filter(ChainFacts.Taken::preimage).count();
        assertThat((paidOn.size() - claimed) * HTLC_SAT).as("of %d sat that were paid on, what the payer can take back",
                paidOn.size() * HTLC_SAT).isLessThanOrEqualTo(MOST_SAT);
    }
}
