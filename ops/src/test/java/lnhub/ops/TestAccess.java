package lnhub.ops;

import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import lnhub.ops.access.AccessCheck;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.access.KeyIds;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.access.ServerNames;
import lnhub.ops.api.ApiServer;
import lnhub.ops.api.ProcessControl;
import lnhub.ops.api.Rpcs;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes32;

/** Guards the API of a node in tests as that of a real one is guarded, but without a database. */
public final class TestAccess {
    public static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    /** With right settings, and a log of two subsystems that takes the level debug alone. */
    public static final ProcessControl PROCESS = new ProcessControl(List.of(), List::of, new ProcessControl.Log() {
        @Override
        public List<String> subsystems() {
            return List.of("api", "peer");
        }

        @Override
        public String set(String levels) {
            if (!levels.equals("debug")) {
                throw new IllegalArgumentException("the level must be debug");
            }
            return "api=debug, peer=debug";
        }
    }, new FakeUpgrades());

    /** Little, so that one who does not read is soon somebody who cannot be told more. */
    private static final int MOST_UNREAD_BYTES = 1 << 16;

    private TestAccess() {
    }

    /** What follows from a seed: the same for the same text. */
    public static Function<String, Bytes32> secrets(String seed) {
        return purpose -> Hashes.sha256((seed + purpose).getBytes(StandardCharsets.UTF_8));
    }

    public static ServerAccess open(Path folder, String seed, KeyIds ids) throws IOException {
        return ServerAccess.open(folder, "regtest", ServerNames.of(List.of(), false), secrets(seed), ids);
    }

    /** A server that has only these RPCs. */
    public static ApiServer serve(Rpcs rpcs, Path folder) throws IOException {
        return ApiServer.start(ANY_PORT, ANY_PORT, rpcs.services(), open(folder, "seed", new Ids()));
    }

    /** For clients of REST that trust this node and no other. */
    public static SSLContext tls(Path folder) throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null);
        try (InputStream file = Files.newInputStream(folder.resolve("tls.cert"))) {
            trusted.setCertificateEntry("hub", CertificateFactory.getInstance("X.509").generateCertificate(file));
        }
        TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, managers.getTrustManagers(), null);
        return tls;
    }

    /** A client of gRPC that the caller must close. */
    public static ManagedChannel channel(InetSocketAddress address, ClientAccess access) throws IOException {
        Metadata shown = new Metadata();
        access.macaroon().ifPresent(macaroon -> shown.put(AccessCheck.MACAROON, macaroon));
        return NettyChannelBuilder.forAddress(address).flowControlWindow(MOST_UNREAD_BYTES)
                .sslContext(GrpcSslContexts.forClient().trustManager(access.certificate().toFile()).build())
                .intercept(MetadataUtils.newAttachHeadersInterceptor(shown)).build();
    }

    /** In memory. */
    public static final class Ids implements KeyIds {
        private final Map<Long, Integer> deletions = new HashMap<>();
        private final Map<Long, Boolean> used = new HashMap<>();

        @Override
        public synchronized Map<Long, Integer> inUse() {
            return deletions.entrySet().stream().filter(each -> used.get(each.getKey()))
                    .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
        }

        @Override
        public synchronized void use(long id) {
            deletions.putIfAbsent(id, 0);
            used.put(id, true);
        }

        @Override
        public synchronized boolean delete(long id) {
            if (!used.getOrDefault(id, false)) {
                return false;
            }
            used.put(id, false);
            deletions.merge(id, 1, Integer::sum);
            return true;
        }

        @Override
        public synchronized void raise(long id, int generation) {
            deletions.merge(id, generation, Math::max);
            used.put(id, true);
        }

        @Override
        public boolean areShared() {
            return false;
        }
    }
}
