package lnhub.actors.messages;

import akka.actor.typed.ActorRef;
import java.util.Map;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.Message;

/** What the actor of one connection receives. */
public sealed interface ConnectionCommand {

    /** From the network. @param end how many bytes had come with it in all */
    record Received(Message message, long end) implements ConnectionCommand {
    }

    /** To the network. */
    record Send(Message message) implements ConnectionCommand {
    }

    /** To the network, from a channel. @param number of the message among those of the channel here, from 1 */
    record FromChannel(ChannelRef ref, long number, Message message) implements ConnectionCommand {
    }

    /** This channel speaks here from now on: when it ends without a word, with its process, so does the connection. */
    record Speaks(ChannelRef ref, ActorRef<ChannelCommand> channel) implements ConnectionCommand {
    }

    /** This channel has come to its end: nothing is for it any more, and the connection outlives it. */
    record Leaves(ChannelRef ref) implements ConnectionCommand {
    }

    /**
     * Asks how much of what was sent has not left yet; {@code GossipCommand.Unsent} answers. The mailbox keeps order,
     * so the answer counts everything sent before.
     */
    record ReportUnsent() implements ConnectionCommand {
    }

    /**
     * The channels of this peer: until this comes, the peer's channel messages wait.
     *
     * @param peer when it ends without a word, with its process, so does the connection
     */
    record Attach(Map<Bytes32, ChannelRef> routes, ActorRef<PeerCommand> peer) implements ConnectionCommand {
    }

    /** From now on messages of this channel id go to this channel. */
    record Route(Bytes32 channelId, ChannelRef ref) implements ConnectionCommand {
    }

    /** A channel has dealt with so many messages since it speaks here. */
    record Consumed(ChannelRef ref, long messages) implements ConnectionCommand {
    }

    /**
     * Answers {@link ChannelCommand.Count}.
     *
     * @param sent how many messages the channel has sent here until now
     * @param consumed with how many it has dealt
     */
    record Counted(ChannelRef ref, long sent, long consumed) implements ConnectionCommand {
    }

    /** Is the peer still there? {@link ChannelCommand.PeerIsThere} answers; without one the connection ends. */
    record AskPeer(ActorRef<ChannelCommand> channel) implements ConnectionCommand {
    }

    /** Time to tell the peer's entity again. */
    record Introduce() implements ConnectionCommand {
    }

    /** Whoever speaks here is gone with its process. */
    record Gone() implements ConnectionCommand {
    }

    record Close(String why) implements ConnectionCommand {
    }

    record Closed(String why) implements ConnectionCommand {
    }

    /** Time to see whether the peer is still there. */
    record Heartbeat() implements ConnectionCommand {
    }

    /** Time to compare with the channels what was said. */
    record TakeStock() implements ConnectionCommand {
    }

    /** Time to read on from a peer that has sent too many onion messages. */
    record ThrottleOver() implements ConnectionCommand {
    }

    /** Time to see whether the peer has read what it was answered. */
    record AnswerAgain() implements ConnectionCommand {
    }
}
