package lnhub.actors.peer;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.persistence.typed.PersistenceId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.TlvStream;

/**
 * What a peer said to reestablish channels that its entity does not know, or not yet: the process before may have died
 * after a channel's first event and before the entity's. Only when all have woken up is such a channel unknown. A peer
 * that hears so of one with money in it closes it on chain.
 */
final class MissedChannels {
    private static final int MOST = 64;

    private final PeerServices services;
    private final TimerScheduler<PeerCommand> timers;
    private final Instant awakeBy;
    private final BooleanSupplier allAwake;
    /** They have not said their ids yet: that word may be lost between processes, and is repeated. */
    private final BegunChannels begun;
    private final Runnable readAnew;
    /** By channel, and by the type of the message. */
    private final Map<Bytes32, Map<Integer, PeerCommand.Unrouted>> said = new HashMap<>();
    private Optional<UnknownChannels> unknown = Optional.empty();

    /** @param readAnew ends the entity, from any thread */
    MissedChannels(PublicKey peer, PeerServices services, TimerScheduler<PeerCommand> timers, BegunChannels begun,
            Runnable readAnew) {
        this.allAwake = services.allAwake().apply(peer);
        this.begun = begun;
        this.readAnew = readAnew;
        this.services = services;
        this.timers = timers;
        this.awakeBy = services.clock().instant().plus(services.awakeWithin());
    }

    private boolean mayMoreCome() {
        return !allAwake.getAsBoolean() || !begun.isEmpty();
    }

    /** @return whether the channel may still wake up; else it is unknown */
    boolean mayCome(PeerCommand.Unrouted unrouted) {
        Bytes32 id = unrouted.message().channelId();
        Duration left = Duration.between(services.clock().instant(), awakeBy);
        // More than all of it is left by a clock that was set back.
        Duration wait = mayMoreCome() || left.compareTo(services.awakeWithin()) > 0 ? services.awakeWithin() : left;
        Optional<ChannelMessage> first = firstWord(unrouted.message());
        if (first.isPresent() && !said.containsKey(id) && said.size() < MOST && wait.isPositive()) {
            said.put(id, new LinkedHashMap<>());
            timers.startSingleTimer(id, new PeerCommand.Unknown(id), wait);
        }
        first.filter(word -> said.containsKey(id)).ifPresent(word ->
                said.get(id).put(word.type(), new PeerCommand.Unrouted(unrouted.connection(), word)));
        return said.containsKey(id);
    }

    /** Without what may be long. lnd begins with channel_ready where the funding has confirmed while we were away. */
    private static Optional<ChannelMessage> firstWord(ChannelMessage message) {
        return switch (message) {
            case ChannelReestablish asked -> Optional.of(asked.bare());
            case ChannelReady ready -> Optional.of(new ChannelReady(ready.channelId(), ready.secondPerCommitmentPoint(),
                    ChannelTlvs.alias(ready.tlvs()).map(ChannelTlvs::ofAlias).orElse(TlvStream.EMPTY)));
            default -> Optional.empty();
        };
    }

    /** It was waited for. @return what the peer said first, if it is unknown and the peer is to hear that */
    Optional<PeerCommand.Unrouted> takeIfUnknown(Bytes32 id) {
        if (said.containsKey(id) && mayMoreCome()) {
            // With thousands of channels some have their turn later.
            timers.startSingleTimer(id, new PeerCommand.Unknown(id), services.awakeWithin());
            return Optional.empty();
        }
        return remove(id).stream().findFirst();
    }

    /** It is awake. @return what it has missed */
    Collection<PeerCommand.Unrouted> remove(Bytes32 id) {
        return Optional.ofNullable(said.remove(id)).orElse(Map.of()).values();
    }

    /**
     * Who says so over the current connection. Nobody while the journal is still to be read for an earlier one:
     * handshakes can be faster than that, and the peer asks again over its next connection.
     */
    Optional<UnknownChannels> unknown(PersistenceId peer, ActorContext<?> context,
            ActorRef<ConnectionCommand> connection) {
        unknown = unknown.filter(last -> last.isFor(connection) || !last.isRead())
                .or(() -> Optional.of(new UnknownChannels(peer, context, connection, readAnew)));
        return unknown.filter(last -> last.isFor(connection));
    }

    /** A new connection has come. */
    void clear() {
        said.clear();
    }
}
