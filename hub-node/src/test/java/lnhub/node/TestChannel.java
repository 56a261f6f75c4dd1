package lnhub.node;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import lnhub.actors.node.InMemoryChannel;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Message;

/**
 * A test peer's side of a channel: the pure channel, kept in memory, right in all it says unless a test changes a
 * message on its way out. Its methods are called by several threads.
 */
final class TestChannel {
    static final Command.PeerFeatures FEATURES = new Command.PeerFeatures(true, true, true, true);

    private final Context context;
    private final Consumer<Message> send;
    private final LocalChannelSigner signer;
    private final InMemoryChannel channel;
    private final Map<Origin, Settlement> outcomes = new HashMap<>();
    private final List<Bytes> published = new ArrayList<>();
    private UnaryOperator<Message> tamper = UnaryOperator.identity();
    private final Map<Bytes32, Long> held = new HashMap<>();
    private boolean holding;
    private ChannelState state = ChannelState.NEW;
    private Link link = Link.DOWN;
    private String violation = "";
    private long payments;

    TestChannel(Context context, LocalChannelSigner signer, NodeSigner nodeSigner, Consumer<Message> send) {
        this.context = context;
        this.signer = signer;
        this.send = send;
        this.channel = new InMemoryChannel(ChannelState.NEW, context, signer, nodeSigner, ChannelState::apply,
                this::run);
    }

    synchronized void run(Command command) {
        channel.tell(command);
        state = channel.state();
        link = channel.link();
        notifyAll();
    }

    private void run(Effect effect) {
        switch (effect) {
            case Effect.SendBinding binding -> send.accept(tamper.apply(binding.message()));
            case Effect.Send message -> send.accept(tamper.apply(message.message()));
            case Effect.RequestSign sign -> channel.tell(new Command.Sign());
            case Effect.SettleUpstream settle -> {
                outcomes.put(settle.origin(), settle.settlement());
                channel.tell(new Command.SettleAcked(settle.origin()));
            }
            case Effect.TellRefused refused -> outcomes.put(refused.origin(),
                    new Settlement.Rejected(refused.failure()));
            case Effect.Deliver deliver when holding -> held.put(deliver.paymentHash(), deliver.htlcId());
            case Effect.Deliver deliver -> channel.tell(new Command.Settle(deliver.htlcId(),
                    new Settlement.Rejected(new FailureMessage.IncorrectOrUnknownPaymentDetails(
                            deliver.amountMsat(), context.blockHeight()).encode()), Optional.empty()));
            case Effect.Disconnect disconnect -> violation = disconnect.reason();
            case Effect.PublishTx publish -> published.add(publish.transaction());
            default -> { }
        }
    }

    /** Every message leaves changed so, until told otherwise. */
    synchronized void tamper(UnaryOperator<Message> tamper) {
        this.tamper = tamper;
    }

    /** Offers an HTLC by the rules, whatever its onion is. @return its name, for {@link #outcome} */
    synchronized Origin offer(long amountMsat, Bytes32 paymentHash, long cltvExpiry, Bytes onion) {
        Origin origin = new Origin.Local(paymentHash, payments++);
        run(new Command.OfferHtlc(new Offer(origin, 0, amountMsat, paymentHash, cltvExpiry, onion)));
        return origin;
    }

    /** From now on HTLCs that come here are held, until {@link #settle}. */
    synchronized void hold() {
        holding = true;
    }

    synchronized boolean holds(Bytes32 paymentHash) {
        return held.containsKey(paymentHash);
    }

    /** The outcome of an HTLC that is held. */
    synchronized void settle(Bytes32 paymentHash, Settlement settlement) {
        run(new Command.Settle(held.remove(paymentHash), settlement, Optional.empty()));
    }

    /** The transaction that would close the channel now, which a cheat keeps for later. */
    synchronized Bytes signedCommitment() {
        return Signed.localCommitment(live().funded().commitments(), signer);
    }

    /** What became of an HTLC, once it is irrevocable. */
    Settlement outcome(Origin origin) {
        return Await.value("the outcome of an HTLC", () -> {
            synchronized (this) {
                return Optional.ofNullable(outcomes.get(origin));
            }
        });
    }

    synchronized Live live() {
        return (Live) state;
    }

    synchronized Optional<Bytes32> channelId() {
        return state instanceof Live live ? Optional.of(live.funded().params().channelId()) : Optional.empty();
    }

    synchronized boolean isUsable() {
        return state instanceof Normal && link.isUp();
    }

    synchronized boolean isAtRest() {
        return isUsable() && live().funded().commitments().offered().isEmpty()
                && live().funded().commitments().received().isEmpty()
                && !live().funded().commitments().remote().awaitingRevocation();
    }

    /** What the other side did wrong in this side's eyes; empty if nothing. */
    synchronized String violation() {
        return violation;
    }

    @Override
    public synchronized String toString() {
        return link.phase() + " " + violation + " " + state;
    }
}
