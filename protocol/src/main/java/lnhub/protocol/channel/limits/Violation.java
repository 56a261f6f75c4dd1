package lnhub.protocol.channel.limits;

/**
 * The peer broke a rule of BOLT 2. Thrown inside a decision and turned into one by {@code Channel.decide}: nothing
 * of what the message asked for happens.
 */
public final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1;

    private enum Closes { AT_ONCE, IF_REPEATED, NEVER }

    private final Closes closes;

    private Violation(String message, Closes closes) {
        super(message, null, false, false);
        this.closes = closes;
    }

    /** Where the BOLT leaves the choice we warn and close the connection: a peer's slip costs no channel. */
    public static Violation warn(String message) {
        return new Violation(message, Closes.IF_REPEATED);
    }

    /** Where the BOLT leaves none. */
    public static Violation fail(String message) {
        return new Violation(message, Closes.AT_ONCE);
    }

    /** As {@link #warn}, however often it is repeated: the peer has only exceeded a limit that it cannot know. */
    public static Violation overLimit(String message) {
        return new Violation(message, Closes.NEVER);
    }

    public boolean failsChannel() {
        return closes == Closes.AT_ONCE;
    }

    public boolean countsWhenRepeated() {
        return closes != Closes.NEVER;
    }

    public static void check(boolean allowed, String otherwise) {
        if (!allowed) {
            throw warn(otherwise);
        }
    }
}
