package lnhub.node.signer.wire;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/** For the operator's commands. */
public final class OperatorClient {
    private static final int TIMEOUT_SECONDS = 30;
    private static final int MAX_REPLY_BYTES = 1 << 30;

    private OperatorClient() {
    }

    /**
     * Asks once: an approval is not repeatable.
     *
     * @param files the signer's own
     * @throws IOException with the reason if the signer cannot be reached, or refuses
     */
    public static OperatorReply call(InetSocketAddress signer, TlsFiles files, OperatorCall call) throws IOException {
        ManagedChannel channel = TlsFiles.connect(signer, files.forClient(), MAX_REPLY_BYTES);
        try {
            return Wire.OPERATOR_REPLY.decode(ClientCalls.blockingUnaryCall(channel, Wire.OPERATE,
                    CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS),
                    new Frame(0, Wire.OPERATOR_CALL.encode(call))).body());
        } catch (StatusRuntimeException e) {
            throw new IOException("the signer at " + signer.getHostString() + ":" + signer.getPort() + ": "
                    + Wire.reason(e.getStatus()), e);
        } finally {
            channel.shutdownNow();
        }
    }
}
