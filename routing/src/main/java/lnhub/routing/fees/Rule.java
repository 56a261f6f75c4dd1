package lnhub.routing.fees;

/** Why a policy changes. */
public enum Rule {
    START("the channel gets the engine's fee for its peer, which starts from its own fee or from what others ask"),
    SCARCE("the balance would last under three days at the present flow, so the premium rises"),
    EMERGENCY("the balance would be gone before the next regular update"),
    REFILL_COST("the balance is low or flows out, so the premium rises to its share of the cost of refilling"),
    IDLE("the balance lies idle or will last, so the premium falls, or else the margin"),
    // The three rules of trials occur only in decisions that an older release has stored.
    TRIAL("another margin is tried"),
    TRIAL_KEPT("the tried margin has earned more than comparable peers that were left alone, and stays"),
    TRIAL_REVERTED("the tried margin has not earned more than comparable peers that were left alone"),
    VALVE("htlc_maximum_msat moves to the step above the balance"),
    DISCOUNT("the inbound discount follows what the fees earned with this peer cover"),
    BOUNDS("the fee is held between the floor and the ceiling");

    private final String explanation;

    Rule(String explanation) {
        this.explanation = explanation;
    }

    public String explanation() {
        return explanation;
    }
}
