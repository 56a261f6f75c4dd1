package lnhub.load.peer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Stage;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.RevokeAndAck;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateAddHtlc;
import lnhub.protocol.wire.UpdateFailHtlc;
import lnhub.protocol.wire.UpdateFailMalformedHtlc;
import lnhub.protocol.wire.UpdateFee;
import lnhub.protocol.wire.UpdateFulfillHtlc;
import lnhub.protocol.wire.UpdateMessage;

/**
 * A peer's side of an open channel (BOLT 2, "Normal Operation"), in memory. It signs whatever a node must sign, but
 * looks only at a share of what the hub has signed: that halves what it costs. Its methods are called by any thread.
 */
public final class SyntheticChannel {
    /** In each direction (BOLT 2, max_accepted_htlcs). */
    public static final int SLOTS = 483;

    private final LocalChannelSigner signer;
    private final ShortChannelId place;
    private final Payments payments;
    private final Habits habits;
    private final Consumer<Message> connection;
    private Commitments commitments;
    /** Ours that are not signed yet. */
    private List<Update> proposed = new ArrayList<>();
    /** The hub's that it has not signed yet. */
    private List<Update> heard = new ArrayList<>();
    private long offeredMsat;
    private boolean up = true;
    private boolean signing;
    private long signaturesHeard;

    /** What a peer does with payments. Called by the thread that has heard of them, which may use any channel. */
    public interface Payments {

        /** An HTLC from the hub is irrevocable: somebody must settle it, now or later. */
        void arrived(SyntheticChannel channel, Htlc.Received htlc);

        /** The hub has said how an HTLC ends that came from here; a preimage again over a new connection. */
        void ended(SyntheticChannel channel, Bytes32 paymentHash, Settlement settlement);
    }

    /**
     * How all these peers behave.
     *
     * @param gatherMs for how long updates are gathered before they are signed: Core Lightning takes 10 ms, lnd 50
     * @param checkEvery of so many signatures of the hub's one is verified
     */
    public record Habits(ScheduledExecutorService threads, long gatherMs, int checkEvery, Heard heard) {
    }

    /** How much the hub has signed for all of them. @param toVerify HTLC signatures that it was sent */
    public record Heard(LongAdder commitments, LongAdder htlcSignatures, LongAdder toVerify) {
        Heard() {
            this(new LongAdder(), new LongAdder(), new LongAdder());
        }
    }

    /** @param connection sends to the hub, if it is there */
    SyntheticChannel(Commitments commitments, LocalChannelSigner signer, ShortChannelId place, Payments payments,
            Habits habits, Consumer<Message> connection) {
        this.commitments = commitments;
        this.signer = signer;
        this.place = place;
        this.payments = payments;
        this.habits = habits;
        this.connection = connection;
    }

    Bytes32 channelId() {
        return commitments.params().channelId();
    }

    public ShortChannelId place() {
        return place;
    }

    /** The txid as bitcoind prints it, and the index. */
    public String point() {
        return commitments.funding().outPoint().txid().reversed().toHex() + ":"
                + commitments.funding().outPoint().index();
    }

    synchronized Commitments commitments() {
        return commitments;
    }

    private CommitmentSigned commitmentSigned(Commitments next, View view) {
        return (CommitmentSigned) signer.sign(CommitmentTransactions.commitmentSigned(next, view));
    }

    LocalChannelSigner signer() {
        return signer;
    }

    // --- money ---

    /** What is this side's, HTLCs on their way included. */
    public synchronized long localMsat() {
        return commitments.localMsat();
    }

    public synchronized long remoteMsat() {
        return commitments.remoteMsat();
    }

    /** How many payments the hub may send here at a time: it offers no more than it takes. */
    synchronized int slots() {
        return Math.min(SLOTS, commitments.params().remote().maxAcceptedHtlcs());
    }

    /** What the hub can send here at most while nothing is on its way. */
    synchronized long receivableMsat() {
        return commitments.remoteMsat() - commitments.params().local().channelReserveSat() * 1000 - feesMsat(false);
    }

    private long spendableMsat() {
        return commitments.localMsat() - offeredMsat - commitments.params().remote().channelReserveSat() * 1000
                - feesMsat(true);
    }

