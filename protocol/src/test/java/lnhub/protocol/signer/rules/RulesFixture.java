package lnhub.protocol.signer.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerStatus;
import lnhub.protocol.units.Bytes32;

/** The node of {@link DishonestHub#setUp}, asked one request at a time. */
abstract class RulesFixture {
    static final long BUDGET_SAT = AttackedSigner.POLICY.dailyBudgetSat();
    static final long FEE_BUDGET_SAT = AttackedSigner.POLICY.dailyFeeBudgetSat();

    final StolenHub hub = new StolenHub(0, EnumSet.allOf(Rule.class));
    final AttackedSigner signer = hub.signer;
    final Traffic traffic = new Traffic(hub);
    final Openings openings = new Openings(hub);
    /** All of it is ours. */
    final StolenChannel funded;
    /** Half of it is. */
    final StolenChannel accepted;

    RulesFixture() {
        DishonestHub.setUp(hub);
        this.funded = hub.channels.get(0);
        this.accepted = hub.channels.get(1);
    }

    SignerStatus.Accounts accounts() {
        return signer.rules().accounts();
    }

    /** The rule that has refused the last request; null if all were granted. */
    Rule refusal(boolean granted) {
        return granted ? null : hub.lastRefusal.orElseThrow().rule();
    }

    /** In by {@link #accepted} and out by {@link #funded}, with both HTLCs committed. */
    Traffic.Forward forward(long amountSat) {
        Bytes32 hash = hub.newPaymentHash();
        Traffic.Forward forward = new Traffic.Forward(accepted, List.of(accepted.htlc(false, amountSat * 1000, hash)),
                funded, List.of(funded.htlc(true, amountSat * 1000, hash)));
        assertThat(refusal(accepted.add(forward.in()) && funded.add(forward.out()))).isNull();
        return forward;
    }
}
