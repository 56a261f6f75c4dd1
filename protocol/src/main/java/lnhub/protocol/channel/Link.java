package lnhub.protocol.channel;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.limits.UnsignedUpdates;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.AnnouncementSignatures;
import lnhub.protocol.wire.TlvStream;

/**
 * What a channel knows only as long as it lives in memory: the connection, the updates not yet signed, and which of
 * its debts were acknowledged. All of it may be lost at any moment; a disconnection loses the proposals
 * (BOLT 2, "Message Retransmission").
 *
 * @param features of the peer, while connected
 * @param proposed our updates that no commitment_signed of ours covers yet, in order
 * @param received the peer's updates that no commitment_signed of theirs covers yet, in order
 * @param signing how soon a {@link Command.Sign} comes
 * @param shutdown when the peer is to be told on this connection that we close
 * @param negotiation what has been said of a channel that does not exist yet
 * @param closingFees how far the fee of a legacy close is negotiated
 * @param chain what this channel has been told of the chain beyond what it records
 * @param patience with what went wrong between us and the peer; it outlives the connection
 * @param closingProposals how far a close with option_simple_close is
 */
public record Link(Phase phase, Optional<Command.PeerFeatures> features, List<Update> proposed,
        List<Update> received, Signing signing, ShutdownDue shutdown, Acks acks, Optional<OpeningTerms> negotiation,
        ClosingFees closingFees, VolatileChainState chain, AnnouncementExchange halves, Patience patience,
        ClosingProposals closingProposals, Quiescence quiescence,
        CommitmentBatch batch) implements UnsignedUpdates {

    /**
     * DOWN: no connection. SYNCING: waiting for the peer's channel_reestablish. READY_FIRST: the same, of a peer that
     * has sent channel_ready instead and waits for ours. RESUMED: messages may flow, but the peer has signed none since
     * its channel_reestablish. UP: messages flow. TROUBLED: the peer has given the channel up until the next
     * connection, and this one is left to the others. UNPROVEN: as RESUMED, but the peer may have given the channel up
     * for good, see {@code TemporaryErrors.mayBeBorked}.
     */
    public enum Phase { DOWN, SYNCING, READY_FIRST, RESUMED, UP, TROUBLED, UNPROVEN }

    /**
     * NONE: it was not asked for. GATHERING: when updates had time to gather. NOW: at once. UNOPPOSED: when the peer
     * had time to object to what is proposed.
     */
    public enum Signing { NONE, GATHERING, NOW, UNOPPOSED }

    /**
     * NOT: we do not close, or have said so. SOON: when the peer can take it, see {@code ShuttingDown}. LAST: when no
     * HTLC is left, since the peer has refused it before.
     */
    public enum ShutdownDue { NOT, SOON, LAST }

    public static final Link DOWN = new Link(Phase.DOWN, Optional.empty(), List.of(), List.of(), Signing.NONE,
            ShutdownDue.NOT, Acks.NONE, Optional.empty(), ClosingFees.NONE, VolatileChainState.UNKNOWN,
            AnnouncementExchange.NONE, Patience.NEW, ClosingProposals.NONE, Quiescence.NONE, CommitmentBatch.NONE);

    /** A peer's slip or a race is over after a reconnection or two. */
    private static final int MOST_REFUSALS = 5;

    public boolean isUp() {
        return phase == Phase.RESUMED || phase == Phase.UP || phase == Phase.UNPROVEN;
    }

    /** What the peer has shown since the channel was read. Never LOST: that is in the state, see {@link Live#trust}. */
    public StateTrust trust() {
        return acks.trust();
    }

    /** Whether the peer may hold the secret of the commitment that we take for our latest. */
    public boolean mayBeRevoked() {
        return !isUp() && acks.trust() != StateTrust.SIGNED;
    }

    /**
     * Whether new HTLCs may go this way. lnd closes alone without a word, and keeps the connection: they would hang
     * until the close is buried, or, where no mempool has it, until we part from the peer.
     */
    public boolean takesHtlcs() {
        return isUp() && phase != Phase.UNPROVEN && chain.spend().isEmpty()
                && awaited().filter(Patience.Awaited::isRepeated).isEmpty();
    }

    /** Whether we may send update_ messages now. */
    public boolean mayUpdate() {
        return isUp() && !quiescence.isActive();
    }

    /** Whether there is a connection over which this channel is not spoken of, unless the peer begins. */
    public boolean isSilent() {
        return phase == Phase.DOWN && features.isPresent();
    }

    /** Whether both sides have offered it on this connection. */
    public boolean has(int feature) {
        return features.isPresent() && features.get().others().supports(feature);
    }

    public boolean hasProposals() {
        return !proposed.isEmpty() || !received.isEmpty();
    }

    /** Whether we may have paid for it: it was forwarded, an interceptor holds it, or its preimage is known. */
    @Override
    public boolean isTakenOn(Htlc.Received htlc) {
        return htlc.assignment().isPresent() || htlc.preimage().isPresent() || isHeld(htlc);
    }

    /**
     * What a peer has signed, and its shutdown, it repeats at every connection. To refuse it each time would cut the
     * peer off for ever, with all its channels: rather this one is closed.
     */
    public boolean isRefusedForEver() {
        return patience.refusal().filter(refusal -> refusal.times() >= MOST_REFUSALS).isPresent();
    }

    /** Whether the last that the peer has said were numbers that are too old. */
    public boolean wasBehind() {
        return oldNumbers().isPresent();
    }

    /** The same, and no other connection has begun since: they may have stalled on one that is long over. */
    public boolean wasJustBehind() {
        return wasBehind() && patience.refusal().orElseThrow().recent();
    }

    /** How they were refused. Errors that follow count as repetitions of that, so that it is not forgotten. */
    Optional<String> oldNumbers() {
        return patience.refusal().map(Patience.Refusal::reason)
                .filter(ReestablishNumbers.PeerIsBehind::isReason);
    }

    public boolean isHeld(Htlc.Received htlc) {
        return htlc.isCommitted() && htlc.assignment().isEmpty() && htlc.settlement().isEmpty()
                && !isRemoving(htlc.id());
    }

    @Override
    public List<Update> unsigned() {
        if (received.isEmpty()) {
            return proposed;
        }
        List<Update> all = new ArrayList<>(proposed);
        all.addAll(received);
        return all;
    }

    /** Whether a removal of this HTLC of the peer's is proposed. */
    public boolean isRemoving(long htlcId) {
        return removes(proposed, htlcId);
    }

    /** Whether the peer has proposed to remove this HTLC of ours. */
    public boolean isRemovedByPeer(long htlcId) {
        return removes(received, htlcId);
    }

    private static boolean removes(List<Update> updates, long htlcId) {
        for (Update update : updates) {
            if (update instanceof Update.Remove remove && remove.id() == htlcId) {
                return true;
            }
        }
        return false;
    }

    /** What survives a disconnection: acknowledgements do not belong to the connection. */
    public Link disconnected() {
        return new Link(Phase.DOWN, Optional.empty(), List.of(), List.of(), Signing.NONE, ShutdownDue.NOT, acks,
                Optional.empty(), closingFees, chain, AnnouncementExchange.NONE, patience, closingProposals,
                Quiescence.NONE, CommitmentBatch.NONE);
    }

    public Link connected(Phase phase, Command.PeerFeatures features) {
        return new Link(phase, Optional.of(features), List.of(), List.of(), Signing.NONE, ShutdownDue.NOT,
                phase == Phase.UP ? acks.assured(StateTrust.SIGNED) : acks.overANewConnection(), Optional.empty(),
                closingFees.connected(), chain, AnnouncementExchange.NONE, patience.overANewConnection(),
                closingProposals.connected(), Quiescence.NONE, CommitmentBatch.NONE);
    }

    public Link resumed(Phase phase) {
        return new Link(phase, features, proposed, received, signing, shutdown,
                acks.assured(StateTrust.REESTABLISHED), negotiation, closingFees, chain, halves, patience,
                closingProposals, quiescence, batch);
    }

    /** The peer sends channel_ready first, and channel_reestablish only once it has ours. */
    public Link readyFirst() {
        return new Link(Phase.READY_FIRST, features, proposed, received, signing, shutdown, acks, negotiation,
                closingFees, chain, halves, patience, closingProposals, quiescence, batch);
    }

    /** Without its unknown records, which a stranger can make a hundred kilobytes. */
    public Link keeping(AnnouncementSignatures half) {
        return withHalf(Optional.of(new AnnouncementSignatures(half.channelId(), half.shortChannelId(),
                half.nodeSignature(), half.bitcoinSignature(), TlvStream.EMPTY)));
    }

    public Link forgettingHalf() {
        return withHalf(Optional.empty());
    }

    /** @param reason why updates of the peer's are refused */
    public Link refusing(String reason, long steadyMs) {
        return with(patience.refusing(reason, steadyMs));
    }

    /** After an error of the peer's. */
    public Link toldOf(String error, long steadyMs) {
        return refusing(oldNumbers().orElse(Patience.PEERS_ERROR + error), steadyMs);
    }

    /** The peer's channel_reestablish does not fit: it may hold HTLCs of which we know nothing. */
    public Link contradicted() {
        return with(acks.contradicted());
    }

    /** The peer has signed what we take. */
    public Link accepting() {
        return new Link(Phase.UP, features, proposed, received, signing, shutdown, acks.assured(StateTrust.SIGNED),
                negotiation, closingFees, chain, halves, patience.accepting(), closingProposals, quiescence, batch);
    }

    public Link awaiting(Optional<Patience.Awaited> answer) {
        return with(patience.awaiting(answer));
    }

    public Optional<Patience.Awaited> awaited() {
        return patience.answer();
    }

    public Link with(Patience patience) {
        return new Link(phase, features, proposed, received, signing, shutdown, acks, negotiation, closingFees,
                chain, halves, patience, closingProposals, quiescence, batch);
    }

    private Link withHalf(Optional<AnnouncementSignatures> half) {
        return with(new AnnouncementExchange(half, halves.ours()));
    }

    public Link with(AnnouncementExchange.Ours ours) {
        return with(new AnnouncementExchange(halves.early(), ours));
    }

    private Link with(AnnouncementExchange halves) {
        return new Link(phase, features, proposed, received, signing, shutdown, acks, negotiation, closingFees,
                chain, halves, patience, closingProposals, quiescence, batch);
    }

    public Link proposing(Update update) {
        return new Link(phase, features, append(proposed, update), received, signing, shutdown, acks, negotiation,
                closingFees, chain, halves, patience, closingProposals, quiescence, batch);
    }

    public Link receiving(Update update) {
        return receiving(append(received, update));
    }

    public Link receiving(List<Update> received) {
        return new Link(phase, features, proposed, received, signing, shutdown, acks, negotiation, closingFees,
                chain, halves, patience, closingProposals, quiescence, batch);
    }

    /** After our commitment_signed: nothing of ours is unsigned. */
    public Link signed() {
        boolean fee = proposed.stream().anyMatch(Update.Fee.class::isInstance);
        return new Link(phase, features, List.of(), received, Signing.NONE, shutdown, acks, negotiation, closingFees,
                chain, halves, fee ? patience.withoutObjection() : patience, closingProposals, quiescence, batch);
    }

    /**
     * Whether the next signature is for a lower fee rate. One that gets lost has to be repeated, and LDK closes a
     * channel for it where fees have risen meanwhile.
     */
    public boolean lowersFee() {
        return patience.isLoweringFee() && proposed.stream().anyMatch(Update.Fee.class::isInstance);
    }

    /** With a lower fee rate proposed, which is signed unless the peer objects. */
    public Link lowering(long nowMs) {
        return signing(Signing.UNOPPOSED).with(patience.loweringFee(nowMs));
    }

    public Link signing(Signing signing) {
        return new Link(phase, features, proposed, received, signing, shutdown, acks, negotiation, closingFees,
                chain, halves, patience, closingProposals, quiescence, batch);
    }

    public Link shutdown(ShutdownDue shutdown) {
        return new Link(phase, features, proposed, received, signing, shutdown, acks, negotiation, closingFees,
                chain, halves, patience, closingProposals, quiescence, batch);
    }

    public Link with(Acks acks) {
        return new Link(phase, features, proposed, received, signing, shutdown, acks, negotiation, closingFees,
                chain, halves, patience, closingProposals, quiescence, batch);
    }

    public Link with(Optional<OpeningTerms> negotiation) {
        return new Link(phase, features, proposed, received, signing, shutdown, acks, negotiation, closingFees,
                chain, halves, patience, closingProposals, quiescence, batch);
    }

    public Link with(ClosingFees fees) {
        return new Link(phase, features, proposed, received, signing, shutdown, acks, negotiation, fees,
                chain, halves, patience, closingProposals, quiescence, batch);
    }

    public Link with(ClosingProposals closingProposals) {
        return new Link(phase, features, proposed, received, signing, shutdown, acks, negotiation, closingFees,
                chain, halves, patience, closingProposals, quiescence, batch);
    }

    public Link with(Quiescence quiescence) {
        return new Link(phase, features, proposed, received, signing, shutdown, acks, negotiation, closingFees, chain,
                halves, patience, closingProposals, quiescence, batch);
    }

    public Link at(SpliceStep step) {
        return with(quiescence.at(step));
    }

    public Link with(CommitmentBatch batch) {
        return new Link(phase, features, proposed, received, signing, shutdown, acks, negotiation, closingFees, chain,
                halves, patience, closingProposals, quiescence, batch);
    }

    /** What a command of the chain's says of how far it has been told. */
    public Link following(Command command) {
        return switch (command) {
            case Command.CaughtUp caughtUp -> at(caughtUp.height());
            case Command.NewBlock block when chainHeight().isPresent() -> at(block.height());
            case Command.BlocksUndone undone when chainHeight().isPresent() ->
                    at(Math.min(chainHeight().getAsInt(), undone.fromHeight() - 1));
            case Command.FundingUnconfirmed gone -> unfunded(true);
            case Command.FundingDeep deep -> unfunded(false);
            // The last words of a connection have been heard by now.
            case Command.PayDebts look when !isUp() -> with(acks.overANewConnection());
            default -> this;
        };
    }

    private Link unfunded(boolean unfunded) {
        return with(chain.unfunded(unfunded));
    }

    public OptionalInt chainHeight() {
        return chain.height();
    }

    /**
     * Whether this channel was told of each block that there may be: one of them may have a preimage. After an outage
     * they come one after the other, and whoever asks at one of them knows no more of the next than we do.
     *
     * @param askedAt the height of who asks, whose process may be further on than this one
     */
    public boolean knowsAllBlocks(int askedAt, Context context) {
        return chainHeight().orElse(-1) >= Math.max(askedAt, context.heightForDeadlines());
    }

    private Link at(int height) {
        return with(chain.at(OptionalInt.of(height)));
    }

    /** What takes the place of another has waited as long: a peer has as many commitments as it has revoked. */
    public Link seeing(VolatileChainState.Seen spend) {
        int since = chain.spend().orElse(spend).height();
        return with(chain.with(Optional.of(new VolatileChainState.Seen(spend.transaction(), since))));
    }

    public Link expiring(Origin origin, int height) {
        Map<Origin, Integer> more = new HashMap<>(chain.expiring());
        more.merge(origin, height, Math::min);
        return with(chain.with(more));
    }

    public Link hastened(Command.Hasten haste) {
        return with(chain.with(haste));
    }

    public Link with(VolatileChainState chain) {
        return new Link(phase, features, proposed, received, signing, shutdown, acks, negotiation, closingFees,
                chain, halves, patience, closingProposals, quiescence, batch);
    }

    public Link taking(long htlcId) {
        return with(new Acks(plus(acks.taken(), Set.of(htlcId)), acks.paid(), acks.stored(), acks.floors(),
                acks.revokedStored(), acks.trust()));
    }

    public Link keepingTaken(Set<Long> live) {
        Set<Long> kept = new HashSet<>(acks.taken());
        kept.retainAll(live);
        return with(new Acks(kept, acks.paid(), acks.stored(), acks.floors(), acks.revokedStored(), acks.trust()));
    }

    public Link paying(Origin origin) {
        return with(new Acks(acks.taken(), plus(acks.paid(), Set.of(origin)), acks.stored(), acks.floors(),
                acks.revokedStored(), acks.trust()));
    }

    public Link storing(List<Long> htlcIds) {
        return with(new Acks(acks.taken(), acks.paid(), plus(acks.stored(), htlcIds), acks.floors(),
                acks.revokedStored(), acks.trust()));
    }

    public Link storingRevoked(long upTo) {
        return with(new Acks(acks.taken(), acks.paid(), acks.stored(), acks.floors(), Math.max(upTo,
                acks.revokedStored()), acks.trust()));
    }

    /** After the acknowledgements went into the journal with some event. */
    public Link acksRecorded(List<Origin> recorded) {
        Set<Origin> left = new HashSet<>(acks.paid());
        recorded.forEach(left::remove);
        return with(new Acks(acks.taken(), left, Set.of(), acks.floors(), acks.revokedStored(), acks.trust()));
    }

    public Link raisingFloor(ChannelRef incoming, long floor) {
        if (acks.floors().getOrDefault(incoming, -1L) >= floor) {
            return this;
        }
        Map<ChannelRef, Long> raised = new HashMap<>(acks.floors());
        raised.put(incoming, floor);
        return with(new Acks(acks.taken(), acks.paid(), acks.stored(), raised, acks.revokedStored(), acks.trust()));
    }

    private static <T> Set<T> plus(Set<T> set, Collection<T> more) {
        Set<T> sum = new HashSet<>(set);
        sum.addAll(more);
        return sum;
    }

    private static List<Update> append(List<Update> updates, Update update) {
        List<Update> more = new ArrayList<>(updates.size() + 1);
        more.addAll(updates);
        more.add(update);
        return more;
    }
}
