package lnhub.actors.peer;

import akka.actor.typed.ActorRef;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Message;

/**
 * What goes between one connection and each channel that uses it, counted: between processes messages may be lost, and
 * a channel that missed one of its peer's must not go on as if it had not been said.
 */
final class ChannelTraffic {
    /** Messages that may be under way inside the node before we stop reading; at half of them we start again. */
    private static final int MAX_UNCONSUMED = 4_096;
    /**
     * The same of a peer without an open channel. Anybody gets a channel that hears nothing while the database is away,
     * by open_channel, and strangers have as many names as they like.
     */
    private static final int MAX_OF_STRANGERS = 32;
    /** What all connections of a process may have beyond that, 128 MB at most. Then each goes on as a stranger's. */
    private static final int MAX_OF_ALL = 32_768;
    /** What such a peer may leave unread: his channel answers as often as he asks. Gossip alone stays below it. */
    private static final long MAX_UNREAD_OF_STRANGERS = 256 * 1024;
    /** For each of these a message counts once more: a channel may sleep, and 4,096 long ones would fill our memory. */
    private static final int LONG_KILOBYTES = 4;
    /**
     * Once in so many times quiet channels are asked, too. One that seems so may have said something that was lost, or
     * have left this connection for an older one of which it heard late.
     */
    private static final int ALL_EVERY = 10;

    /** What the peer has said before its entity has answered. */
    record Early(Message message, int kilobytes) {
    }

    private static final class Counts {
        private Optional<ActorRef<ChannelCommand>> channel = Optional.empty();
        private long sent;
        /** What had been sent when stock was taken last. */
        private long asked;
        private long consumed;
        /** What long messages count beside their number, and which was the last: until that is consumed. */
        private int length;
        private long lastLong;
        private long received;
        /** What had been received when the peer warned last. */
        private long warned;
        /** What had gone to and fro when the channel last agreed. */
        private long agreed;

        private long traffic() {
            return sent + received;
        }
    }

    private final Map<ChannelRef, Counts> channels = new HashMap<>();
    /** Asked next time, even if nothing was counted for them. */
    private final Set<ChannelRef> woken = new HashSet<>();
    private final Map<ChannelRef, ChannelCommand.LastError> errors = new HashMap<>();
    private final BooleanSupplier hasOpenChannel;
    private final AtomicLong ofAll;
    private final Allowance ofStrangers;
    private final IntUnaryOperator lengthOfPeer;
    /** What is for no channel: an honest stranger says a few such things, whatever others do meanwhile. */
    private final Allowance own = new Allowance(8);
    private final Allowance wholeStocks = new Allowance(30);
    private boolean stranger = true;
    private long unconsumed;
    private long rounds;
    /** Answers of the peer's entity that are still to come, to a question that it has answered. */
    private int repeated;
    /** Of the message that was heard last, a part of one too; and where it ended. */
    private int kilobytes;
    private long heardBytes;

    /**
     * @param ofAll the sum of what all connections have {@link #borrowed}
     * @param ofStrangers what all of them may say for no channel beyond their own few
     * @param lengthOfPeer adds to the {@link #length} of all connections of this peer, and says the sum
     */
    ChannelTraffic(BooleanSupplier hasOpenChannel, AtomicLong ofAll, Allowance ofStrangers,
            IntUnaryOperator lengthOfPeer) {
        this.lengthOfPeer = lengthOfPeer;
        this.ofStrangers = ofStrangers;
        this.hasOpenChannel = hasOpenChannel;
        this.ofAll = ofAll;
    }

    /** How much more is under way than anybody may have. */
    private long borrowed() {
        return Math.max(0, unconsumed - MAX_OF_STRANGERS);
    }

    /** @return what stays borrowed: behind long messages all, or a peer would get more with each connection */
    long ended() {
        long owed = length() > 0 && !isStranger() ? unconsumed : borrowed();
        ofAll.addAndGet(owed - borrowed());
        return owed;
    }

    /** What the long messages that are under way count beside their number. */
    int length() {
        return channels.values().stream().mapToInt(counts -> counts.length).sum();
    }

