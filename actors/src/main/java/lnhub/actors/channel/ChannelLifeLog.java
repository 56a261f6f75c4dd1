package lnhub.actors.channel;

import java.util.Optional;
import java.util.stream.Stream;
import lnhub.actors.forward.ChannelStateChanges;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.OutPoint;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs one line for each step in the life of a channel of this process, with the ids that an operator searches for. */
public final class ChannelLifeLog {
    /** So that "channel" in the levels of the log covers these lines. */
    private static final Logger LOG = LoggerFactory.getLogger("lnhub.actors.channel.Life");

    private ChannelLifeLog() {
    }

    public static void log(ChannelStateChanges.Change change) {
        line(change).ifPresent(LOG::info);
    }

    /** Empty when the channel has only woken up, or is still in the same step. */
    static Optional<String> line(ChannelStateChanges.Change change) {
        return change.before().flatMap(before -> step(change.after())
                .filter(step -> !step(before).equals(Optional.of(step)))
                .map(step -> "channel " + ids(before, change.after()) + " " + step));
    }

    private static Optional<String> step(ChannelState state) {
        return Optional.ofNullable(switch (state) {
            case Unfunded _, AwaitingSignature _ -> null;
            case AwaitingReady opening -> "is pending: " + opening.funded().funding().capacitySat() + " sat, opened by "
                    + side(opening.funded().params().funder());
            case Normal open -> open.funded().localShutdownFirst().map(local ->
                    "is closing cooperatively, as " + (local ? "we" : "the peer") + " asked")
                    .orElseGet(() -> open(open));
            case NegotiatingClose _ -> "negotiates its closing fee";
            case Closing agreed -> "has its closing transaction "
                    + ChainTransaction.parse(agreed.transaction()).txid().reversed();
            case OnChain ending -> onChain(ending);
            case DataLost lost -> "has lost data, and waits for the peer to force close: " + lost.reason();
            case Closed closed -> "is closed: " + closed.how();
        });
    }

    private static String open(Normal state) {
        return state.funded().splices().unlocked().flatMap(splice -> splice.attempts().reversed().stream()
                        .filter(SpliceAttempt::isSigned).findFirst())
                .map(last -> "is being spliced by " + side(last.initiator()) + " to " + last.funding().capacitySat()
                        + " sat in " + last.txid().reversed()).orElse("is open");
    }

    private static String onChain(OnChain state) {
        if (state.awaitsPeer()) {
            return "has lost data, was spliced, and waits for the peer to force close";
        }
        if (state.spentBy().isEmpty()) {
            return state.lost() ? "waits for its close to confirm again" : "is force closed: " + state.reason();
        }
        String how = switch (state.spend().orElseThrow()) {
            case FundingSpend.MutualClose _ -> "cooperative close";
            case FundingSpend.Ours _ -> "force close by us";
            case FundingSpend.Revoked _ -> "breach by the peer";
            case FundingSpend.Peers _, FundingSpend.PeersFuture _, FundingSpend.Unknown _ -> "force close by the peer";
        };
        return "has its " + how + " confirmed in " + state.spentBy().orElseThrow().reversed();
    }

    private static String side(boolean local) {
        return local ? "us" : "the peer";
    }

    /** A closed channel has forgotten its short channel id. */
    private static String ids(ChannelState before, ChannelState after) {
        ChannelParams params = after instanceof Live live ? live.funded().params() : ((Closed) after).params();
        OutPoint funding = after instanceof Live live ? live.funded().funding().outPoint()
                : ((Closed) after).funding().outPoint();
        String scid = Stream.of(after, before).flatMap(state -> state instanceof Live live
                ? live.funded().shortChannelId().stream() : Stream.empty()).findFirst()
                .map(id -> " (" + id + ", " + Long.toUnsignedString(id.value()) + ")").orElse("");
        return funding.txid().reversed() + ":" + funding.index() + scid + " with peer "
                + params.remoteNodeId();
    }
}