    /** Whoever opened the channel pays for all HTLCs that may be in it, and for those at twice the fee rate. */
    private long feesMsat(boolean ours) {
        return commitments.params().funder() == ours ? Tally.feesMsat(commitments.params().format(),
                commitments.feeratePerKw(), 2 * SLOTS, 2) : 0;
    }

    /** Both sides have said where they are, over the connection that there is. */
    public synchronized boolean isUp() {
        return up;
    }

    /** In both directions. */
    public synchronized int htlcs() {
        return commitments.offered().size() + commitments.received().size();
    }

    /** No HTLC is left, and neither side owes a signature. */
    public synchronized boolean isAtRest() {
        return up && proposed.isEmpty() && heard.isEmpty() && commitments.isQuiet();
    }

    // --- payments ---

    /** @return whether there was room for it */
    public boolean offer(long amountMsat, Bytes32 paymentHash, long cltvExpiry, Bytes onion) {
        synchronized (this) {
            long adding = proposed.stream().filter(Update.Add.class::isInstance).count();
            if (!up || commitments.offered().size() + adding >= commitments.params().remote().maxAcceptedHtlcs()
                    || amountMsat > spendableMsat()) {
                return false;
            }
            offeredMsat += amountMsat;
            propose(new Update.Add(commitments.nextOfferedId() + adding, amountMsat, paymentHash, cltvExpiry, onion,
                    Optional.of(new Origin.Local(paymentHash, 0))));
            return true;
        }
    }

    public synchronized void settle(long htlcId, Settlement settlement) {
        propose(new Update.Remove(htlcId, settlement));
    }

    private void propose(Update update) {
        proposed.add(update);
        if (up) {
            send(update.toMessage(channelId()));
            signSoon();
        }
    }

    private void signSoon() {
        if (!signing && isSignatureDue()) {
            signing = true;
            habits.threads.schedule(this::sign, habits.gatherMs, TimeUnit.MILLISECONDS);
        }
    }

    private boolean isSignatureDue() {
        return up && !commitments.remote().awaitingRevocation()
                && (!proposed.isEmpty() || commitments.unsigned() > 0);
    }

    private synchronized void sign() {
        signing = false;
        if (isSignatureDue()) {
            CommitmentSigned message = commitmentSigned(commitments.proposing(proposed, List.of()), View.REMOTE_NEXT);
            habits.heard.toVerify.add(message.htlcSignatures().size());
            commitments = commitments.commitmentSent(proposed);
            proposed = new ArrayList<>();
            send(message);
        }
    }

    private void send(Message message) {
        connection.accept(message);
    }

    // --- what the hub says ---

    /** @throws IllegalStateException when the hub has broken a rule */
    void message(ChannelMessage message) {
        switch (message) {
            case UpdateMessage update -> update(update);
            case CommitmentSigned signed -> signed(signed).forEach((hash, why) -> payments.ended(this, hash, why));
            case RevokeAndAck revocation -> revoked(revocation);
            case ChannelReestablish numbers -> resume(numbers);
            case ChannelReady again -> { }
            default -> throw new IllegalStateException("the hub sent an unexpected " + message);
        }
    }

    private void update(UpdateMessage message) {
        switch (message) {
            case UpdateAddHtlc add -> hear(new Update.Add(add.id(), add.amountMsat(), add.paymentHash(),
                    add.cltvExpiry(), add.onion(), Optional.empty()));
            case UpdateFulfillHtlc fulfill -> end(fulfill.id(), new Settlement.Fulfilled(fulfill.preimage()));
            case UpdateFailHtlc fail -> end(fail.id(), new Settlement.Failed(fail.reason()));
            case UpdateFailMalformedHtlc fail ->
                    end(fail.id(), new Settlement.FailedMalformed(fail.failureCode(), fail.sha256OfOnion()));
            case UpdateFee fee -> hear(new Update.Fee(fee.feeratePerKw()));
        }
    }

    private synchronized void hear(Update update) {
        heard.add(update);
    }

    private void end(long id, Settlement settlement) {
        Bytes32 paymentHash;
        synchronized (this) {
            heard.add(new Update.Remove(id, settlement));
            paymentHash = commitments.offered().get(id).orElseThrow(() ->
                    new IllegalStateException("the hub ends HTLC " + id + ", which is none")).paymentHash();
        }
        if (settlement.isFulfilled()) {
            payments.ended(this, paymentHash, settlement);
        }
    }