    /** Whether the message heard last may go to a channel: a new connection is no new credit for long ones. */
    boolean maySend() {
        boolean heaps = kilobytes >= LONG_KILOBYTES && limit() == MAX_OF_STRANGERS
                && lengthOfPeer.applyAsInt(0) - length() >= MAX_OF_STRANGERS;
        return !heaps && (!isFull() || mayPassOn());
    }

    /** Its number is missing, so the channel hears nothing that comes behind it. */
    void leaveOut(ChannelRef ref) {
        counts(ref).sent++;
        underWay(1);
    }

    /** A message that has waited for the peer's entity counts as the one heard last. */
    Message heardAgain(Early said) {
        kilobytes = said.kilobytes();
        return said.message();
    }

    /** The channels for which long messages may still wait. */
    Stream<ChannelRef> burdened() {
        return channels.keySet().stream().filter(ref -> channels.get(ref).length > 0);
    }

    private void underWay(long more) {
        long before = borrowed();
        unconsumed += more;
        if (borrowed() != before) {
            ofAll.addAndGet(borrowed() - before);
        }
    }

    /** The peer has said something, for a channel or not. @return what that takes in memory */
    int heard(ConnectionCommand.Received received) {
        int bytes = Intake.bytes(received, heardBytes);
        kilobytes = 1 + bytes / 1_024;
        heardBytes = received.end();
        return bytes;
    }

    /**
     * Whether one more may go on that is for no channel, or beyond the credit: a whole mailbox may be read before a
     * pause begins, and the queue to another process is that of all channels too.
     */
    boolean mayPassOn() {
        return !isStranger() || own.take() || ofStrangers.take();
    }

    /**
     * Whether this answer of the peer's entity is new credit. Over a slow link it was asked many times and answers as
     * often: with credit for each, strangers would say no less however much waits. A question that was lost costs a
     * second each time, so peers with a channel are spared this.
     *
     * @param asked how often since the credit was used up
     */
    boolean isNewAnswer(int asked) {
        boolean isNew = repeated <= 0 || !isStranger();
        repeated = (isNew ? asked : repeated) - 1;
        return isNew;
    }

    /**
     * What goes on of a connection that has ended before any channel heard it: numbers may prove us behind.
     *
     * @param ofPeers of all that have a channel: each new connection of theirs may leave a whole mailbox
     */
    List<PeerCommand> lastWords(List<Early> unheard, ActorRef<ConnectionCommand> over, Allowance ofPeers) {
        return unheard.stream().map(Early::message).<PeerCommand>mapMulti((said, goesOn) -> {
            if (said instanceof ChannelReestablish numbers) {
                goesOn.accept(new PeerCommand.Unrouted(over, numbers.bare()));
            } else if (said instanceof ErrorMessage error) {
                goesOn.accept(failed(over, error));
            }
        }).takeWhile(word -> own.take() || (isStranger() ? ofStrangers : ofPeers).take()).toList();
    }

    /** What the peer's entity is told of an error. The channels that it means are reminded when they are counted. */
    PeerCommand failed(ActorRef<ConnectionCommand> over, ErrorMessage error, Map<Bytes32, ChannelRef> routes) {
        var last = new ChannelCommand.LastError(over, error.channelId(), PeerText.of(error.data()));
        (last.channelId().equals(Bytes32.ZEROES) ? routes.values().stream()
                : Stream.ofNullable(routes.get(last.channelId()))).forEach(ref -> errors.put(ref, last));
        return failed(over, error);
    }

    /**
     * Counts, and reminds of errors each time, since a reminder may be lost as well. A peer can bring that about as
     * often as it fills its credit: then only those are asked to which it has said something since.
     */
    void takeStock(ActorRef<ConnectionCommand> over, BiConsumer<ChannelRef, ChannelCommand> tell) {
        boolean whole = wholeStocks.take();
        if (whole) {
            count((ref, sent) -> tell.accept(ref, new ChannelCommand.Count(over, sent)));
            errors.forEach(tell);
        }
        channels.forEach((ref, counts) -> {
            if (!whole && counts.sent > counts.asked) {
                tell.accept(ref, new ChannelCommand.Count(over, counts.sent));
            }
            counts.asked = counts.sent;
        });
    }

    private static PeerCommand failed(ActorRef<ConnectionCommand> over, ErrorMessage error) {
        return new PeerCommand.Failed(over, error.channelId(), PeerText.of(error.data()));
    }

