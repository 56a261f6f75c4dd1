package lnhub.actors.rpc;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.HeldForward;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/**
 * A connected HTLC interceptor. Channels ask again for what they hold, so a request or a resolution that gets lost does
 * no harm; each HTLC is passed on once, and no faster than the client reads.
 *
 * <p>Every resolution but {@link #settle} refuses with NOT_FOUND an HTLC that was never passed on, and ignores one that
 * is resolved already. After {@link #cancel} what is held goes on after a while, unless an interceptor connects again.
 */
public final class Interceptor implements Subscription {
    /** HTLCs that may wait for one program. */
    static final int MOST = 10_000;
    /** A peer may have at most so many times what is left free beside it, as in the channels that HTLCs go to. */
    private static final int TIMES_FREE = 4;
    /** Questions that are passed on before they are read: with all that senders can put in, half a stream's room. */
    static final int AT_ONCE = 45;
    private static final long READ_WITHIN_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final Settlement BUSY = new Settlement.Rejected(
            new FailureMessage.TemporaryChannelFailure(Bytes.EMPTY).encode());

    private final ApiServices services;
    private final Updates<HeldForward> updates;
    private final Runnable left;
    private final Map<HtlcKey, Question> waiting = new HashMap<>();
    /**
     * The oldest first. A channel that asks again may have lost the answer, or be about to carry it out: asked anew,
     * the program might pay for an HTLC that it has failed.
     */
    private final SequencedMap<HtlcKey, Answer> answered = new LinkedHashMap<>();
    /** Preimages that were given, the oldest first: a channel that asks again has lost its own with a failed write. */
    private final SequencedMap<HtlcKey, Bytes32> taken = new LinkedHashMap<>();
    private final LastPreimages last;
    private final Queue<HeldForward> unsent = new ArrayDeque<>();
    private Runnable unlisten = () -> { };
    private boolean sending;
    private long sendingSince;
    private volatile boolean over;

    /** An HTLC by the channel that it came by. */
    public record HtlcKey(ShortChannelId channel, long htlcId) {
    }

    /** What must be known of an HTLC to answer for it. @param onion hash of what the next node would get */
    private record Question(ChannelRef channel, Bytes32 paymentHash, Bytes32 onion, long expiry,
            Optional<PublicKey> peer, Bytes32 digest) {
    }

    private record Answer(Bytes32 digest, Command command) {
    }

    /** Of all that a program judges by: a database that has lost records may give an HTLC's place to another. */
    private static Bytes32 digest(HeldForward forward) {
        List<Object> all = new ArrayList<>(List.of(forward.amountInMsat(), forward.expiryIn(),
                forward.paymentHash().toHex(), forward.wanted(), forward.amountOutMsat(), forward.expiryOut(),
                forward.onion().toHex()));
        new TreeMap<>(forward.records()).forEach((type, value) -> all.add(type + "=" + value.toHex()));
        return Hashes.sha256(all.toString().getBytes(StandardCharsets.US_ASCII));
    }

    private Interceptor(ApiServices services, Updates<HeldForward> updates, Runnable left) {
        this.services = services;
        this.updates = updates;
        this.left = left;
        this.last = new LastPreimages(services);
    }

    /** @param left told when the program has ended its stream itself */
    static Interceptor start(ApiServices services, Updates<HeldForward> updates, Runnable left) {
        Interceptor interceptor = new Interceptor(services, updates, left);
        interceptor.listen();
        return interceptor;
    }

    private synchronized void listen() {
        unlisten = services.news().held().listen(this::ask);
    }

    boolean isConnected() {
        return !over;
    }

    // --- questions ---

    private enum Heard { NEW, KNOWN, TOO_MANY, UNREAD }

    private void ask(HeldForward forward) {
        Optional<Bytes32> preimage = preimage(new HtlcKey(forward.incoming(), forward.place().htlcId()))
                .filter(known -> Hashes.sha256(known.unsafeArray()).equals(forward.paymentHash()));
        if (preimage.isPresent()) {
            services.tell(forward.place().incoming(), new Command.EndHeld(forward.place().htlcId(),
                    new Settlement.Fulfilled(preimage.get())));
            return;
        }
        switch (hear(forward)) {
            case NEW -> send();
            // What finds no room may have been paid for over an earlier stream. Its channel asks again.
            case KNOWN, TOO_MANY -> { }
            case UNREAD -> {
                updates.failed(new Refused(Refused.Code.RESOURCE_EXHAUSTED, "the stream has ended, since forwards were"
                        + " not read in time"));
                cancel();
            }
        }
    }

    private synchronized Optional<Bytes32> preimage(HtlcKey place) {
        return Optional.ofNullable(taken.get(place));
    }

    private synchronized Heard hear(HeldForward forward) {
        if (sending && System.nanoTime() - sendingSince > READ_WITHIN_NANOS) {
            return Heard.UNREAD;
        }
        HtlcKey place = new HtlcKey(forward.incoming(), forward.place().htlcId());
        if (over || waiting.containsKey(place)) {
            return Heard.KNOWN;
        }
        if (answered.get(place) instanceof Answer given && given.digest().equals(digest(forward))) {
            services.tell(forward.place().incoming(), given.command());
            return Heard.KNOWN;
        }
        Optional<PublicKey> peer = services.channels().all().get(forward.place().incoming()).map(NodeChannel::peer);
        if (!hasRoomFor(peer)) {
            return Heard.TOO_MANY;
        }
        waiting.put(place, new Question(forward.place().incoming(), forward.paymentHash(),
                Hashes.sha256(forward.onion().unsafeArray()), forward.expiryIn(), peer, digest(forward)));
        unsent.add(forward);
        return Heard.NEW;
    }