    /** @return the failures that count now: unsigned they end with the connection, and the HTLC may yet go on */
    private synchronized Map<Bytes32, Settlement> signed(CommitmentSigned message) {
        Map<Bytes32, Settlement> failed = new HashMap<>();
        for (Update update : heard) {
            if (update instanceof Update.Remove(long id, Settlement settlement) && !settlement.isFulfilled()) {
                failed.put(commitments.offered().get(id).orElseThrow().paymentHash(), settlement);
            }
        }
        if (signaturesHeard++ % habits.checkEvery == 0) {
            CommitmentTransactions.faultIn(
                    CommitmentTransactions.nextLocal(commitments.proposing(List.of(), heard), message), signer)
                    .ifPresent(fault -> {
                        throw new IllegalStateException("the hub's commitment_signed: " + fault);
                    });
        }
        habits.heard.commitments.increment();
        habits.heard.htlcSignatures.add(message.htlcSignatures().size());
        commitments = commitments.commitmentReceived(heard, message.signature(), message.htlcSignatures());
        heard = new ArrayList<>();
        send(revocation());
        signSoon();
        return failed;
    }

    private RevokeAndAck revocation() {
        long number = commitments.localNumber();
        return new RevokeAndAck(channelId(), signer.commitmentSecret(number - 1), signer.commitmentPoint(number + 1),
                TlvStream.EMPTY);
    }

    private void revoked(RevokeAndAck message) {
        List<Htlc.Received> committed;
        synchronized (this) {
            for (Htlc.Offered htlc : commitments.offered().htlcs()) {
                boolean ends = htlc.removal().filter(removal -> removal.stage() == Stage.ACKED).isPresent();
                offeredMsat -= ends ? htlc.amountMsat() : 0;
            }
            committed = commitments.received().htlcs().stream()
                    .filter(htlc -> htlc.stage() == Stage.ACKED && htlc.removal().isEmpty()).toList();
            commitments = commitments.revocationReceived(message.perCommitmentSecret(),
                    message.nextPerCommitmentPoint());
            signSoon();
        }
        committed.forEach(htlc -> payments.arrived(this, htlc));
    }

    // --- connections (BOLT 2, "Message Retransmission") ---

    synchronized void disconnected() {
        up = false;
        heard = new ArrayList<>();
    }

    synchronized ChannelReestablish reestablish() {
        long revoked = commitments.remote().number();
        return new ChannelReestablish(channelId(), commitments.localNumber() + 1, revoked,
                revoked == 0 ? Bytes32.ZEROES : commitments.secrets().get(revoked - 1).orElseThrow(),
                signer.commitmentPoint(commitments.localNumber()), TlvStream.EMPTY);
    }

    private synchronized void resume(ChannelReestablish theirs) {
        boolean commitment = lacks("commitment", theirs.nextCommitmentNumber(),
                commitments.remote().signedNumber() + 1, commitments.remote().awaitingRevocation());
        boolean revocation = lacks("revocation", theirs.nextRevocationNumber(), commitments.localNumber(), true);
        if (theirs.nextCommitmentNumber() == 1 && commitments.localNumber() == 0) {
            send(new ChannelReady(channelId(), signer.commitmentPoint(1), TlvStream.EMPTY));
        }
        if (revocation && commitments.commitmentSentLast()) {
            send(revocation());
        }
        if (commitment) {
            commitments.unacked().forEach(update -> send(update.toMessage(channelId())));
            send(commitmentSigned(commitments, View.REMOTE_SIGNED));
        }
        if (revocation && !commitments.commitmentSentLast()) {
            send(revocation());
        }
        up = true;
        proposed.forEach(update -> send(update.toMessage(channelId())));
        signSoon();
    }

    /** Whether the last one has not arrived; that an earlier one is missing cannot be. */
    private static boolean lacks(String what, long wanted, long next, boolean mayLack) {
        if (wanted != next && !(mayLack && wanted == next - 1)) {
            throw new IllegalStateException("the hub wants " + what + " " + wanted + ", the next one is " + next);
        }
        return wanted != next;
    }
}
