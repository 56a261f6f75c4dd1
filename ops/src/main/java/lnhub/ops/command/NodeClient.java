package lnhub.ops.command;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import lnhub.ops.access.AccessCheck;
import lnhub.ops.access.CallPermissions;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.chainrpc.ChainKitGrpc;
import lnhub.ops.hubrpc.BooksGrpc;
import lnhub.ops.hubrpc.FeesGrpc;
import lnhub.ops.hubrpc.HubGrpc;
import lnhub.ops.hubrpc.OffersGrpc;
import lnhub.ops.hubrpc.SplicesGrpc;
import lnhub.ops.invoicesrpc.InvoicesGrpc;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.StateGrpc;
import lnhub.ops.peersrpc.PeersGrpc;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.signrpc.SignerGrpc;
import lnhub.ops.verrpc.VersionerGrpc;
import lnhub.ops.walletrpc.WalletKitGrpc;
import lnhub.ops.wtclientrpc.WatchtowerClientGrpc;

/** A connection to a node's API. It connects when it is first used. */
public final class NodeClient implements AutoCloseable {
    /** A graph of 50,000 channels takes about 30 MB. */
    private static final int MAX_ANSWER_BYTES = 256 << 20;
    /** A machine that dies closes nothing: a silent node is asked whether it is there, and has 20 seconds to say so. */
    private static final int SILENT_SECONDS = 10;

    /** Five minutes' worth: for a node on a busy machine, or for the others of a cluster to take over. */
    private static final int ATTEMPTS = 66;
    /** With these a node that is slow, or gone, fails a call. INTERNAL is how it reports its own timeouts. */
    public static final List<Status.Code> TRANSIENT = List.of(Status.Code.UNAVAILABLE, Status.Code.CANCELLED,
            Status.Code.DEADLINE_EXCEEDED, Status.Code.INTERNAL);
    private static final Map<String, ?> ASK_AGAIN = Map.of("maxAttempts", (double) ATTEMPTS, "initialBackoff", "0.1s",
            "maxBackoff", "5s", "backoffMultiplier", 2.0,
            "retryableStatusCodes", TRANSIENT.stream().map(Status.Code::name).toList());
    /** To ask again does no harm: who closes a channel that closes already is told how that goes on. */
    private static final Map<String, List<String>> REPEATABLE = Map.of(
            LightningGrpc.SERVICE_NAME, List.of("GetInfo", "ListChannels", "ListPeers", "PendingChannels",
                    "WalletBalance", "DescribeGraph", "ForwardingHistory", "CloseChannel", "NewAddress", "AddInvoice"),
            HubGrpc.SERVICE_NAME, List.of("Stats", "ChannelBalancesMsat"),
            BooksGrpc.SERVICE_NAME, List.of("CheckBooks"));

    private final ManagedChannel channel;
    private volatile boolean onlyRead = true;

    public NodeClient(InetSocketAddress address, ClientAccess access) {
        this(builder(address, access));
    }

    /**
     * One that may do everything.
     *
     * @param folder the data folder of the node, or of any of its processes
     */
    public static NodeClient of(InetSocketAddress address, Path folder) {
        try {
            return new NodeClient(address, ClientAccess.of(folder));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Without a certificate and a macaroon, to a node of this machine that allows it. */
    static NodeClient plaintext(InetSocketAddress address) {
        return new NodeClient(NettyChannelBuilder.forAddress(address.getHostString(), address.getPort())
                .usePlaintext().maxInboundMessageSize(MAX_ANSWER_BYTES));
    }

    private NodeClient(NettyChannelBuilder builder) {
        channel = builder.keepAliveTime(SILENT_SECONDS, TimeUnit.SECONDS).intercept(new ClientInterceptor() {
            @Override
            public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options,
                    Channel next) {
                if (!CallPermissions.onlyReads(method.getFullMethodName())) {
                    onlyRead = false;
                }
                return next.newCall(method, options);
            }
        }).build();
    }

    /** Whether no call so far can have changed anything. */
    boolean hasOnlyRead() {
        return onlyRead;
    }

    /** Repeats the calls that may be repeated after a {@link #TRANSIENT} failure. */
    public static NodeClient retrying(InetSocketAddress address, ClientAccess access) {
        List<Map<String, ?>> names = new ArrayList<>();
        REPEATABLE.forEach((service, methods) ->
                methods.forEach(method -> names.add(Map.of("service", service, "method", method))));
        return new NodeClient(builder(address, access).maxRetryAttempts(ATTEMPTS).defaultServiceConfig(
                Map.of("methodConfig", List.of(Map.of("name", names, "retryPolicy", ASK_AGAIN)))));
    }

    private static NettyChannelBuilder builder(InetSocketAddress address, ClientAccess access) {
        Metadata shown = new Metadata();
        access.macaroon().ifPresent(macaroon -> shown.put(AccessCheck.MACAROON, macaroon));
        try {
            return NettyChannelBuilder.forAddress(address.getHostString(), address.getPort())
                    .sslContext(GrpcSslContexts.forClient().trustManager(access.certificate().toFile()).build())
                    .intercept(MetadataUtils.newAttachHeadersInterceptor(shown))
                    .maxInboundMessageSize(MAX_ANSWER_BYTES);
        } catch (SSLException | IllegalArgumentException e) {
            throw new IllegalArgumentException(access.certificate() + " holds no certificate: " + e.getMessage(), e);
        }
    }

    public LightningGrpc.LightningBlockingStub lightning() {
        return LightningGrpc.newBlockingStub(channel);
    }

    public LightningGrpc.LightningStub lightningAsync() {
        return LightningGrpc.newStub(channel);
    }

    public RouterGrpc.RouterBlockingStub router() {
        return RouterGrpc.newBlockingStub(channel);
    }

    public RouterGrpc.RouterStub routerAsync() {
        return RouterGrpc.newStub(channel);
    }

    public StateGrpc.StateBlockingStub state() {
        return StateGrpc.newBlockingStub(channel);
    }

    InvoicesGrpc.InvoicesBlockingStub invoices() {
        return InvoicesGrpc.newBlockingStub(channel);
    }

    VersionerGrpc.VersionerBlockingStub versioner() {
        return VersionerGrpc.newBlockingStub(channel);
    }

    public WatchtowerClientGrpc.WatchtowerClientBlockingStub watchtowers() {
        return WatchtowerClientGrpc.newBlockingStub(channel);
    }

    PeersGrpc.PeersBlockingStub peers() {
        return PeersGrpc.newBlockingStub(channel);
    }

    public WalletKitGrpc.WalletKitBlockingStub walletKit() {
        return WalletKitGrpc.newBlockingStub(channel);
    }

    public ChainKitGrpc.ChainKitBlockingStub chainKit() {
        return ChainKitGrpc.newBlockingStub(channel);
    }

    public SignerGrpc.SignerBlockingStub signer() {
        return SignerGrpc.newBlockingStub(channel);
    }

    public BooksGrpc.BooksBlockingStub books() {
        return BooksGrpc.newBlockingStub(channel);
    }

    public SplicesGrpc.SplicesBlockingStub splices() {
        return SplicesGrpc.newBlockingStub(channel);
    }

    public OffersGrpc.OffersBlockingStub offers() {
        return OffersGrpc.newBlockingStub(channel);
    }

    public FeesGrpc.FeesBlockingStub fees() {
        return FeesGrpc.newBlockingStub(channel);
    }

    public HubGrpc.HubBlockingStub hub() {
        return HubGrpc.newBlockingStub(channel);
    }

    @Override
    public void close() {
        channel.shutdownNow();
        try {
            channel.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
