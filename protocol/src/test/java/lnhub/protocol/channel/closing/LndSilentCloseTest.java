package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.UpdateAddHtlc;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * lnd closes alone without a word: it sends no error, keeps the connection, and drops whatever is said of the channel.
 * At a new connection it sends a channel_reestablish with numbers that fit, and nothing else.
 */
@Tag("ci")
class LndSilentCloseTest {
    private static final int TICK_MS = 10_000;
    private static final int TICKS_A_MINUTE = 6;
    private static final int MINUTES = 720;
    private static final long LATE_MS = 300_000;

    private final Pair pair = Pair.open();
    private final End hub = pair.alice;
    private final End lnd = pair.bob;

    /** Our bitcoind has its commitment in the mempool already. */
    @Test
    void noHtlcIsOfferedOnceTheFundingOutputIsSeenSpent() {
        Bytes close = Signed.localCommitment(lnd.commitments(), lnd.node.signer(lnd.ref));
        hub.tell(new Command.OutputSpentUnconfirmed(pair.funding, close));
        pair.pay(hub, 1, 2_000_000);
        assertThat(hub.sent(UpdateAddHtlc.class)).isEmpty();
        assertThat(hub.effects(Effect.SettleUpstream.class)).as("the payer hears of it at once").hasSize(1);
    }

    /** Its commitment pays too little for any mempool. One payment a minute comes for this channel. */
    @Test
    void paymentsDoNotHangWhileTheCloseIsNotSeen() {
        Map<Bytes32, Long> since = new HashMap<>();
        int late = 0;
        for (int tick = 0; tick < MINUTES * TICKS_A_MINUTE; tick++) {
            hub.node.nowMs += TICK_MS;
            if (tick % TICKS_A_MINUTE == 0) {
                long payment = 1 + tick / TICKS_A_MINUTE;
                pair.pay(hub, payment, 100_000);
                since.put(Onions.hash(payment), hub.node.nowMs);
            }
            goOn();
            for (Effect.SettleUpstream told : hub.effects(Effect.SettleUpstream.class)) {
                Long at = since.remove(((Origin.Local) told.origin()).paymentHash());
                late += at != null && hub.node.nowMs - at > LATE_MS ? 1 : 0;
            }
            hub.effects.clear();
        }
        assertThat(late).as("of " + MINUTES + " payments hung for more than five minutes").isLessThan(10);
    }

    private void goOn() {
        if (hub.signRequested) {
            hub.sign();
        }
        hub.tell(new Command.PayDebts());
        if (hub.wantsDisconnect) {
            hub.wantsDisconnect = false;
            pair.disconnect();
            pair.connect();
            hub.wire.clear();
            pair.deliver(lnd);
            lnd.wire.clear();
        }
        hub.wire.clear();
    }
}
