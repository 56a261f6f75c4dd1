package lnhub.protocol.channel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.limits.UnsignedUpdates;
import lnhub.protocol.wire.AnnouncementSignatures;
import lnhub.protocol.wire.TlvStream;

/**
 * A channel's connection to its peer. All but {@code memory} dies with that connection, the updates that are not yet
 * signed included (BOLT 2, "Message Retransmission"). None of it is stored.
 *
 * @param features of the peer, while connected
 * @param shutdown when our shutdown is to be sent on this connection
 * @param negotiation what has been said of a channel that does not exist yet
 * @param memory what outlives the connection
 */
public record Link(Phase phase, Optional<Command.PeerFeatures> features, Updates updates, ShutdownDue shutdown,
        Optional<OpeningTerms> negotiation, AnnouncementExchange halves, Quiescence quiescence, ChannelMemory memory)
        implements UnsignedUpdates {

    /**
     * @param proposed our updates that no commitment_signed of ours covers yet, in order
     * @param received the peer's updates that no commitment_signed of theirs covers yet, in order
     * @param signing how soon a {@link Command.Sign} comes
     * @param batch the peer's commitment_signed behind a start_batch
     */
    public record Updates(List<Update> proposed, List<Update> received, Signing signing, CommitmentBatch batch) {
        static final Updates NONE = new Updates(List.of(), List.of(), Signing.NONE, CommitmentBatch.NONE);
    }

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

    public static final Link DOWN = fresh(Phase.DOWN, Optional.empty(), ChannelMemory.EMPTY);
    /** A peer's slip or a race is over after a reconnection or two. */
    private static final int MOST_REFUSALS = 5;

    public List<Update> proposed() {
        return updates.proposed;
    }

    public List<Update> received() {
        return updates.received;
    }

    public Signing signing() {
        return updates.signing;
    }

    public CommitmentBatch batch() {
        return updates.batch;
    }

    public Acks acks() {
        return memory.acks();
    }

    public VolatileChainState chain() {
        return memory.chain();
    }

    public Patience patience() {
        return memory.patience();
    }

    public ClosingFees closingFees() {
        return memory.closingFees();
    }

    public ClosingProposals closingProposals() {
        return memory.closingProposals();
    }

    public boolean isUp() {
        return phase == Phase.RESUMED || phase == Phase.UP || phase == Phase.UNPROVEN;
    }

    /** What the peer has shown since the channel was read. Never LOST: that is in the state, see {@link Live#trust}. */
    public StateTrust trust() {
        return acks().trust();
    }

    /** Whether the peer may hold the secret of the commitment that we take for our latest. */
    public boolean mayBeRevoked() {
        return !isUp() && acks().trust() != StateTrust.SIGNED;
    }

    /**
     * Whether new HTLCs may go this way. lnd closes alone without a word, and keeps the connection: they would hang
     * until the close is buried, or, where no mempool has it, until we part from the peer.
     */
    public boolean takesHtlcs() {
        return isUp() && phase != Phase.UNPROVEN && chain().spend().isEmpty()
                && awaited().filter(Patience.Awaited::isRepeated).isEmpty();
    }

    /** Whether we may send update_ messages now. */
    public boolean mayUpdate() {
        return isUp() && !quiescence.isActive();
    }

    /** Whether there is a connection over which we send nothing for this channel until the peer does. */
    public boolean isSilent() {
        return phase == Phase.DOWN && features.isPresent();
    }

    /** Whether both sides have offered it on this connection. */
    public boolean has(int feature) {
        return features.isPresent() && features.get().others().supports(feature);
    }

    public boolean hasProposals() {
        return !proposed().isEmpty() || !received().isEmpty();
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
        return patience().refusal().filter(refusal -> refusal.times() >= MOST_REFUSALS).isPresent();
    }

    /** Whether the peer's last channel_reestablish had commitment numbers that are too old. */
    public boolean wasBehind() {
        return oldNumbers().isPresent();
    }

    /** The same, and no other connection has begun since: they may have stalled on one that is long over. */
    public boolean wasJustBehind() {
        return wasBehind() && patience().refusal().orElseThrow().recent();
    }

    /** How they were refused. Errors that follow count as repetitions of that, so that it is not forgotten. */
    Optional<String> oldNumbers() {
        return patience().refusal().map(Patience.Refusal::reason)
                .filter(ReestablishNumbers.PeerIsBehind::isReason);
    }

    public boolean isHeld(Htlc.Received htlc) {
        return htlc.isCommitted() && htlc.assignment().isEmpty() && htlc.settlement().isEmpty()
                && !isRemoving(htlc.id());
    }

    @Override
    public List<Update> unsigned() {
        if (received().isEmpty()) {
            return proposed();
        }
        List<Update> all = new ArrayList<>(proposed());
        all.addAll(received());
        return all;
    }

    /** Whether a removal of this HTLC of the peer's is proposed. */
    public boolean isRemoving(long htlcId) {
        return removes(proposed(), htlcId);
    }

    /** Whether the peer has proposed to remove this HTLC of ours. */
    public boolean isRemovedByPeer(long htlcId) {
        return removes(received(), htlcId);
    }

    private static boolean removes(List<Update> updates, long htlcId) {
        for (Update update : updates) {
            if (update instanceof Update.Remove remove && remove.id() == htlcId) {
                return true;
            }
        }
        return false;
    }

    // --- the connection ---

    private static Link fresh(Phase phase, Optional<Command.PeerFeatures> features, ChannelMemory memory) {
        return new Link(phase, features, Updates.NONE, ShutdownDue.NOT, Optional.empty(), AnnouncementExchange.NONE,
                Quiescence.NONE, memory);
    }

    public Link disconnected() {
        return fresh(Phase.DOWN, Optional.empty(), memory);
    }

    public Link connected(Phase phase, Command.PeerFeatures features) {
        Link link = fresh(phase, Optional.of(features), memory.overANewConnection());
        return phase == Phase.UP ? link.with(StateTrust.SIGNED) : link;
    }

    public Link resumed(Phase phase) {
        return with(phase).with(trust().atLeast(StateTrust.REESTABLISHED));
    }

    /** The peer has signed what we take. */
    public Link accepting() {
        return with(Phase.UP).with(StateTrust.SIGNED).with(patience().accepting());
    }

    public Link with(Phase phase) {
        return new Link(phase, features, updates, shutdown, negotiation, halves, quiescence, memory);
    }

    public Link shutdown(ShutdownDue shutdown) {
        return new Link(phase, features, updates, shutdown, negotiation, halves, quiescence, memory);
    }

    public Link with(Optional<OpeningTerms> negotiation) {
        return new Link(phase, features, updates, shutdown, negotiation, halves, quiescence, memory);
    }

    public Link with(Quiescence quiescence) {
        return new Link(phase, features, updates, shutdown, negotiation, halves, quiescence, memory);
    }

    public Link at(SpliceStep step) {
        return with(quiescence.at(step));
    }

    /** Without its unknown records, which a stranger can make a hundred kilobytes. */
    public Link keeping(AnnouncementSignatures half) {
        return with(new AnnouncementExchange(Optional.of(new AnnouncementSignatures(half.channelId(),
                half.shortChannelId(), half.nodeSignature(), half.bitcoinSignature(), TlvStream.EMPTY)),
                halves.ours()));
    }

    public Link with(AnnouncementExchange.Ours ours) {
        return with(new AnnouncementExchange(halves.early(), ours));
    }

    public Link with(AnnouncementExchange halves) {
        return new Link(phase, features, updates, shutdown, negotiation, halves, quiescence, memory);
    }

    // --- updates ---

    private Link with(Updates updates) {
        return new Link(phase, features, updates, shutdown, negotiation, halves, quiescence, memory);
    }

    public Link proposing(Update update) {
        return with(new Updates(append(proposed(), update), received(), signing(), batch()));
    }

    public Link receiving(Update update) {
        return receiving(append(received(), update));
    }

    public Link receiving(List<Update> received) {
        return with(new Updates(proposed(), received, signing(), batch()));
    }

    public Link signing(Signing signing) {
        return with(new Updates(proposed(), received(), signing, batch()));
    }

    public Link with(CommitmentBatch batch) {
        return with(new Updates(proposed(), received(), signing(), batch));
    }

    /** After our commitment_signed: nothing of ours is unsigned. */
    public Link signed() {
        Link signed = with(new Updates(List.of(), received(), Signing.NONE, batch()));
        return proposesFee() ? signed.with(patience().withoutObjection()) : signed;
    }

    /**
     * Whether the next signature is for a lower fee rate. One that gets lost has to be repeated, and LDK closes a
     * channel for it where fees have risen meanwhile.
     */
    public boolean lowersFee() {
        return patience().lowerFee().isPresent() && proposesFee();
    }

    private boolean proposesFee() {
        return proposed().stream().anyMatch(Update.Fee.class::isInstance);
    }

    /** With a lower fee rate proposed, which is signed unless the peer objects. */
    public Link lowering(long nowMs) {
        return signing(Signing.UNOPPOSED).with(patience().loweringFee(nowMs));
    }

    // --- what outlives the connection ---

    private Link with(ChannelMemory memory) {
        return new Link(phase, features, updates, shutdown, negotiation, halves, quiescence, memory);
    }

    public Link with(Acks acks) {
        return with(new ChannelMemory(acks, chain(), patience(), closingFees(), closingProposals()));
    }

    private Link with(StateTrust trust) {
        return with(acks().with(trust));
    }

    public Link with(VolatileChainState chain) {
        return with(new ChannelMemory(acks(), chain, patience(), closingFees(), closingProposals()));
    }

    public Link with(Patience patience) {
        return with(new ChannelMemory(acks(), chain(), patience, closingFees(), closingProposals()));
    }

    public Link with(ClosingFees fees) {
        return with(new ChannelMemory(acks(), chain(), patience(), fees, closingProposals()));
    }

    public Link with(ClosingProposals proposals) {
        return with(new ChannelMemory(acks(), chain(), patience(), closingFees(), proposals));
    }

    /** @param reason why updates of the peer's are refused */
    public Link refusing(String reason, long steadyMs) {
        return with(patience().refusing(reason, steadyMs));
    }

    /** Counts an error of the peer's as a refusal. */
    public Link afterError(String error, long steadyMs) {
        return refusing(oldNumbers().orElse(Patience.PEERS_ERROR + error), steadyMs);
    }

    /** The peer's channel_reestablish does not fit: it may hold HTLCs of which we know nothing. */
    public Link contradicted() {
        return with(trust().contradicted());
    }

    public Link awaiting(Optional<Patience.Awaited> answer) {
        return with(patience().awaiting(answer));
    }

    public Optional<Patience.Awaited> awaited() {
        return patience().answer();
    }

    /** With the height and the funding's depth that a command of the chain watcher reports. */
    public Link following(Command command) {
        return switch (command) {
            case Command.CaughtUp caughtUp -> at(caughtUp.height());
            case Command.NewBlock block when chainHeight().isPresent() -> at(block.height());
            case Command.BlocksUndone undone when chainHeight().isPresent() ->
                    at(Math.min(chainHeight().getAsInt(), undone.fromHeight() - 1));
            case Command.FundingUnconfirmed gone -> with(chain().unfunded(true));
            case Command.FundingDeep deep -> with(chain().unfunded(false));
            // By a tick, the last messages of a closed connection have been processed.
            case Command.PayDebts _ when !isUp() -> with(trust().overANewConnection());
            default -> this;
        };
    }

    public OptionalInt chainHeight() {
        return chain().height();
    }

    /**
     * Whether this channel has processed every block that may exist: one of them may have a preimage. After an outage
     * they come one after the other, and a channel that asks at one of them knows no more of the next than we do.
     *
     * @param askedAt the height of the channel that asks, whose process may be further on than this one
     */
    public boolean knowsAllBlocks(int askedAt, Context context) {
        return chainHeight().orElse(-1) >= Math.max(askedAt, context.heightForDeadlines());
    }

    private Link at(int height) {
        return with(chain().at(OptionalInt.of(height)));
    }

    /** A replacement keeps the first spend's height: a peer could reset it with each of its revoked commitments. */
    public Link seeing(VolatileChainState.Seen spend) {
        int since = chain().spend().orElse(spend).height();
        return with(chain().with(Optional.of(new VolatileChainState.Seen(spend.transaction(), since))));
    }

    public Link expiring(Origin origin, int height) {
        Map<Origin, Integer> more = new HashMap<>(chain().expiring());
        more.merge(origin, height, Math::min);
        return with(chain().with(more));
    }

    private static List<Update> append(List<Update> updates, Update update) {
        List<Update> more = new ArrayList<>(updates.size() + 1);
        more.addAll(updates);
        more.add(update);
        return more;
    }
}
