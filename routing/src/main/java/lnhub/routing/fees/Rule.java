package lnhub.routing.fees;

/** Why a policy changes. The constants' names are in the API, for programs; people are shown the titles. */
public enum Rule {
    START("starting fee", "the channel gets the engine's fee for its peer, which starts from its own fee, or else from "
            + "what others ask, but at least " + Margin.LEAST_START_PPM + " ppm"),
    SCARCE("balance running low", "the balance would last under three days at the present flow, so the premium rises; "
            + "an earlier rise that has not slowed the flow enough becomes margin"),
    EMERGENCY("early update", "the balance would be gone before the next regular update"),
    REFILL_COST("cost of refilling",
            "the balance is low or flows out, so the premium rises to its share of the cost of refilling"),
    IDLE("balance not selling", "the balance lies idle or will last, so the premium falls, or else the margin"),
    // The three rules of trials occur only in decisions that an older release has stored.
    TRIAL("trial", "another margin is tried"),
    TRIAL_KEPT("trial kept", "the tried margin has earned more than comparable peers that were left alone, and stays"),
    TRIAL_REVERTED("trial undone", "the tried margin has not earned more than comparable peers that were left alone"),
    VALVE("largest HTLC", "htlc_maximum_msat moves to the step above the balance"),
    DISCOUNT("inbound discount", "the inbound discount follows what the fees earned with this peer cover"),
    BOUNDS("floor or ceiling", "the fee is held between the floor and the ceiling");

    private final String title;
    private final String explanation;

    Rule(String title, String explanation) {
        this.title = title;
        this.explanation = explanation;
    }

    public String title() {
        return title;
    }

    public String explanation() {
        return explanation;
    }
}
