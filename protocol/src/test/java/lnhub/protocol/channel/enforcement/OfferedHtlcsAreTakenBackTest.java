package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Test;

/**
 * As {@link SmallHtlcsOfRealNodesTest}, with HTLCs that are each worth taking back, and the wallet that reference.conf
 * keeps: the payee holds them, the payer is given them back when his time is over, and the payee takes what the wallet
 * could not pay for. The hub is Alice.
 */
class OfferedHtlcsAreTakenBackTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    private static final int BLOCKS_ASK_PER_KW = 5_000;
    private static final int HTLCS = 200;
    private static final long AMOUNT_SAT = 18_000;
    private static final long MOST_SAT = 500_000;

    @Test
    void whatIsFailedUpstreamWasTakenBack() {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT),
                new TestWallet(3, 100_000, true), Records.with(Records.with(ChannelPolicy.DEFAULT,
                        "maxDustExposureMsat", MOST_SAT * 1000), "claimReserveSat", 50_000L));
        chained.pair.hold = true;
        chained.ledger.spike(BLOCKS_ASK_PER_KW * 3 / 4);
        chained.ends().forEach(end -> {
            end.end.node.mempoolMinimum = BLOCKS_ASK_PER_KW;
            end.end.node.feeratePerKw = BLOCKS_ASK_PER_KW;
            end.end.node.claimSat = 50_000;
        });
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
        long failedSat = chained.alice.outcomes.size() * AMOUNT_SAT;
        assertThat(failedSat - takenBackSat).as("the payee can take this now; refused: %s", chained.book.refused())
                .isLessThanOrEqualTo(MOST_SAT);
    }
}
