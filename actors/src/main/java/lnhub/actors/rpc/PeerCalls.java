package lnhub.actors.rpc;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import lnhub.actors.StageFailure;
import lnhub.actors.Stages;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.directory.ChannelSummary;
import lnhub.actors.directory.ShownConnection;
import lnhub.actors.forward.Reputations;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.peer.PeerMessage;
import lnhub.actors.peer.PeerPresence;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.persistence.kryo.Capability;
import lnhub.persistence.tables.PermanentPeerTable;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;

/** Lists, connects and disconnects peers, and exchanges custom messages with them. */
public record PeerCalls(ApiServices services) {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);

    /** A connected peer. */
    public record Peer(ShownConnection connection, PeerCommand.Details details, List<ChannelSummary> channels,
            long reputationMsat, long refusedForwards) {
    }

    public CompletionStage<List<Peer>> peers() {
        return services.channels().members().summaries()
                .thenCombine(services.channels().members().connections(), this::peers)
                .thenCompose(peers -> peers);
    }

    private CompletionStage<List<Peer>> peers(List<ChannelSummary> channels, List<ShownConnection> connections) {
        Map<PublicKey, List<ChannelSummary>> channelsOf = channels.stream()
                .filter(channel -> channel.peer().isPresent())
                .collect(Collectors.groupingBy(channel -> channel.peer().get()));
        Map<PublicKey, List<ShownConnection>> connectionsOf = connections.stream()
                .collect(Collectors.groupingBy(ShownConnection::nodeId, TreeMap::new, Collectors.toList()));
        return Stages.all(connectionsOf.entrySet().stream()
                .map(peer -> peer(peer.getKey(), peer.getValue(), channelsOf.getOrDefault(peer.getKey(), List.of()))))
                .thenApply(peers -> peers.stream().flatMap(Optional::stream).toList());
    }

    private CompletionStage<Optional<Peer>> peer(PublicKey nodeId, List<ShownConnection> connections,
            List<ChannelSummary> channels) {
        CompletionStage<PeerCommand.Details> asked = services.allows(Capability.PEER_DETAILS)
                ? services.ask(nodeId, PeerCommand.Describe::new, ANSWER_WITHIN)
                : services.ask(nodeId, PeerCommand.Query::new, ANSWER_WITHIN)
                        .thenApply(status -> new PeerCommand.Details(status, 0, List.of()));
        Reputations reputations = services.channels().all().reputations();
        return asked.thenApply(details -> details.status().connected()
                ? Optional.of(new Peer(current(connections, details.status()), details, channels,
                        reputations.msat(nodeId), reputations.refused(nodeId))) : Optional.empty());
    }

    /** While one connection replaces another there are both, maybe in two processes: the entity knows which is used. */
    private static ShownConnection current(List<ShownConnection> connections, PeerCommand.Status status) {
        return connections.stream().filter(connection -> connection.incoming() == status.incoming()
                && status.address().map(connection.remote()::equals).orElse(false)).findFirst()
                .orElse(connections.getLast());
    }

    /**
     * Completes when init messages have been exchanged; refuses with ALREADY_EXISTS when already connected.
     *
     * @param permanent whether the peer is dialled from now on whenever it is away, whatever becomes of this attempt
     */
    public CompletionStage<Void> connect(PublicKey nodeId, String host, int port, Duration timeout, boolean permanent) {
        Refusals.check(!nodeId.equals(services.facts().nodeId()), "this is the node's own id");
        Refusals.check(!host.isBlank() && host.length() <= 255, "host must be 1 to 255 characters");
        if (!permanent) {
            return dial(nodeId, host, port, timeout, "");
        }
        Refusals.check(host.matches("[!-~]+"), "host must be ASCII, without spaces");
        PermanentPeerTable.Row peer = new PermanentPeerTable.Row(nodeId, host, port);
        return services.tables().ask(() -> services.tables().permanentPeers().put(peer)).thenCompose(stored -> {
            if (!stored) {
                throw new Refused(Refused.Code.RESOURCE_EXHAUSTED, "there are " + PermanentPeerTable.MAX_ROWS
                        + " permanent peers already: disconnect some, or connect without perm");
            }
            return dial(nodeId, host, port, timeout, "; it is a permanent peer until you disconnect it");
        });
    }

    /** @param note ends the text of a refusal */
    private CompletionStage<Void> dial(PublicKey nodeId, String host, int port, Duration timeout, String note) {
        CompletionStage<PeerCommand.Answer> answer = services.ask(nodeId,
                replyTo -> new PeerCommand.Connect(new PeerCommand.Address(host, port), replyTo), timeout);
        return answer.handle((done, failure) -> {
            if (failure != null) {
                throw StageFailure.cause(failure) instanceof TimeoutException
                        ? new Refused(Refused.Code.DEADLINE_EXCEEDED, "no connection to " + nodeId + " at " + host + ":"
                                + port + " within " + timeout.toSeconds() + " s" + note)
                        : new CompletionException(failure);
            }
            return connected(nodeId, done, note);
        });
    }

    private static Void connected(PublicKey nodeId, PeerCommand.Answer answer, String note) {
        return switch (answer) {
            case PeerCommand.Answer.Done done -> null;
            case PeerCommand.Answer.AlreadyConnected already ->
                    throw new Refused(Refused.Code.ALREADY_EXISTS, "already connected to peer " + nodeId + note);
            case PeerCommand.Answer.Failure failure ->
                    throw Refusals.unavailable("peer " + nodeId + " cannot be reached: " + failure.reason() + note);
        };
    }

    /** Also undoes a permanent {@link #connect}. The peer may come back after a minute. */
    public CompletionStage<Void> disconnect(PublicKey nodeId) {
        CompletionStage<PeerCommand.Answer> answer = services.ask(nodeId, PeerCommand.Disconnect::new, ANSWER_WITHIN);
        CompletionStage<Boolean> removed =
                services.tables().ask(() -> services.tables().permanentPeers().remove(nodeId));
        return answer.thenCombine(removed, (done, wasPermanent) -> {
            if (done instanceof PeerCommand.Answer.Failure failure && !wasPermanent) {
                throw Refusals.precondition("unable to disconnect peer " + nodeId + ": " + failure.reason());
            }
            return null;
        });
    }

    public Subscription events(Updates<PeerPresence> updates) {
        return services.news().peers().listen(updates::next)::run;
    }

    /** Sends a custom message. Nothing tells whether the peer has read it. */
    public CompletionStage<Void> send(PublicKey peer, long type, Bytes data) {
        Refusals.within("type", type, PeerMessage.FIRST_TYPE, 0xFFFF);
        Refusals.within("the number of bytes in data", data.length(), 0, PeerMessage.MAX_BYTES);
        return services.ask(peer, PeerCommand.Query::new, ANSWER_WITHIN).thenAccept(status -> {
            if (!status.connected()) {
                throw Refusals.notFound("peer is not connected");
            }
            services.news().said().tell(new PeerMessage(peer, (int) type, data));
        });
    }

    public Subscription messages(Updates<PeerMessage> messages) {
        return services.news().heard().listen(new HeardMessages(messages)::heard)::run;
    }
}
