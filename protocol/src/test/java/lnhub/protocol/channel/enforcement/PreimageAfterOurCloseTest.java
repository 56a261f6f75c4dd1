package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateFulfillHtlc;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * We have closed the channel, and the peer, who has not read that yet, fulfils an HTLC. On chain the preimage may come
 * hours later, or never where the HTLC has no output: by then the one upstream may have expired.
 */
class PreimageAfterOurCloseTest {
    private final Pair pair = Pair.open();

    @BeforeEach
    void close() {
        pair.hold = true;
        pair.pay(pair.alice, 1, 10_000_000);
        pair.exchange();
        pair.alice.tell(new Command.ForceClose("test"));
        pair.alice.effects.clear();
    }

    private Decision fulfill(Bytes32 preimage) {
        return pair.alice.tell(new Command.FromPeer(new UpdateFulfillHtlc(
                pair.alice.commitments().params().channelId(), 0, preimage, TlvStream.EMPTY)));
    }

    @Test
    void goesUpstreamAtOnceAndIsRemembered() {
        OnChain before = (OnChain) pair.alice.state();
        fulfill(Onions.preimage(1));
        assertThat(pair.alice.effects).singleElement().isInstanceOfSatisfying(Effect.SettleUpstream.class, told ->
                assertThat(told.settlement()).isEqualTo(new Settlement.Fulfilled(Onions.preimage(1))));
        pair.alice.crash();
        OnChain after = (OnChain) pair.alice.state();
        assertThat(after.funded().debts().upstream()).hasSize(1);
        assertThat(after.funded().commitments()).isEqualTo(before.funded().commitments());
        assertThat(after.facts()).isEqualTo(before.facts());
    }

    @Test
    void isTakenOnce() {
        fulfill(Onions.preimage(1));
        assertThat(fulfill(Onions.preimage(1)).events()).isEmpty();
    }

    @Test
    void ofAnythingElseIsIgnored() {
        Decision decision = fulfill(Onions.preimage(2));
        assertThat(decision.events()).isEmpty();
        assertThat(decision.effects()).isEmpty();
    }
}
