package lnhub.node.membership;

import akka.remote.artery.tcp.SSLEngineProvider;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import scala.Option;

/** TLS that has no key and trusts nobody, so that no handshake succeeds: for the port of a process that is alone. */
final class ShutPort implements SSLEngineProvider {
    private final SSLContext context;

    ShutPort() throws GeneralSecurityException {
        context = SSLContext.getInstance("TLSv1.3");
        context.init(new KeyManager[0], new TrustManager[0], null);
    }

    @Override
    public SSLEngine createServerSSLEngine(String host, int port) {
        return engine(false);
    }

    @Override
    public SSLEngine createClientSSLEngine(String host, int port) {
        return engine(true);
    }

    private SSLEngine engine(boolean client) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(client);
        return engine;
    }

    @Override
    public Option<Throwable> verifyClientSession(String host, SSLSession session) {
        return verifyServerSession(host, session);
    }

    @Override
    public Option<Throwable> verifyServerSession(String host, SSLSession session) {
        return Option.apply(new IllegalStateException("this process is alone"));
    }
}
