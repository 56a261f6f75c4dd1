package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** As {@link SmallHtlcsTest}, with what reference.conf allows in dust; and the other way round. */
@Tag("proof")
class SmallHtlcsOfRealNodesTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    private static final int STORM_PER_KW = 5_000;
    private static final int HTLCS = 200;
    private static final long AMOUNT_SAT = 5_000;
    private static final long MOST_SAT = 500_000;

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT),
            new TestWallet(10, 1_000_000, true),
            Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", 500_000_000L));

    private void storm() {
        chained.pair.hold = true;
        chained.ledger.spike(STORM_PER_KW * 3 / 4);
        chained.ends().forEach(end -> {
            end.end.node.mempoolMinimum = STORM_PER_KW;
            end.end.node.feeratePerKw = STORM_PER_KW;
        });
    }

    @Test
    void whatIsPaidOnIsWorthItsClaims() {
        storm();
        for (int payment = 1; payment <= HTLCS; payment++) {
            chained.pair.pay(chained.pair.alice, payment, AMOUNT_SAT * 1000, EXPIRY);
        }
        chained.pair.exchange();
        long paidOnSat = chained.pair.bob.effects(Effect.Deliver.class).stream()
                .mapToLong(Effect.Deliver::amountMsat).sum() / 1000;
        chained.pair.disconnect();
        for (int id = 0; id < HTLCS; id++) {
            chained.bob.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)),
                    Optional.empty()));
        }
        chained.mine(EXPIRY - HEIGHT);
        long claimedSat = ((OnChain) chained.bob.end.state()).facts().taken().values().stream()
                .flatMap(taken -> taken.created().stream()).mapToLong(ChainFacts.Created::amountSat).sum();
        assertThat(paidOnSat - claimedSat).isLessThanOrEqualTo(MOST_SAT);
    }

    /** The payer gets back what its other node can still take from our commitment. */
    @Test
    void whatIsFailedUpstreamWasWorthTakingBack() {
        storm();
        ChannelRef upstream = ChannelRef.with(new byte[] {2, 0, 1}, Hashes.sha256(new byte[] {1}));
        for (int id = 0; id < HTLCS; id++) {
            chained.alice.tell(new Command.OfferHtlc(new Offer(new Origin.Forwarded(upstream, id), 0,
                    AMOUNT_SAT * 1000, Onions.hash(id), EXPIRY, Onions.build(id, List.of(Onions.last(
                            chained.pair.bob.node, AMOUNT_SAT * 1000, EXPIRY, id))).onion())));
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.bob.mute = true;
        chained.mine(EXPIRY + 75 - HEIGHT);
        OnChain state = (OnChain) chained.alice.end.state();
        assertThat(state.facts().spend()).as("our commitment in a block").isPresent();
        for (int id = 0; id < HTLCS; id++) {
            chained.alice.tell(new Command.UpstreamExpiring(new Origin.Forwarded(upstream, id),
                    chained.ledger.height()));
        }
        long takenBackSat = state.facts().taken().values().stream().flatMap(taken -> taken.created().stream())
                .mapToLong(ChainFacts.Created::amountSat).sum();
        assertThat(chained.alice.outcomes.size() * AMOUNT_SAT - takenBackSat).isLessThanOrEqualTo(MOST_SAT);
    }
}
