package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.kit.ForwardFixture;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two offers have waited for an absent peer while thousands of HTLCs passed, so neither holds the floor any more. When
 * it is back the first is proposed and the second refused. Then a failover loses the record that signs the first.
 */
@Tag("ci")
class FloorAboveAProposalTest extends ForwardFixture {
    private static final long EXPIRY = TestNode.HEIGHT + 200;
    private static final int AT_ONCE = 25;

    @Test
    void whatThePeerHoldsIsNotRefusedForTheFloorOfALaterOffer() {
        // That leaves room for one of the two.
        for (long payment = 3; payment < 11; payment++) {
            out.pay(out.alice, payment, AMOUNT + 4_000_000);
            out.exchange();
        }
        out.disconnect();
        out.alice.crash();
        forwarded(EXPIRY);
        forwardASecond();
        thousandsPass();

        out.reconnect();
        offerAgain();
        assertThat(refused()).containsExactly(new Origin.Forwarded(in.bob.ref, 1));
        out.alice.sign();
        out.deliver(out.alice);
        out.deliver(out.alice);
        assertThat(out.bob.commitments().received().htlcs()).as("what the peer can claim").hasSize(1);

        out.alice.journal.forgetLast();
        out.alice.crash();
        offerAgain();
        assertThat(refused()).doesNotContain(new Origin.Forwarded(in.bob.ref, 0));
    }

    private void forwardASecond() {
        in.offer(in.alice, 2, AMOUNT, EXPIRY, Onions.build(2, List.of(
                Onions.between(in.bob.node, ShortChannelId.of(1, 2, 3), AMOUNT - 1_000, EXPIRY - 40),
                Onions.last(out.bob.node, AMOUNT - 1_000, EXPIRY - 40, 2))).onion());
        in.exchange();
    }

    /** Dust with onions that cannot be read costs least. */
    private void thousandsPass() {
        in.checksTransactions = false;
        Bytes unreadable = Bytes.wrap(new byte[1366]);
        for (int passed = 0; passed <= Holding.MOST_BEHIND; passed += AT_ONCE) {
            for (int i = 0; i < AT_ONCE; i++) {
                in.offer(in.alice, 100 + i, 1_000, EXPIRY, unreadable);
            }
            in.exchange();
            in.alice.effects.clear();
            in.bob.effects.clear();
        }
        assertThat(in.bob.commitments().nextReceivedId()).isGreaterThan(Holding.MOST_BEHIND + 1);
    }

    private void offerAgain() {
        in.bob.effects.clear();
        out.alice.effects.clear();
        in.bob.tell(new Command.PayDebts());
        in.bob.effects(Effect.OfferTo.class).forEach(to -> out.alice.tell(new Command.OfferHtlc(to.offer())));
    }

    private List<Origin> refused() {
        return out.alice.effects(Effect.TellRefused.class).stream().map(Effect.TellRefused::origin).toList();
    }
}
