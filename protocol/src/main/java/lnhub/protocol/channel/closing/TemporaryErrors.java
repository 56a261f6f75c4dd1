package lnhub.protocol.channel.closing;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.ReestablishNumbers;

/**
 * Errors that do not mean what BOLT 1 says. lnd sends them for trouble of its own that is over after a reconnection,
 * an ordinary stop among it, and keeps the channel; whoever closes for them closes healthy channels.
 */
public final class TemporaryErrors {
    /**
     * What lnd says of a link that it will make again, in its present and former versions. It calls a revocation
     * invalid also when its database was too busy to take it; the last three answer a shutdown while its wallet or its
     * bitcoind does not.
     */
    private static final List<String> TEXTS = List.of("internal error", "link shutting down", "remote unresponsive",
            "non-fatal circuit map error", "invalid revocation", "close addr unavailable", "unable to estimate fee",
            "unable to create chan closer");
    /** The same, followed by what the database said. */
    private static final String NO_ADDRESS = "unable to parse addr: ";
    /**
     * With option_simple_close lnd sends an error whenever its closer fails, keeps the channel, and begins again with
     * the next shutdown. It fails like this for a channel that is not in its graph yet, as in the first seconds.
     */
    private static final List<String> CLOSER_FAILED =
            List.of("unable to disable channel: ", "unexpected protocol message");
    /**
     * lnd has lost data, or could not write while it took our channel_reestablish, which it does for a channel at rest
     * too. In the first case its own, which comes before, has numbers that nobody can go on from, unless it has lost
     * only its last signature. Nothing else tells them apart: errors go uncounted by way of the peer's entity, and may
     * be heard at any time.
     */
    private static final String NO_RESUMPTION = "unable to resume channel, recovery required";
    /** What lnd before 0.18 answers to a shutdown while there are HTLCs. It forgets that, and goes on with them. */
    private static final List<String> NOT_YET =
            List.of("link failed to shutdown", "cannot co-op close channel w/ active htlcs");

    /** What Eclair says of a channel that it has closed, whether a block or only its own mempool has the close. */
    private static final String SPENT = "funding tx has been spent by";
    /** What LDK says of a channel from the moment at which it has published a close. */
    private static final String FORGOTTEN = "No such channel";

    private TemporaryErrors() {
    }

    /**
     * "Internal error", with a capital, is what Core Lightning says when it has closed the channel: it repeats that at
     * every connection, and ends each.
     *
     * @param text may have something in front, such as the channel's id
     */
    static boolean contain(String text, Link link) {
        return isOneOf(TEXTS, text) || postponeShutdown(text) || text.contains(NO_ADDRESS)
                || SimpleClose.isNegotiated(link) && CLOSER_FAILED.stream().anyMatch(text::contains)
                || !link.wasBehind() && isOneOf(List.of(NO_RESUMPTION), text);
    }

    /** Whether this error would have our commitment published with nothing to vouch for it but its day. */
    public static boolean believesForItsAge(Live state, Command.PeerError error, Link link, long steadyMs) {
        return state.maySignLater() && !link.trust().allowsCloseOnError() && !link.wasJustBehind()
                && !contain(error.text(), link)
                && link.afterError(error.text(), steadyMs).patience().hasLastedADay(steadyMs);
    }

    /**
     * lnd that has lost its last signature says once that it cannot resume, and marks the channel as borked. From then
     * on it reads nothing, and asks for our last revoke_and_ack over every connection (BOLT 2, "Message
     * Retransmission"). One that was only busy takes it: its next signature shows that, or its next_revocation_number.
     */
    public static boolean mayBeBorked(Link link, ReestablishNumbers.Resume resume) {
        return resume.resendRevocation()
                && link.patience().refusal().filter(last -> isOneOf(List.of(NO_RESUMPTION), last.reason())).isPresent();
    }

    /** Whether the chain is about to show how the channel has ended. */
    static boolean tellOfSpend(String text, Live state, Link link) {
        return text.contains(SPENT) || text.contains(FORGOTTEN) && NegotiatingClose.mayBePublished(state, link);
    }

    /** Whether the peer wants to be told of the shutdown again when no HTLC is left. */
    static boolean postponeShutdown(String text) {
        return isOneOf(NOT_YET, text);
    }

    private static boolean isOneOf(List<String> texts, String text) {
        return texts.stream().anyMatch(text.strip()::endsWith);
    }
}
