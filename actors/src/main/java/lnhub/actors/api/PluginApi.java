package lnhub.actors.api;

import java.util.List;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.NodeApi.Subscription;
import lnhub.actors.api.NodeApi.Updates;
import lnhub.protocol.channel.HeldForward;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/**
 * For programs that do a part of the node's work: they decide what is forwarded, and speak with peers in words of their
 * own. What is refused at once is thrown, all else as {@link NodeApi} has it.
 */
public interface PluginApi {

    /**
     * Until this is cancelled each HTLC that this node would forward waits for a decision, in whichever process. It is
     * told again when the channel has forgotten that it was, and fails by itself at {@link HeldForward#failedAt}.
     * Refuses with ALREADY_EXISTS while another program decides: what one has paid for the other would let go.
     */
    Decider decideForwards(Updates<HeldForward> forwards);

    /** To a peer that is connected, else refuses with NOT_FOUND. Whether it was read nobody knows. */
    CompletionStage<Void> send(PeerMessage message);

    /** What peers send of such messages. */
    Subscription messages(Updates<PeerMessage> messages);

    /** Channels that are not public, and by which short channel id their peers may have themselves paid. */
    List<Alias> aliases();

    record Alias(ShortChannelId channel, ShortChannelId alias) {
    }

    /** An HTLC by the channel that it came by. */
    record Place(ShortChannelId channel, long htlcId) {
    }

    /**
     * When it is cancelled, what waits for it goes on after a while, unless somebody decides again. Every method but
     * settle refuses with NOT_FOUND what was never asked; what was answered, or has ended by itself, is ignored.
     */
    interface Decider extends Subscription {

        /** @param amountMsat what the next node gets; 0: what the sender asks for */
        void resume(Place place, long amountMsat);

        /** Takes the HTLC. Refuses with INVALID_ARGUMENT a preimage that is not its. */
        void settle(Place place, Bytes32 preimage);

        /** @param code of temporary_channel_failure, or of an onion that the next node could not read (BOLT 4) */
        void fail(Place place, int code);

        /** @param reason as the next node would have encrypted it */
        void fail(Place place, Bytes reason);

        /** It decides no more: what waits goes on, unless a program is required. For one that is cut off it waits. */
        void leave();
    }
}
