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
import lnhub.protocol.channel.enforcement.ChainClaims;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * HTLCs that are worth their claims only where many share a coin and its change. Whoever sends them chooses when they
 * expire, and so that they do not. Fees stay as they are, and the wallet lacks nothing. The hub is Alice.
 */
@Tag("proof")
class HtlcsThatExpireApartTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 40;
    private static final int DELTA = 80;
    /** 50 satoshi per virtual byte. */
    private static final int ESTIMATE_PER_KW = 12_500;
    private static final int HTLCS = 42;
    /** As reference.conf has it. */
    private static final long MOST_SAT = 500_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(10, 500_000, true), Records.with(Records.with(ChannelPolicy.DEFAULT,
                    "maxDustExposureMsat", MOST_SAT * 1000), "claimReserveSat", 50_000L));
    private final ChainEnd hub = chained.alice;

    /** The larger ones are each worth a transaction, and are all carried. */
    @ParameterizedTest
    @ValueSource(longs = {27_000, 30_000})
    void whatIsFailedUpstreamWasTakenBack(long amountSat) {
        busy();
        ChannelRef upstream = ChannelRef.with(new byte[] {2, 0, 1}, Hashes.sha256(new byte[] {1}));
        for (int id = 0; id < HTLCS; id++) {
            hub.tell(new Command.OfferHtlc(new Offer(new Origin.Forwarded(upstream, id), 0, amountSat * 1000,
                    Onions.hash(id), EXPIRY + id, Onions.build(id, List.of(Onions.last(chained.pair.bob.node,
                            amountSat * 1000, EXPIRY + id, id))).onion())));
        }
        part();
        long offeredSat = hub.end.commitments().offered().size() * amountSat;
        chained.mine(EXPIRY + HTLCS + DELTA - HEIGHT);
        assertThat(offeredSat).isGreaterThan(amountSat > 28_000 ? (HTLCS - 1) * amountSat : MOST_SAT / 2);
        assertThat(offeredSat - takenSat()).as("of %d sat, what the payee can take when the payer has them back",
                offeredSat).isLessThanOrEqualTo(MOST_SAT);
    }

    /** The payee tells the preimages of a few at a time, when those before have gone back to the payer. */
    @Test
    void whatIsPaidOnIsClaimed() {
        long amountSat = 18_000;
        int together = 7;
        busy();
        for (int id = 0; id < HTLCS; id++) {
            chained.pair.pay(chained.bob.end, id + 1, amountSat * 1000, EXPIRY + id / together * DELTA);
        }
        chained.pair.exchange();
        List<Long> paidOn = hub.end.effects(Effect.Deliver.class).stream().map(Effect.Deliver::htlcId).distinct()
                .toList();
        part();
        long lostSat = 0;
        for (int first = 0; first < paidOn.size(); first += together) {
            List<Long> ids = paidOn.subList(first, Math.min(first + together, paidOn.size()));
            ids.forEach(id -> hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)),
                    Optional.empty())));
            chained.mine(EXPIRY + first / together * DELTA - ledger.height());
            lostSat += peerTakes(ids) * amountSat;
        }
        assertThat(lostSat).as("of %d sat that were paid on, what the payer has back", paidOn.size() * amountSat)
                .isLessThanOrEqualTo(MOST_SAT);
    }

    private int peerTakes(List<Long> ids) {
        List<OutPoint> left = ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow()
                .htlcs().values().stream().filter(output -> ids.contains(output.htlc().id()))
                .map(ChainClaims.HtlcOutput::outPoint).filter(ledger::isUnspent).toList();
        if (!left.isEmpty()) {
            assertThat(ledger.publish(List.of(chained.rival(chained.bob, left, 100_000, 50_000)))).isEmpty();
            assertThat(chained.mine(1)).isNotEmpty();
        }
        return left.size();
    }

    private void busy() {
        chained.pair.hold = true;
        // That chain takes transactions for heavier than they are.
        ledger.fullBelowPerKw = ESTIMATE_PER_KW * 3 / 5;
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        chained.ends().forEach(end -> end.end.node.claimSat = 5_000_000);
    }

    private void part() {
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.bob.mute = true;
    }

    private long takenSat() {
        OnChain state = (OnChain) hub.end.state();
        assertThat(state.facts().spend()).as("our commitment in a block").isPresent();
        return state.facts().taken().values().stream().flatMap(taken -> taken.created().stream())
                .mapToLong(ChainFacts.Created::amountSat).sum();
    }
}