    int kilobytes() {
        return kilobytes;
    }

    private Counts counts(ChannelRef ref) {
        return channels.computeIfAbsent(ref, fresh -> new Counts());
    }

    /** @return whom to stop watching, if another incarnation of the channel spoke before */
    Optional<ActorRef<ChannelCommand>> speaks(ChannelRef ref, ActorRef<ChannelCommand> channel) {
        Counts counts = counts(ref);
        Optional<ActorRef<ChannelCommand>> before = counts.channel;
        counts.channel = Optional.of(channel);
        return before;
    }

    /** @return whom to stop watching */
    Optional<ActorRef<ChannelCommand>> leaves(ChannelRef ref) {
        stranger = true; // until it is asked again: that may have been its last open channel
        woken.remove(ref);
        errors.remove(ref);
        Counts counts = channels.remove(ref);
        if (counts == null) {
            return Optional.empty();
        }
        underWay(counts.consumed - counts.sent - counts.length);
        lengthOfPeer.applyAsInt(-counts.length);
        return counts.channel;
    }

    /** @return the number of the message, heard last, that is now sent to the channel */
    long send(ChannelRef ref) {
        Counts counts = counts(ref);
        counts.sent++;
        int length = kilobytes / LONG_KILOBYTES;
        if (length > 0) {
            lengthOfPeer.applyAsInt(length);
            counts.length += length;
            counts.lastLong = counts.sent;
        }
        underWay(1 + length);
        return counts.sent;
    }

    /** @return whether this is the message that follows on the last one of the channel's */
    boolean receive(ChannelRef ref, long number) {
        return number == ++counts(ref).received;
    }

    /** @return why no more is said to a peer for whom so many bytes wait, if so */
    Optional<String> tooMuch(long unreadBytes) {
        return unreadBytes > MAX_UNREAD_OF_STRANGERS && isStranger()
                ? Optional.of("the peer does not read what its channels say") : Optional.empty();
    }

    /** @return whether the channel has said something since the peer warned last: more warnings tell it nothing */
    boolean warn(ChannelRef ref) {
        Counts counts = counts(ref);
        boolean answers = counts.received > counts.warned;
        counts.warned = counts.received;
        return answers;
    }

    /** @param upTo how many messages the channel has dealt with in all; what comes late says nothing new */
    void consumed(ChannelRef ref, long upTo) {
        Counts counts = channels.get(ref);
        if (counts != null && upTo > counts.consumed) {
            underWay(counts.consumed - upTo);
            counts.consumed = upTo;
            if (upTo >= counts.lastLong) {
                underWay(-counts.length);
                lengthOfPeer.applyAsInt(-counts.length);
                counts.length = 0;
            }
        }
    }

    /** It may know nothing of this connection, while the peer waits for it in silence. */
    void woke(ChannelRef ref) {
        woken.add(ref);
    }

    /** Asks the channels that have said or heard something since they last agreed whether they count the same. */
    void count(BiConsumer<ChannelRef, Long> ask) {
        boolean all = ++rounds % ALL_EVERY == 0;
        channels.forEach((ref, counts) -> {
            if (all || counts.traffic() != counts.agreed) {
                ask.accept(ref, counts.sent);
            }
        });
        woken.stream().filter(ref -> !channels.containsKey(ref)).forEach(ref -> ask.accept(ref, 0L));
        woken.clear();
    }

    /** A channel's answer. @return whether nothing was lost on the way here */
    boolean counted(ConnectionCommand.Counted counted) {
        consumed(counted.ref(), counted.consumed());
        Counts counts = channels.get(counted.ref());
        if (counts == null) {
            return true;
        }
        counts.agreed = counted.sent() + counted.consumed();
        return counts.received == counted.sent();
    }

    /** Whether enough of the peer's messages is under way to channels. */
    boolean isFull() {
        return unconsumed >= limit();
    }

    boolean hasRoom() {
        return unconsumed < limit() / 2;
    }

    private int limit() {
        return isStranger() || ofAll.get() >= MAX_OF_ALL ? MAX_OF_STRANGERS : MAX_UNCONSUMED;
    }

    private boolean isStranger() {
        stranger = stranger && !hasOpenChannel.getAsBoolean();
        return stranger;
    }
}
