package lnhub.protocol.channel.kit;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;

/** The two channels of one forward. The hub is Bob in the incoming one, and Alice in the outgoing one. */
public abstract class ForwardFixture {
    public static final long AMOUNT = 100_000_000;

    public final Pair in = Pair.open();
    public final Pair out = new Pair(in.bob.node, new TestNode(2), 1)
            .opened(in.bob.commitments().params().format(), Pair.CAPACITY_SAT, 0);

    /** The payer's HTLC is signed. The outgoing channel hears of it with the next {@link #carry}. */
    public void forwarded(long cltvExpiry) {
        out.hold = true;
        in.bob.node.relay = TestNode.always(out.alice.ref);
        Bytes onion = Onions.build(1, List.of(
                Onions.between(in.bob.node, ShortChannelId.of(1, 2, 3), AMOUNT - 1_000, cltvExpiry - 40),
                Onions.last(out.bob.node, AMOUNT - 1_000, cltvExpiry - 40, 1))).onion();
        in.offer(in.alice, 1, AMOUNT, cltvExpiry, onion);
        in.exchange();
    }

    /** What the hub's two channels have to tell each other arrives. */
    public void carry() {
        while (!in.bob.effects.isEmpty() || !out.alice.effects.isEmpty()) {
            switch ((in.bob.effects.isEmpty() ? out.alice : in.bob).effects.removeFirst()) {
                case Effect.OfferTo to -> out.alice.tell(new Command.OfferHtlc(to.offer()));
                case Effect.AckSettlement ack -> out.alice.tell(
                        new Command.SettleAcked(new Origin.Forwarded(in.bob.ref, ack.htlcId())));
                case Effect.SettleUpstream settle ->
                        tellIncoming(new Command.Settle(0, settle.settlement(), Optional.of(out.alice.ref)));
                case Effect.TellTaken taken -> tellIncoming(new Command.OfferTaken(0, out.alice.ref));
                case Effect.TellRefused refused ->
                        tellIncoming(new Command.OfferRefused(0, out.alice.ref, refused.failure()));
                default -> { }
            }
        }
    }

    public void tellIncoming(Command command) {
        in.bob.tell(command);
    }
}