    /** HTLCs that nobody settles cost their sender nothing: he must not keep those of others from being decided on. */
    private boolean hasRoomFor(Optional<PublicKey> peer) {
        // With more free than a fifth nobody can have too much.
        if (waiting.size() * (TIMES_FREE + 1L) < MOST * (long) TIMES_FREE) {
            return true;
        }
        int height = services.chain().view().height();
        waiting.values().removeIf(question -> question.expiry() <= height);
        long own = waiting.values().stream().filter(question -> question.peer().equals(peer)).count();
        return own < (long) TIMES_FREE * (MOST - waiting.size());
    }

    private void send() {
        List<HeldForward> next = new ArrayList<>();
        synchronized (this) {
            if (sending || over) {
                return;
            }
            while (next.size() < AT_ONCE && !unsent.isEmpty()) {
                next.add(unsent.remove());
            }
            sending = !next.isEmpty();
            sendingSince = System.nanoTime();
        }
        if (!next.isEmpty()) {
            next.forEach(updates::next);
            updates.whenRead(this::read);
        }
    }

    private void read() {
        synchronized (this) {
            sending = false;
        }
        send();
    }

    // --- answers ---

    /** @param amountMsat what the next node gets; 0: what the sender asks for */
    public void resume(HtlcKey place, long amountMsat) {
        Refusals.check(amountMsat >= 0, "out_amount_msat must be less than 2^63");
        answer(place, question -> new Command.ResumeHeld(place.htlcId(), amountMsat));
    }

    public void settle(HtlcKey place, Bytes32 preimage) {
        Bytes32 hash = Hashes.sha256(preimage.unsafeArray());
        synchronized (this) {
            Question question = waiting.get(place);
            Refusals.check(question == null || question.paymentHash().equals(hash), "preimage does not match hash");
            taken.put(place, preimage);
            if (taken.size() > MOST) {
                taken.pollFirstEntry();
            }
            if (question == null) {
                // It was asked over a stream before this one. A channel that is not known here will ask again.
                Optional<ChannelRef> known = named(place.channel());
                last.given(place, known, preimage);
                known.ifPresent(channel -> services.tell(channel,
                        new Command.EndHeld(place.htlcId(), new Settlement.Fulfilled(preimage))));
                return;
            }
            last.given(place, Optional.of(question.channel()), preimage);
        }
        end(place, new Settlement.Fulfilled(preimage));
    }

    /** One that closes is not among those that forward any more; only the process that hosts it knows its name. */
    private Optional<ChannelRef> named(ShortChannelId id) {
        NodeChannels all = services.channels().all();
        return all.get(id).map(NodeChannel::ref).or(() -> all.seen().stream()
                .filter(seen -> seen.state() instanceof Live live
                        && live.funded().routingId().equals(Optional.of(id)))
                .map(NodeChannels.Seen::ref).findFirst());
    }

    /** @param code of temporary_channel_failure, or of an onion that the next node could not read (BOLT 4) */
    public void fail(HtlcKey place, int code) {
        answer(place, question -> new Command.EndHeld(place.htlcId(),
                (code & FailureMessage.BADONION) == 0 ? BUSY
                        : new Settlement.FailedMalformed(code, question.onion())));
    }

    /** @param reason as the next node would have encrypted it */
    public void fail(HtlcKey place, Bytes reason) {
        end(place, new Settlement.Failed(reason));
    }

    private void end(HtlcKey place, Settlement outcome) {
        answer(place, question -> new Command.EndHeld(place.htlcId(), outcome));
    }

    /** A second answer changes nothing. */
    private synchronized void answer(HtlcKey place, Function<Question, Command> what) {
        Question question = waiting.remove(place);
        if (question != null) {
            Command command = what.apply(question);
            answered.putLast(place, new Answer(question.digest(), command));
            if (answered.size() > MOST) {
                answered.pollFirstEntry();
            }
            services.tell(question.channel(), command);
        } else if (!answered.containsKey(place)) {
            throw Refusals.notFound("forward does not exist");
        }
    }

    /** The client has ended its stream itself: what is held goes on at once, unless an interceptor is required. */
    public void leave() {
        Map<HtlcKey, Question> waited = stop();
        left.run();
        if (!services.interceptorRequired()) {
            waited.forEach((place, question) ->
                    services.tell(question.channel(), new Command.ResumeHeld(place.htlcId(), 0)));
        }
    }

    @Override
    public void cancel() {
        stop();
    }

    /** @return what has waited for it */
    private synchronized Map<HtlcKey, Question> stop() {
        over = true;
        unlisten.run();
        last.repeat();
        Map<HtlcKey, Question> left = Map.copyOf(waiting);
        waiting.clear();
        unsent.clear();
        return left;
    }
}
