package lnhub.actors.peer;

import java.net.InetSocketAddress;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.Message;

/** The network as peers see it: connections that are authenticated already, and messages that are decoded already. */
public interface Transport extends AutoCloseable {

    /** Asked once for every authenticated connection, incoming or dialled, before its first message. */
    @FunctionalInterface
    interface Acceptor {
        Inbound opened(PeerConnection connection);
    }

    /**
     * Where a connection delivers: one call at a time, in the order of the wire, on a network thread that must not be
     * blocked. Messages of unknown odd types never arrive here; unknown even ones end the connection.
     */
    interface Inbound {
        void message(Message message);

        /** The peer sent something that is no message. It was warned, and the connection is being closed. */
        void malformed(MalformedMessage why);

        /** The last call, exactly once. @param why for people */
        void closed(String why);

        /**
         * Whether the peer has to share the memory that there is for strangers, and may lose its connection for that.
         * Asked often and by any thread, until it is so no more.
         */
        default boolean isStranger() {
            return false;
        }

        /** Whether the other end speaks another protocol over BOLT 8, whose messages arrive as unknown ones. */
        default boolean takesAllTypes() {
            return false;
        }
    }

    /** How a host is reached. A dial through a proxy takes seconds even when it succeeds. */
    enum Route { DIRECT, PROXY, NONE }

    default Route route(String host) {
        return Route.DIRECT;
    }

    /**
     * Connects and authenticates. The stage completes after the acceptor was asked.
     *
     * @param nodeId who must answer there
     */
    CompletionStage<PeerConnection> dial(PublicKey nodeId, String host, int port);

    /** The same without the operator's word, see {@link PeerConnection#isWanted}. */
    default CompletionStage<PeerConnection> dialAgain(PublicKey nodeId, String host, int port) {
        return dial(nodeId, host, port);
    }

    /**
     * Checks that this node answers at the address, within the limits of {@link #dialAgain}. The handshake is given up
     * before act three (BOLT 8), so the peer does not learn who has asked and keeps its connection with us.
     *
     * @return fails if it does not answer
     */
    CompletionStage<Void> probe(PublicKey nodeId, String host, int port);

    /**
     * Accepts connections. May be called for several addresses.
     *
     * @param port 0 for any free one
     * @return the address bound
     * @throws java.io.UncheckedIOException when it cannot be bound
     */
    InetSocketAddress listen(String host, int port);

    /** Takes no new connections; those that are there stay. */
    void stopListening();

    /** Stops listening and closes every connection. */
    @Override
    void close();
}
