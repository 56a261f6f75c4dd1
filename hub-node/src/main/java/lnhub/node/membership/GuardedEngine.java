package lnhub.node.membership;

import java.nio.ByteBuffer;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import scala.Option;

/** An engine that makes up for two things which Akka leaves out when it reads; all else is passed on. */
final class GuardedEngine extends SSLEngine {
    private final SSLEngine engine;
    private final Function<SSLSession, Option<Throwable>> objection;
    private volatile boolean verified;

    GuardedEngine(SSLEngine engine, Function<SSLSession, Option<Throwable>> objection) {
        super(engine.getPeerHost(), engine.getPeerPort());
        this.engine = engine;
        this.objection = objection;
    }

    /** Whether data have passed, as they do at once between processes. A certificate alone anybody can show. */
    boolean isVerified() {
        return verified;
    }

    @Override
    public SSLEngineResult unwrap(ByteBuffer from, ByteBuffer[] to, int offset, int length) throws SSLException {
        SSLEngineResult result = engine.unwrap(from, to, offset, length);
        if (result.getStatus() == SSLEngineResult.Status.BUFFER_UNDERFLOW && from.remaining() == from.capacity()) {
            // The JDK waits for twice what TLS allows, and Akka would offer it the same full buffer for ever.
            // No SSLException: while it handles one, Akka asks an open engine again, until the stack overflows.
            throw new IllegalStateException("a record is longer than TLS allows");
        }
        verifyBefore(result.bytesProduced());
        return result;
    }

    @Override
    public SSLEngineResult wrap(ByteBuffer[] from, int offset, int length, ByteBuffer to) throws SSLException {
        SSLEngineResult result = engine.wrap(from, offset, length, to);
        verifyBefore(result.bytesConsumed());
        return result;
    }

    /** Akka asks for the name only when its session ticket is sent, and hands on what it has read until then. */
    private void verifyBefore(int plainBytes) {
        if (!verified && plainBytes > 0) {
            Option<Throwable> refusal = objection.apply(engine.getSession());
            if (refusal.isDefined()) {
                throw new IllegalStateException("the other end is not of this node", refusal.get());
            }
            verified = true;
        }
    }

    @Override
    public Runnable getDelegatedTask() {
        return engine.getDelegatedTask();
    }

    @Override
    public void closeInbound() throws SSLException {
        engine.closeInbound();
    }

    @Override
    public boolean isInboundDone() {
        return engine.isInboundDone();
    }

    @Override
    public void closeOutbound() {
        engine.closeOutbound();
    }

    @Override
    public boolean isOutboundDone() {
        return engine.isOutboundDone();
    }

    @Override
    public SSLSession getSession() {
        return engine.getSession();
    }

    @Override
    public void beginHandshake() throws SSLException {
        engine.beginHandshake();
    }

    @Override
    public SSLEngineResult.HandshakeStatus getHandshakeStatus() {
        return engine.getHandshakeStatus();
    }

    @Override
    public String[] getSupportedCipherSuites() {
        return engine.getSupportedCipherSuites();
    }

    @Override
    public String[] getEnabledCipherSuites() {
        return engine.getEnabledCipherSuites();
    }

    @Override
    public void setEnabledCipherSuites(String[] names) {
        engine.setEnabledCipherSuites(names);
    }

    @Override
    public String[] getSupportedProtocols() {
        return engine.getSupportedProtocols();
    }

    @Override
    public String[] getEnabledProtocols() {
        return engine.getEnabledProtocols();
    }

    @Override
    public void setEnabledProtocols(String[] names) {
        engine.setEnabledProtocols(names);
    }

    @Override
    public boolean getUseClientMode() {
        return engine.getUseClientMode();
    }

    @Override
    public void setUseClientMode(boolean on) {
        engine.setUseClientMode(on);
    }

    @Override
    public boolean getNeedClientAuth() {
        return engine.getNeedClientAuth();
    }

    @Override
    public void setNeedClientAuth(boolean on) {
        engine.setNeedClientAuth(on);
    }

    @Override
    public boolean getWantClientAuth() {
        return engine.getWantClientAuth();
    }

    @Override
    public void setWantClientAuth(boolean on) {
        engine.setWantClientAuth(on);
    }

    @Override
    public boolean getEnableSessionCreation() {
        return engine.getEnableSessionCreation();
    }

    @Override
    public void setEnableSessionCreation(boolean on) {
        engine.setEnableSessionCreation(on);
    }
}
