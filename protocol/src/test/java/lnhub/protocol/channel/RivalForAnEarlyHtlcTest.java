package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The peer has closed, and the hub, Bob, takes many HTLCs together with their preimages. No block has that when the
 * first expire, and the peer is seen to take those back. The others have time.
 */
@Tag("proof")
class RivalForAnEarlyHtlcTest {

    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int LATER = 100;
    private static final int HTLCS = 30;
    private static final long HTLC_SAT = 30_000;
    private static final int CALM_PER_KW = 2_500;
    private static final int SPIKE_PER_KW = 50_000;
    private static final long PIN_SAT = 1_000_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, TestWallet.AMPLE,
            ChannelPolicy.DEFAULT, 0);
    private final ChainEnd hub = chained.bob;
    private final List<Bytes32> pins = new ArrayList<>();

    @Test
    void theOthersOutbidTheHubsOwnClaimTogether() {
        close(id -> id == 0 ? 0 : LATER);
        pinWithTheHubsOwnClaim();
        hub.end.node.feeratePerKw = 2 * CALM_PER_KW;
        ledger.fullBelowPerKw = 2 * CALM_PER_KW;
        chained.mine(LATER);

        assertThat(expired()).as("what the peer can take back").isEmpty();
    }

    @Test
    void theyStillLeaveTheNextThatExpires() {
        close(id -> id < 2 ? 25 * id : LATER);
        pinWithTheHubsOwnClaim();
        hub.end.node.soonPerKw = SPIKE_PER_KW;
        chained.mine(25);
        List<OutPoint> pinned = expired();
        pinned.forEach(output -> assertThat(ledger.publish(List.of(pin(List.of(output))))).isEmpty());
        ledger.pin(Set.copyOf(pins));
        calm(LATER - 25);

        assertThat(expired()).as("what the peer can take back").isSubsetOf(pinned);
    }

    /**
     * Each could outbid the cheap claim that they have begun anew with, but not the one that he puts back.
     *
     * @param blocks for which his own claim stays in the mempool: after 10 the others are due
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void thoseThatHaveShedItsHasteStillOutbidItTogether(int blocks) {
        PublishedClaim all = shedTheHaste(25);
        List<OutPoint> early = expired();
        chained.mine(blocks);
        ledger.forget(pins.getFirst());
        if (ledger.publish(List.of(all.transaction())).isEmpty()) {
            all.outputs().forEach(output -> hub.tell(new Command.OutputSpentUnconfirmed(output, all.transaction())));
        }
        chained.mine(25 - blocks);

        assertThat(expired().stream().filter(output -> !early.contains(output)).count())
                .as("what else the peer can take back").isZero();
    }

    /** The hub has forgotten the rival then, and only the miners have the claim that he puts back. */
    @Test
    void theyStillDoAfterARestart() {
        PublishedClaim all = shedTheHaste(24);
        List<OutPoint> early = expired();
        ledger.forget(pins.getFirst());
        assertThat(ledger.publish(List.of(all.transaction()))).isEmpty();
        hub.restart();
        chained.mine(24);

        assertThat(expired().stream().filter(output -> !early.contains(output)).count())
                .as("what else the peer can take back").isZero();
    }

    /**
     * An older claim of the hub was seen, so all have a rival, and those that he takes are worth more: the others begin
     * anew. Then he takes his one by one, and none of these can outbid the claim that he puts back.
     */
    @Test
    void theyStillDoWhereTheyWereTheLesserPart() {
        close(10 * HTLC_SAT, id -> id <= HTLCS / 2 ? 0 : 24);
        hub.end.node.soonPerKw = SPIKE_PER_KW / 3;
        hub.asleepUntil = EXPIRY - 2;
        chained.mine(EXPIRY - 1 - ledger.height());
        PublishedClaim older = ((OnChain) hub.end.state()).claims().getFirst();
        chained.mine(1);
        List<OutPoint> early = expired();
        putBack(older, early);
        older.outputs().forEach(output -> hub.tell(new Command.OutputSpentUnconfirmed(output, older.transaction())));
        take(early);
        ledger.forget(pins.getLast());
        early.forEach(output -> take(List.of(output)));
        putBack(older, early);

        chained.mine(24);

        assertThat(expired().stream().filter(output -> !early.contains(output)).count())
                .as("what else the peer can take back").isZero();
    }

    /** @param untouched how many of those that have expired he leaves alone */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theyDoNotInheritTheHasteOfThoseThatAreLost(int untouched) {
        close(id -> id < HTLCS / 2 ? 0 : LATER);
        hub.end.node.soonPerKw = SPIKE_PER_KW;
        // More than they are worth.
        ledger.fullBelowPerKw = 2 * SPIKE_PER_KW;
        chained.mine(EXPIRY - ledger.height());
        List<OutPoint> early = expired().stream().skip(untouched).toList();
        Bytes rival = pin(early);
        assertThat(ledger.publish(List.of(rival))).isEmpty();
        early.forEach(output -> hub.tell(new Command.OutputSpentUnconfirmed(output, rival)));
        calm(2);

        assertThat(open()).isEmpty();
        assertThat(chained.book.feesSat(hub.end.node)).as("fees").isLessThan(2 * HTLC_SAT);
    }

    /**
     * @param later by how many blocks the others expire after the one that he is seen to take
     * @return the claim that had all of them
     */
    private PublishedClaim shedTheHaste(int later) {
        close(10 * HTLC_SAT, id -> id == 0 ? 0 : later);
        hub.end.node.soonPerKw = SPIKE_PER_KW / 3;
        hub.asleepUntil = EXPIRY - 1;
        chained.mine(EXPIRY - ledger.height());
        PublishedClaim all = ((OnChain) hub.end.state()).claims().getFirst();
        List<OutPoint> early = expired();
        Bytes rival = pin(early);
        assertThat(ledger.publish(List.of(rival))).isEmpty();
        ledger.pin(Set.copyOf(pins));
        hub.tell(new Command.OutputSpentUnconfirmed(early.getFirst(), rival));
        ledger.fullBelowPerKw = SPIKE_PER_KW / 2;
        return all;
    }

    /** He outbids it for the one that has expired, replaces his own claim, and publishes the hub's again. */
    private void pinWithTheHubsOwnClaim() {
        hub.asleepUntil = EXPIRY - 1;
        chained.mine(EXPIRY - ledger.height());
        PublishedClaim all = ((OnChain) hub.end.state()).claims().getFirst();
        assertThat(all.outputs()).hasSize(HTLCS);
        Bytes rival = pin(expired());
        assertThat(ledger.publish(List.of(rival))).isEmpty();
        ledger.forget(ChainTransaction.parse(rival).txid());
        assertThat(ledger.publish(List.of(all.transaction()))).isEmpty();
        hub.tell(new Command.OutputSpentUnconfirmed(expired().getFirst(), rival));
        all.outputs().forEach(output -> hub.tell(new Command.OutputSpentUnconfirmed(output, all.transaction())));
    }

    private void close(IntUnaryOperator later) {
        close(HTLC_SAT, later);
    }

    /** @param later by how many blocks each expires after the first */
    private void close(long eachSat, IntUnaryOperator later) {
        chained.pair.hold = true;
        for (int id = 0; id < HTLCS; id++) {
            chained.pair.pay(chained.alice.end, id + 1, eachSat * 1000, EXPIRY + later.applyAsInt(id));
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        for (int id = 0; id < HTLCS; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        chained.mine(EXPIRY - 30 - ledger.height());
        chained.alice.tell(new Command.ForceClose("test"));
        chained.alice.mute = true;
        hub.end.node.feeratePerKw = CALM_PER_KW;
        chained.mine(1);
        ledger.fullBelowPerKw = SPIKE_PER_KW;
    }

    private void take(List<OutPoint> outputs) {
        Bytes rival = pin(outputs);
        ledger.publish(List.of(rival));
        outputs.forEach(output -> hub.tell(new Command.OutputSpentUnconfirmed(output, rival)));
    }

    /** He outbids what takes these, and replaces his own claim before the hub has seen it. */
    private void putBack(PublishedClaim claim, List<OutPoint> expired) {
        pins.forEach(ledger::forget);
        assertThat(ledger.publish(List.of(pin(expired)))).isEmpty();
        ledger.forget(pins.getLast());
        assertThat(ledger.publish(List.of(claim.transaction()))).isEmpty();
    }

    private Bytes pin(List<OutPoint> outputs) {
        Bytes pin = chained.rival(chained.alice, outputs, 2 * PIN_SAT, PIN_SAT);
        pins.add(ChainTransaction.parse(pin).txid());
        return pin;
    }

    private void calm(int blocks) {
        hub.end.node.soonPerKw = 0;
        ledger.fullBelowPerKw = CALM_PER_KW * 3L / 4;
        chained.mine(blocks);
    }

    private List<OutPoint> expired() {
        return open().stream().filter(claim -> claim.isContested(ledger.height() + 1)).map(Claim::outPoint).toList();
    }

    private List<Claim> open() {
        return hub.end.state() instanceof OnChain state
                ? ChainClaims.of(state, hub.end.node.signer(hub.end.ref)).orElseThrow().open() : List.of();
    }
}
