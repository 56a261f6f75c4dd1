package lnhub.node.membership;

import akka.remote.artery.tcp.SSLEngineProvider;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import lnhub.ops.access.Certificates;
import lnhub.protocol.units.Bytes32;
import scala.Option;

/**
 * TLS between processes that were given no certificates: both ends prove that they have a key which follows from the
 * node's seed. Who has the seed has the money anyway. Only that key counts, no name and no date.
 */
final class SeedTls implements SSLEngineProvider {

    private static final String VERSION = "TLSv1.3";
    /** Until the optimising compiler has come to it AES-GCM takes five times as long, and such processes are young. */
    private static final String CIPHER = "TLS_CHACHA20_POLY1305_SHA256";
    /** RFC 5280, 4.1.2.5: no end. */
    private static final Instant NEVER = Instant.parse("9999-12-31T23:59:59Z");

    private final SSLContext context = SSLContext.getInstance(VERSION);

    SeedTls(Bytes32 secret) throws GeneralSecurityException, IOException {
        KeyPair key = Certificates.key(secret);
        // It never leaves memory; the usual type would spend ten thousand hashes on its empty password.
        KeyStore own = KeyStore.getInstance("JKS");
        own.load(null, null);
        own.setKeyEntry("process", key.getPrivate(), new char[0],
                new X509Certificate[] {Certificates.authority(key, List.of("hub"), Instant.EPOCH, NEVER)});
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(own, new char[0]);
        context.init(keys.getKeyManagers(), new TrustManager[] {new Only(key.getPublic())}, null);
    }

    @Override
    public SSLEngine createServerSSLEngine(String host, int port) {
        SSLEngine engine = engine(false);
        engine.setNeedClientAuth(true);
        return engine;
    }

    @Override
    public SSLEngine createClientSSLEngine(String host, int port) {
        return engine(true);
    }

    private SSLEngine engine(boolean client) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(client);
        engine.setEnabledProtocols(new String[] {VERSION});
        engine.setEnabledCipherSuites(new String[] {CIPHER});
        return engine;
    }

    /** The handshake has proved all. */
    @Override
    public Option<Throwable> verifyClientSession(String host, SSLSession session) {
        return Option.empty();
    }

    @Override
    public Option<Throwable> verifyServerSession(String host, SSLSession session) {
        return Option.empty();
    }

    /** TLS has the other end sign with the key of its first certificate (RFC 8446, 4.4.3). */
    private record Only(PublicKey key) implements X509TrustManager {

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            if (!chain[0].getPublicKey().equals(key)) {
                throw new CertificateException("the other end has another seed, or hub.cluster.tls unlike this one");
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
