package lnhub.protocol.channel.kit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Debts;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.FundeeTerms;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.driver.Signing;
import lnhub.protocol.channel.forwarding.CrossedUpdates;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.SweepPlanner;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.MessageCodec;
import lnhub.protocol.wire.OpenChannel;
import lnhub.protocol.wire.SpliceInit;
import lnhub.protocol.wire.TxInitRbf;
import lnhub.protocol.wire.Warning;

/** One end of a channel under test: an entity, what it has put on the wire, and what else it wanted done. */
public final class End {
    public final TestNode node;
    public final ChannelRef ref;
    public final Journal journal;
    private final TestNode peer;
    private final List<Update> unchecked = new ArrayList<>();
    public Entity entity;
    /** Encoded, in order. */
    public final Deque<byte[]> wire = new ArrayDeque<>();
    /** Every effect so far but messages, in order. */
    public final List<Effect> effects = new ArrayList<>();
    /** Every message so far, in order. */
    public final List<Message> sent = new ArrayList<>();
    /** What its operator asks of a channel that the peer opens. */
    public FundeeTerms terms = FundeeTerms.AS_ALWAYS;
    /** As Eclair does. A hub refuses them, so its own splices of such channels need another peer to be tested. */
    public boolean acceptsZeroFeeSplices;
    private boolean signerIsLost;
    public boolean signRequested;
    public boolean wantsDisconnect;
    /** Up to which of our commitments bitcoin's interpreter has looked. */
    long checkedNumber;

    public End(TestNode node, Journal journal, TestNode peer) {
        this.node = node;
        this.peer = peer;
        this.ref = journal.ref;
        this.journal = journal;
        this.entity = new Entity(journal);
    }

    public ChannelState state() {
        return entity.state;
    }

    public Commitments commitments() {
        return ((Live) entity.state).funded().commitments();
    }

    public Debts debts() {
        return ((Live) entity.state).funded().debts();
    }

    /** Decides, persists, runs the effects. */
    public Decision tell(Command command) {
        return carryOut(entity.decide(command));
    }

    private Decision carryOut(Decision decision) {
        if (!entity.commit(decision)) {
            throw new IllegalStateException("fenced");
        }
        if (signerIsLost && !Signing.requests(decision.effects()).isEmpty()) {
            signerIsLost = false;
            journal.signer().answer(Signing.requests(decision.effects()));
            return decision;
        }
        Decision signed = entity.sign(decision);
        signed.effects().forEach(this::run);
        return signed;
    }

    private void run(Effect effect) {
        switch (effect) {
            case Effect.SendBinding binding -> send(binding.message());
            case Effect.Send send -> send(send.message());
            case Effect.RequestSign sign -> signRequested = true;
            case Effect.Disconnect disconnect -> {
                wantsDisconnect = true;
                effects.add(effect);
            }
            default -> effects.add(effect);
        }
    }

    private void send(Message message) {
        sent.add(message);
        wire.add(MessageCodec.encode(message));
    }

    /** A message of the peer's arrives. */
    public void receive(Message message) {
        switch (message) {
            case OpenChannel open -> tell(new Command.Accept(ref, peer.id, open, node.closeScript(ref), terms));
            case SpliceInit init when acceptsZeroFeeSplices -> receiveAsAnchorChannel(init);
            case TxInitRbf init when acceptsZeroFeeSplices -> receiveAsAnchorChannel(init);
            case ChannelMessage channel -> tell(new Command.FromPeer(channel));
            case ErrorMessage error -> tell(new Command.PeerError(new String(error.data().toArray())));
            case Warning warning -> tell(new Command.PeerWarning(new String(warning.data().toArray())));
            default -> { }
        }
    }

    /** @return whether the signer was asked. Its answer never comes: no effect has run, and the end must crash */
    public boolean receiveAndLoseTheAnswer(Message message) {
        signerIsLost = true;
        receive(message);
        boolean asked = !signerIsLost;
        signerIsLost = false;
        return asked;
    }

    private void receiveAsAnchorChannel(ChannelMessage proposal) {
        ChannelState real = entity.state;
        if (real instanceof Normal(Funded funded) && funded.params().format() == CommitmentFormat.ZERO_FEE) {
            entity.state = new Normal(funded.with(Records.with(funded.commitments(), "params",
                    Records.with(funded.params(), "format", CommitmentFormat.ANCHORS))));
        }
        Decision decision = entity.decide(new Command.FromPeer(proposal));
        entity.state = real;
        carryOut(decision);
    }

    public static Message decode(byte[] bytes) {
        try {
            return MessageCodec.decode(bytes);
        } catch (MalformedMessage malformed) {
            throw new AssertionError("we sent what cannot be read", malformed);
        }
    }

    /** Proposes what its owner likes, without asking whether the peer will have it. */
    public void propose(Update update) {
        entity.link = entity.link.proposing(update);
        send(update.toMessage(commitments().params().channelId()));
        signRequested = true;
        unchecked.add(update);
    }

    /** What was {@link #propose}d is signed also where a hub would take it back: else no peer is put to the test. */
    public void sign() {
        signRequested = false;
        Link link = entity.link;
        if (link.proposed().stream().anyMatch(unchecked::contains) && !commitments().remote().awaitingRevocation()
                && CrossedUpdates.areHtlcsTooMuch(commitments(), link.proposed())) {
            send(Signed.commitment(commitments().proposing(link.proposed(), List.of()), node.signer(ref),
                    View.REMOTE_NEXT));
            entity.commit(Decision.recorded(link.signed(), new Event.CommitmentSent(link.proposed(), Map.of())));
        } else {
            tell(new Command.Sign());
        }
    }

    /** The process dies: only the journal is left. */
    public void crash() {
        entity = new Entity(journal);
        signRequested = false;
        wantsDisconnect = false;
        wire.clear();
    }

    public <E extends Effect> List<E> effects(Class<E> type) {
        return effects.stream().filter(type::isInstance).map(type::cast).toList();
    }

    public <E extends Effect> Optional<E> last(Class<E> type) {
        return effects(type).stream().reduce((first, second) -> second);
    }

    public <M extends Message> List<M> sent(Class<M> type) {
        return sent.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Plans what it has last asked for of the claims that pay for themselves, as its actor does, with no mempool. */
    public void sweep() {
        tell(new Command.PayDebts());
        ChannelSweeps asked = effects.stream().filter(Effect.RequestSweeps.class::isInstance)
                .map(effect -> ((Effect.RequestSweeps) effect).sweeps()).filter(list -> !list.needsUtxos()).toList()
                .getLast();
        tell(new Command.SweepsOrdered(SweepPlanner.plan(asked.estimates(), List.of(asked), List.of(), List.of())));
    }
}
