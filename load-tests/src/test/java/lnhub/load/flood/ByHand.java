package lnhub.load.flood;

import java.util.List;
import java.util.Optional;
import lnhub.load.peer.AbsentHub;
import lnhub.load.peer.SyntheticChannel;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Stage;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.FailureOnion;
import lnhub.protocol.units.Bytes;

/** One payment of a flood, from the first of two peers to the second; the test does with it what a hub might. */
public final class ByHand {
    public static final FloodSettings SETTINGS = FloodSettings.read(Optional.empty(),
            List.of("senders=1", "receivers=1", "both-ways=false", "rate=1", "in-turn=true"));

    private final Flood flood;
    private final SyntheticChannel from;
    private final Conservation conservation;
    private final Payment payment;

    public ByHand(Flood flood, AbsentHub hub) {
        this.flood = flood;
        this.from = hub.channels().getFirst();
        this.conservation = new Conservation(hub.peers());
        Planner planner = new Planner(SETTINGS, AbsentHub.ID, hub.peers());
        flood.begin(planner, conservation);
        flood.measurements().begin(System.nanoTime());
        this.payment = planner.next(System.nanoTime(), true).orElseThrow();
    }

    public Conservation conservation() {
        return conservation;
    }

    public void send() {
        flood.sendAtItsTime(payment);
    }

    public void forward() {
        Bytes onion = payment.onion().onion();
        flood.arrived(payment.named(), new Htlc.Received(0, payment.amountMsat(), payment.hash(),
                payment.finalExpiry(), onion, Stage.IRREVOCABLE, Optional.empty(), Optional.empty(), Optional.empty(),
                0, Optional.empty()));
    }

    public void fulfill() {
        flood.ended(from, payment.hash(), new Settlement.Fulfilled(payment.preimage()));
    }

    void refuse() {
        flood.ended(from, payment.hash(), new Settlement.Failed(FailureOnion.create(
                payment.onion().sharedSecrets().getFirst(), new FailureMessage.TemporaryChannelFailure(Bytes.EMPTY))));
    }
}
