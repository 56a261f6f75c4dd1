package lnhub.node.signer.core;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import lnhub.node.signer.wire.Frame;
import lnhub.node.signer.wire.OperatorCall;
import lnhub.node.signer.wire.OperatorReply;
import lnhub.node.signer.wire.TlsFiles;
import lnhub.node.signer.wire.Wire;
import lnhub.protocol.signer.rules.Rules;
import lnhub.protocol.signer.rules.SignedChannel;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a {@link SignerCore} over gRPC with mutual TLS. Any certificate of the CA may open a hub's stream. The
 * operator is whoever has the signer's own key, which never leaves the signer's folder.
 */
public final class SignerServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SignerServer.class);
    private static final int MAX_STREAMS = 64;
    private static final int MAX_CALLS_PER_CONNECTION = 4;
    /** A hub whose machine has died closes nothing, and would keep its stream. */
    private static final int KEEPALIVE_SECONDS = 20;

    private final SignerCore core;
    private final Semaphore streams = new Semaphore(MAX_STREAMS);
    private final Server server;

    /**
     * @param address port 0 takes any free one
     * @throws IOException if it cannot listen there
     */
    public SignerServer(SignerCore core, InetSocketAddress address, TlsFiles tls) throws IOException {
        this.core = core;
        this.server = NettyServerBuilder.forAddress(address).sslContext(tls.forServer()).directExecutor()
                .maxInboundMessageSize(Wire.MAX_MESSAGE_BYTES).maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION)
                .keepAliveTime(KEEPALIVE_SECONDS, TimeUnit.SECONDS).flowControlWindow(Wire.FLOW_CONTROL_BYTES)
                .addService(ServerServiceDefinition.builder(Wire.SERVICE).addMethod(Wire.CALLS, this::openStream)
                        .addMethod(Wire.OPERATE, this::openOperatorCall).build())
                .build().start();
    }

    public InetSocketAddress address() {
        return (InetSocketAddress) server.getListenSockets().getFirst();
    }

    private ServerCall.Listener<Frame> openStream(ServerCall<Frame, Frame> call, Metadata headers) {
        if (!core.hello().equals(headers.get(Wire.HELLO))) {
            return refuse(call, Status.FAILED_PRECONDITION, "it signs for " + core.hello());
        }
        Optional<ActiveSigner> serving = core.active().filter(signer -> signer.recentStatus().isPresent());
        if (serving.isEmpty()) {
            // The reason may name the database, which is none of the hub's business.
            return refuse(call, Status.UNAVAILABLE, "it does not serve now; \"hub signer status\" says why");
        }
        if (!streams.tryAcquire()) {
            return refuse(call, Status.RESOURCE_EXHAUSTED, "it serves " + MAX_STREAMS + " hub processes already");
        }
        return new HubStream(call, serving.get(), streams::release);
    }

    private ServerCall.Listener<Frame> openOperatorCall(ServerCall<Frame, Frame> call, Metadata headers) {
        if (!isOperator(call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION))) {
            return refuse(call, Status.PERMISSION_DENIED, "only the signer's own certificate may do this");
        }
        call.request(1);
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(Frame frame) {
                CompletableFuture.completedFuture(frame.body()).thenApply(Wire.OPERATOR_CALL::decode)
                        .thenCompose(SignerServer.this::operate).thenAccept(reply -> {
                            call.sendHeaders(new Metadata());
                            call.sendMessage(new Frame(frame.id(), Wire.OPERATOR_REPLY.encode(reply)));
                            call.close(Status.OK, new Metadata());
                        }).exceptionally(failure -> {
                            refuse(call, Status.FAILED_PRECONDITION, failure.getCause().getMessage());
                            return null;
                        });
            }
        };
    }

    private static boolean isOperator(SSLSession session) {
        try {
            return session != null && session.getPeerCertificates()[0].getPublicKey()
                    .equals(session.getLocalCertificates()[0].getPublicKey());
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    private CompletableFuture<OperatorReply> operate(OperatorCall call) {
        Optional<ActiveSigner> active = core.active();
        if (active.isEmpty() && call instanceof OperatorCall.GetStatus) {
            return CompletableFuture.completedFuture(
                    new OperatorReply(core.whyNotServing(), Optional.empty(), List.of(), Optional.empty()));
        }
        ActiveSigner signer = active.orElseThrow(() -> new IllegalStateException(
                "this signer is not the active one: " + core.whyNotServing().orElse("it is starting")));
        Decisions decisions = signer.decisions();
        return switch (call) {
            case OperatorCall.GetStatus _ -> reply(signer, List.of(), Optional.empty());
            case OperatorCall.ListChannels _ -> decisions.read((_, state) -> state.channels())
                    .thenCompose(channels -> reply(signer, channels, Optional.empty()));
            case OperatorCall.Approve(boolean fees, long sat) -> decisions.decide(rules -> rules.approve(fees, sat))
                    .thenCompose(_ -> done(signer, "approved " + sat + (fees ? " sat of fees" : " sat"), null));
            case OperatorCall.Resume _ -> decisions.decide(Rules::resume)
                    .thenCompose(_ -> done(signer, "resumed the signer", null));
            case OperatorCall.SignCommitment(ChannelRef channel) -> signer.signLatestCommitment(channel)
                    .thenCompose(signed -> done(signer, "force closed channel " + channel, signed));
        };
    }

    /** @param transaction null if the call has made none */
    private CompletableFuture<OperatorReply> done(ActiveSigner signer, String what, Bytes transaction) {
        LOG.info("the operator has {}", what);
        return reply(signer, List.of(), Optional.ofNullable(transaction));
    }

    private CompletableFuture<OperatorReply> reply(ActiveSigner signer, List<SignedChannel> channels,
            Optional<Bytes> transaction) {
        return signer.status().thenApply(status ->
                new OperatorReply(core.whyNotServing(), Optional.of(status), channels, transaction));
    }

    private static ServerCall.Listener<Frame> refuse(ServerCall<Frame, Frame> call, Status status, String reason) {
        call.close(status.withDescription(reason), new Metadata());
        return new ServerCall.Listener<>() { };
    }

    @Override
    public void close() {
        try {
            server.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
