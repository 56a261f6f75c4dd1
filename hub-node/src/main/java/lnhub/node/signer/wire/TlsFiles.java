package lnhub.node.signer.wire;

import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;

/**
 * One side's PEM files for mutual TLS.
 *
 * @param ca the certificate that has signed both sides' certificates
 * @param key in PKCS #8
 */
public record TlsFiles(Path ca, Path certificate, Path key) {
    /** The DNS name in the signer's certificate, wherever it runs. No hub's certificate may have it. */
    public static final String SERVER_NAME = "signer";

    /** @throws IllegalArgumentException if a file cannot be used */
    public SslContext forServer() {
        return build(() -> GrpcSslContexts.forServer(certificate.toFile(), key.toFile())
                .clientAuth(ClientAuth.REQUIRE));
    }

    /** @throws IllegalArgumentException if a file cannot be used */
    public SslContext forClient() {
        return build(() -> GrpcSslContexts.forClient().keyManager(certificate.toFile(), key.toFile()));
    }

    /** Its listeners run on Netty's threads, and must not block. */
    public static ManagedChannel connect(InetSocketAddress signer, SslContext client, int maxReplyBytes) {
        return NettyChannelBuilder.forAddress(signer.getHostString(), signer.getPort()).sslContext(client)
                .overrideAuthority(SERVER_NAME).maxInboundMessageSize(maxReplyBytes).disableRetry()
                .flowControlWindow(Wire.FLOW_CONTROL_BYTES).proxyDetector(_ -> null).directExecutor().build();
    }

    private SslContext build(Supplier<SslContextBuilder> identity) {
        try {
            return identity.get().trustManager(ca.toFile()).protocols("TLSv1.3").build();
        } catch (SSLException | IllegalArgumentException e) {
            throw new IllegalArgumentException("cannot set up TLS for the signer with " + ca + ", " + certificate
                    + " and " + key + ": " + e.getMessage(), e);
        }
    }
}
