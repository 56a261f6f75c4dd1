package lnhub.node.signer.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import lnhub.node.Await;
import lnhub.node.signer.client.SignerClient;
import lnhub.node.signer.store.Database;
import lnhub.node.signer.wire.OperatorCall;
import lnhub.node.signer.wire.OperatorClient;
import lnhub.node.signer.wire.OperatorReply;
import lnhub.node.signer.wire.TlsFiles;
import lnhub.ops.access.ClusterAuthority;
import lnhub.ops.access.SignerCertificates;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerStatus;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.signer.rules.SignerPolicy;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Signers with the real rules, store and TLS on loopback, and a chain that a test controls. */
abstract class SignerFixture {
    static final String NETWORK = "regtest";
    static final NodeKeys KEYS =
            new NodeKeys(NodeSeed.of(Bytes.wrap(new SecureRandom().generateSeed(32))), Optional.empty(), false);
    static final PublicKey NODE = KEYS.nodeKey().publicKey();
    static final ChannelRef CHANNEL = new ChannelRef(Bytes32.fromHex("07".repeat(32)));
    static final SignerPolicy POLICY = SignerPolicy.defaults(Bytes32.ZEROES);

    @TempDir
    Path folder;
    Database database;
    TlsFiles signerFiles;
    TlsFiles hubFiles;
    long maxStateBytes = Long.MAX_VALUE;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    static final class Chain implements SignerChain {
        CompletableFuture<Void> caughtUp = CompletableFuture.completedFuture(null);
        volatile Function<Collection<OutPoint>, Map<OutPoint, TransactionOutput>> outputs = _ -> Map.of();
        volatile Predicate<Bytes> isWallet = _ -> true;
        final AtomicInteger closed = new AtomicInteger();

        @Override
        public CompletableFuture<Void> caughtUp() {
            return caughtUp;
        }

        @Override
        public Map<OutPoint, TransactionOutput> outputs(Collection<OutPoint> outPoints) {
            return outputs.apply(outPoints);
        }

        @Override
        public int feeratePerKw() {
            return 253;
        }

        @Override
        public boolean isWallet(Bytes script) {
            return isWallet.test(script);
        }

        @Override
        public void close() {
            closed.incrementAndGet();
        }
    }

    record Running(SignerCore core, SignerServer server, Chain chain) implements AutoCloseable {
        int port() {
            return server.address().getPort();
        }

        Decisions decisions() {
            return Await.value("the lease", core::active).decisions();
        }

        Running serving() {
            Await.until("the signer to serve", () -> core.whyNotServing().isEmpty());
            return this;
        }

        @Override
        public void close() {
            server.close();
            core.close();
        }
    }

    @BeforeEach
    void prepare() throws Exception {
        database = Database.h2(folder);
        SignerCertificates certificates = SignerCertificates.generate(TlsFiles.SERVER_NAME, Instant.now());
        signerFiles = write("signer", certificates, certificates.signer());
        hubFiles = write("hub", certificates, certificates.hub());
    }

    @AfterEach
    void closeAll() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    TlsFiles write(String name, SignerCertificates all, ClusterAuthority.Issued own) throws IOException {
        return new TlsFiles(Files.writeString(folder.resolve(name + "-ca.crt"), all.authority()),
                Files.writeString(folder.resolve(name + ".crt"), own.certificate()),
                Files.writeString(folder.resolve(name + ".key"), own.key()));
    }

    <T extends AutoCloseable> T closing(T resource) {
        opened.push(resource);
        return resource;
    }

    Running start() throws IOException {
        return start(database, new Chain());
    }

    Running start(Database on, Chain chain) throws IOException {
        SignerCore core = closing(
                SignerCore.start(new CoreSettings(on, KEYS, NETWORK, POLICY, maxStateBytes), _ -> chain));
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        return closing(new Running(core, new SignerServer(core, anyPort, signerFiles), chain));
    }

    SignerClient connect(InetSocketAddress... addresses) {
        return closing(new SignerClient(List.of(addresses), hubFiles, NODE, NETWORK));
    }

    /** Charges the fee budget once for each input. */
    static WalletRequest reserve(int input, long feeSat) {
        return new WalletRequest.Reserve(new OutPoint(Bytes32.ZEROES, input), feeSat, List.of());
    }

    static void assertGranted(CompletableFuture<SignerAnswer> answer) {
        assertThat(Await.get(answer)).isNotInstanceOf(SignerAnswer.Refused.class);
    }

    OperatorReply operate(Running signer, OperatorCall call) throws IOException {
        return OperatorClient.call(signer.server().address(), signerFiles, call);
    }

    static SignerStatus.Usage feeBudget(Running signer) {
        return Await.get(signer.decisions().read((rules, _) -> rules.accounts().feeBudget()));
    }

    /** Keeps the signer from deciding anything else until the result is completed. */
    static CompletableFuture<Void> occupy(Running signer) {
        CompletableFuture<Void> release = new CompletableFuture<>();
        signer.decisions().read((_, _) -> Await.get(release));
        return release;
    }
}
