package lnhub.actors.messages;

import akka.actor.typed.ActorRef;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import lnhub.actors.acceptor.Verdict;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.HostNames;
import lnhub.protocol.wire.OpenChannel;

/** What a peer entity receives. */
public sealed interface PeerCommand {

    /** The handshake and the exchange of init are done. It replaces a connection that was there before. */
    record Connected(ActorRef<ConnectionCommand> connection, Features features, Command.PeerFeatures channelFeatures,
            Address remote, boolean incoming) implements PeerCommand {
    }

    record Disconnected(ActorRef<ConnectionCommand> connection, String why) implements PeerCommand {
    }

    /** A channel with this peer is awake. */
    record Register(ChannelRef ref, Bytes32 channelId) implements PeerCommand {
    }

    /** A channel with this peer has come to nothing, or to its end. */
    record Ended(ChannelRef ref) implements PeerCommand {
    }

    /** The peer wants to open a channel. */
    record Opening(ActorRef<ConnectionCommand> connection, OpenChannel message) implements PeerCommand {
    }

    /** A message for a channel that the connection does not know. */
    record Unrouted(ActorRef<ConnectionCommand> connection, ChannelMessage message) implements PeerCommand {
        /** For the channel, once it is known: the connection has not counted it as that one's. */
        public ChannelCommand.FromPeer forChannel() {
            return new ChannelCommand.FromPeer(connection, ChannelCommand.FromPeer.UNCOUNTED, message);
        }
    }

    /** The peer has sent an error. @param channelId all zero for every channel */
    record Failed(ActorRef<ConnectionCommand> connection, Bytes32 channelId, String text) implements PeerCommand {
    }

    /** The operator wants a connection. */
    record Connect(Address address, ActorRef<Answer> replyTo) implements PeerCommand {
    }

    /** The operator wants the connection to end. */
    record Disconnect(ActorRef<Answer> replyTo) implements PeerCommand {
    }

    /**
     * To itself.
     *
     * @param failure empty when somebody has answered there: what follows is init
     * @param open whether that connection is still there
     */
    record Dialled(Address address, String failure, BooleanSupplier open) implements PeerCommand {
    }

    /**
     * The operator wants a channel. Outcomes go to {@code replyTo} as they come.
     *
     * @param anchors whether it may have option_anchors
     * @param zeroFee whether it may have zero-fee commitments, which are then preferred
     * @param closeAddress empty: the wallet's
     */
    record Open(OpenRequest request, boolean anchors, boolean zeroFee, Optional<String> closeAddress,
            ActorRef<Effect.Outcome> replyTo) implements PeerCommand {
        public Open(long fundingSat, long pushMsat, boolean announce, boolean anchors, Optional<String> closeAddress,
                ActorRef<Effect.Outcome> replyTo) {
            this(new OpenRequest(fundingSat, pushMsat, announce), anchors, false, closeAddress, replyTo);
        }
    }

    /** Only the previous release sends it: {@link OpenFrom} with any UTXOs. */
    record OpenAs(ChannelRef ref, Open open) implements PeerCommand {
    }

    /** The wallet funds it. @param ref chosen at random by the sender, who may have stored a policy under it */
    record OpenFrom(ChannelRef ref, Open open, CoinChoice coins) implements PeerCommand {
    }

    /** The same, but whoever wants it makes the funding transaction, see {@link Command.OpenUnfunded}. */
    record OpenUnfunded(Open open) implements PeerCommand {
    }

    /**
     * A script for a new channel of ours, or why there is none.
     *
     * @param unfunded as {@link OpenUnfunded}
     * @param notZeroFee why it cannot have zero-fee commitments; empty: it gets them
     */
    record OpenWithScript(OpenFrom wanted, boolean unfunded, Optional<Bytes> script, String failure,
            Optional<String> notZeroFee) implements PeerCommand {
        /** What the channel is told. */
        public Command order(Command.Open open) {
            if (unfunded) {
                return new Command.OpenUnfunded(open);
            }
            return wanted.coins.isAny() ? open : new Command.OpenFrom(open, wanted.coins);
        }
    }

    /** To itself: time for the next channel of ours. */
    record OpenNext() implements PeerCommand {
    }

    /** To itself: whether the peer has signed a channel of ours. If not, the channel is asked. */
    record OpenSigned(ChannelRef ref, boolean signed) implements PeerCommand {
    }

    /** To itself: does this channel know that it is being opened? @param replyTo who has asked for it, if we have */
    record LookAfter(ChannelRef ref, ActorRef<ConnectionCommand> connection,
            Optional<ActorRef<Effect.Outcome>> replyTo) implements PeerCommand {
    }

    /** To itself: whether the peer may open this channel. Who accepts it says where it pays us. */
    record Judged(Opening opening, Verdict verdict) implements PeerCommand {
    }

    record Query(ActorRef<Status> replyTo) implements PeerCommand {
    }

    /** As {@link Query}, with what only the operator wants to know. */
    record Describe(ActorRef<Details> replyTo) implements PeerCommand {
    }

    /**
     * @param connectedAtMs when the latest connection began, since 1970; 0: not known
     * @param errors the last few that the peer has sent while it had a channel, the oldest first
     */
    record Details(Status status, long connectedAtMs, List<ReceivedError> errors) {
    }

    /** @param text printable, and cut short */
    record ReceivedError(long atMs, Bytes32 channelId, String text) {
    }

    /** Where can the peer be reached? {@link Located} answers. */
    record Locate(ActorRef<Located> replyTo) implements PeerCommand {
    }

    /** @param addresses the one where it was reached last comes first */
    record Located(List<Address> addresses) {
        public static final int MOST = 8;

        /** As far as there is room. Others prove nothing: gossip, or an older database, may have told them. */
        public boolean hasTaken(List<Address> recalled) {
            return addresses.size() >= MOST || addresses.containsAll(recalled);
        }
    }

    /** Where the peer could be reached when a backup was made: news for a node that has lost its data. */
    record Recall(List<Address> addresses) implements PeerCommand {
    }

    /** Time to dial again. */
    record Reconnect() implements PeerCommand {
    }

    /** To itself: the next step in moving the peer's connection to this process. */
    record Relocate() implements PeerCommand {
    }

    /** To itself: go on with what waited for a write. */
    record Next() implements PeerCommand {
    }

    /** To itself: a channel that the peer asked for has had time to wake up. */
    record Unknown(Bytes32 channelId) implements PeerCommand {
    }

    record Address(String host, int port) {
        public Address {
            host = HostNames.canonical(host);
        }

        public static Address of(InetSocketAddress remote) {
            return new Address(remote.getHostString(), remote.getPort());
        }
    }

    /** @param connected whether there is a connection */
    record Status(boolean connected, Optional<Address> address, boolean incoming, Optional<Features> features,
            int reconnects, int channels) {
        public static Status of(Optional<Connected> connection, int reconnects, int channels) {
            return new Status(connection.isPresent(), connection.map(Connected::remote),
                    connection.map(Connected::incoming).orElse(false), connection.map(Connected::features),
                    reconnects, channels);
        }
    }

    sealed interface Answer {
        record Done() implements Answer {
        }

        record AlreadyConnected() implements Answer {
        }

        record Failure(String reason) implements Answer {
        }
    }
}
