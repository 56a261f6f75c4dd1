package lnhub.protocol.signer.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.UnaryOperator;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What blocks do to the signer's channels and accounts. */
class ChainRulesTest extends RulesFixture {
    private static final int KEPT_BLOCKS = 3 * 2016;

    private boolean isKnown(StolenChannel channel) {
        return signer.state.channel(channel.ref).isPresent();
    }

    @ParameterizedTest(name = "we fund it: {0}, the peer has signed: {1}, kept: {2}")
    @CsvSource({"false, true, false", "true, false, false", "true, true, true"})
    void aChannelThatIsNeverFundedIsForgottenUnlessWeMayHaveFundedIt(boolean funder, boolean signed, boolean kept) {
        StolenChannel channel = openings.draft(funder, 0, UnaryOperator.identity()).channel();
        assertThat(signed ? openings.negotiate(channel) : channel.register()).isTrue();
        hub.ledger.mine(KEPT_BLOCKS);
        assertThat(isKnown(channel)).isTrue();
        hub.ledger.mine(1);
        assertThat(isKnown(channel)).isEqualTo(kept);
        assertThat(refusal(channel.register())).isEqualTo(kept ? null : Rule.FRESH_KEYS);
    }

    /** Without its record, the HTLC's output in a revoked commitment would go unpunished. */
    @Test
    void aFundingThatConfirmsInTheLastBlockKeepsItsHtlcs() {
        Openings.Drafted drafted = openings.draft(false, 0, UnaryOperator.identity());
        StolenChannel channel = drafted.channel();
        assertThat(openings.negotiate(channel)
                && channel.add(List.of(channel.htlc(false, 1_000_000_000, hub.newPaymentHash())))).isTrue();
        hub.ledger.mine(KEPT_BLOCKS + 1 - AttackedSigner.BURIED_DEPTH);
        assertThat(openings.fund(drafted)).isTrue();
        assertThat(signer.state.channel(channel.ref).orElseThrow().htlcs()).hasSize(1);
    }

    @Test
    void aClosedChannelIsForgottenAfterSixWeeksAndItsKeysStayUsed() {
        UnsignedTransaction close = funded.close(AttackKeys.RECEIVE, funded.ourSat(), 0);
        assertThat(funded.signClose(close) && hub.bury(close)).isTrue();
        hub.ledger.mine(KEPT_BLOCKS);
        assertThat(accounts().channels()).isEqualTo(3);
        hub.ledger.mine(1);
        assertThat(accounts().channels()).isEqualTo(2);
        assertThat(refusal(funded.register())).isEqualTo(Rule.FRESH_KEYS);
        assertThat(refusal(funded.revoke(Side.LOCAL))).isEqualTo(Rule.KNOWN_CHANNEL);
    }

    @ParameterizedTest(name = "the outgoing HTLC: {0}, on the commitment of {1}, claimed: {2}, lost: {3} sat")
    @CsvSource({"true, LOCAL, true, 0", "true, REMOTE, true, 0", "true, REMOTE, false, 100000",
        "false, LOCAL, true, 0", "false, REMOTE, true, 0", "false, LOCAL, false, 100000"})
    void anHtlcThatWeDoNotClaimOnChainIsLost(boolean outgoing, Side side, boolean claimed, long lostSat) {
        Traffic.Forward forward = forward(100_000);
        StolenChannel closed = outgoing ? funded : accepted;
        Closings closings = new Closings(hub);
        assertThat(outgoing ? accepted.remove(forward.in(), false) : funded.remove(forward.out(), true)).isTrue();
        closings.forceClose(closed, side).stream().filter(claim -> claimed && claim.amountSat() == 100_000)
                .forEach(claim -> assertThat(closings.claim(closed, claim, AttackKeys.RECEIVE, 0)).isTrue());
        hub.ledger.mine(AttackedSigner.BURIED_DEPTH);
        assertThat(accounts().inFlight().usedSat()).isEqualTo(lostSat);
        hub.ledger.mine(2_100);
        assertThat(accounts().inFlight().usedSat()).isZero();
        assertThat(accounts().budget().usedSat()).isEqualTo(lostSat);
    }

    @Test
    void theHubHasAQuarterOfTheDelayToPunishABreach() {
        Loot.Held old = hub.loot.transactions.values().stream()
                .filter(held -> held.commitment.filter(hub.loot::isRevoked).isPresent()).findFirst().orElseThrow();
        assertThat(hub.bury(old.transaction)).isTrue();
        int due = hub.chain.blocks.lastKey() + AttackedSigner.POLICY.minToSelfDelay() / 4;
        assertThat(signer.rules().penalties(due - 1, 0, AttackKeys.RECEIVE)).isEmpty();
        long feeSat = signer.rules().penalties(due, 0, AttackKeys.RECEIVE).getFirst().transaction().feeSat();
        assertThat(signer.rules().penalties(due + 12, 0, AttackKeys.RECEIVE).getFirst().transaction().feeSat())
                .isEqualTo(4 * feeSat);
        hub.ledger.settle();
        hub.ledger.mine(AttackedSigner.BURIED_DEPTH);
        assertThat(signer.rules().penalties(hub.chain.height, 0, AttackKeys.RECEIVE)).isEmpty();
        assertThat(signer.state.stopped()).isEmpty();
    }

    @Test
    void aDeepReorganisationStopsTheSignerAndUndoesFundingsAndCloses() {
        StolenChannel recent = openings.open(false).orElseThrow();
        int from = hub.chain.blocks.lastKey();
        new Closings(hub).forceClose(accepted, Side.REMOTE);
        hub.ledger.mine(AttackedSigner.BURIED_DEPTH);
        assertThat(refusal(accepted.setFeerate(500))).isEqualTo(Rule.FINAL_CLOSE);

        signer.commit(signer.rules().disconnect(from));
        assertThat(signer.state.stopped().orElseThrow()).contains("undone block " + from);
        assertThat(signer.state.channel(accepted.ref).orElseThrow().spend()).isEmpty();
        assertThat(signer.state.channel(accepted.ref).orElseThrow().funding().isBuried()).isTrue();
        signer.commit(signer.rules().resume());
        assertThat(refusal(traffic.forward(recent, 2 * BUDGET_SAT, 2 * BUDGET_SAT).isPresent()))
                .isEqualTo(Rule.DAILY_BUDGET);

        hub.chain.blocks.tailMap(from).forEach((height, block) ->
                signer.commit(signer.rules().connect(height, Bytes32.ZEROES, block)));
        assertThat(signer.state.channel(accepted.ref).orElseThrow().spend()).isPresent();
        assertThat(traffic.forward(recent, 2 * BUDGET_SAT, 2 * BUDGET_SAT)).isPresent();
    }
}
