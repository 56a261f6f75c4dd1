package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import lnhub.actors.api.NodeApi.PaymentTarget;
import lnhub.ops.routerrpc.SendPaymentRequest;
import org.junit.jupiter.api.Test;

/** Clients of lnd name no final_cltv_delta for a keysend, nor does our own. */
class KeysendDeadlineTest {
    /** Of all payees LDK asks for most. The route finder adds three to what is asked for. */
    private static final int TAKEN_WITH = 41;
    private static final int BLOCKS_BEHIND = 3;

    @Test
    void bringsEnoughBlocks() {
        SendPaymentRequest request = SendPaymentRequest.newBuilder().setAmt(1_000)
                .setDest(ByteString.fromHex("0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798"))
                .setPaymentHash(ByteString.copyFrom(new byte[32])).build();
        PaymentTarget.ToNode target = (PaymentTarget.ToNode) PaymentMessages.toSend(request).target();
        assertThat(target.finalCltvExpiryDelta() + BLOCKS_BEHIND).isGreaterThanOrEqualTo(TAKEN_WITH);
    }
}
