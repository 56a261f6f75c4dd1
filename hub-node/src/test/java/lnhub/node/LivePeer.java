package lnhub.node;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.Assumptions;

/**
 * A running Lightning node that somebody else wrote, as its operator sees it. Channels are named by their funding
 * output, {@code txid:index} with the txid as bitcoind prints it. What it refuses is an {@link AssertionError} with its
 * own words.
 */
interface LivePeer extends Purse, AutoCloseable {

    /**
     * One channel as the peer has it.
     *
     * @param state in the peer's own words
     * @param usable whether it takes payments now
     * @param localMsat what is the peer's, without HTLCs; some round to a satoshi
     * @param htlcs pending in either commitment, or in the next one that it has signed
     */
    record PeerChannel(String state, boolean usable, long localMsat, int htlcs) {
    }

    /** What it says of its make and version. */
    String version();

    PublicKey nodeId();

    InetSocketAddress address();

    int height();

    boolean isConnected(PublicKey node);

    void connect(PublicKey node, InetSocketAddress address);

    void disconnect(PublicKey node);

    /**
     * Opens a public channel with anchors.
     *
     * @param address where the other side listens, for those that dial before they open
     * @return its funding output, once the transaction is published
     */
    String open(PublicKey node, InetSocketAddress address, long capacitySat, long pushMsat);

    /** The same with zero-fee commitments, to a node that is connected. The test is skipped where it has none. */
    default String openZeroFee(PublicKey node, long capacitySat, long pushMsat) {
        return Assumptions.abort(version() + " cannot be asked for a zero-fee channel");
    }

    /** Empty when it does not know such a channel, or not any more. */
    Optional<PeerChannel> channel(PublicKey node, String funding);

    void close(PublicKey node, String funding);

    /** With option_simple_close this replaces a close that waits for a block. */
    default void closeAt(PublicKey node, String funding, int satPerVbyte) {
        Assumptions.abort(version() + " cannot replace a close");
    }

    void forceClose(PublicKey node, String funding);

    /** Closes by force whatever channels it still has with anybody. @return how many of them have not ended yet */
    int endAllChannels();

    /**
     * The nodes whose failures it has read, first attempt first: what it cannot read it can blame on nobody. Empty
     * where its API does not tell, and where it tried nothing since it knew that there is no way.
     */
    Optional<List<PublicKey>> failedAt(String id);

    /** For payers who have to be told of its channel with this node, which is not public. */
    default String invoiceWithHint(long amountMsat, PublicKey node, String funding) {
        return invoice(amountMsat);
    }

    /** Pays over as many paths at once as it needs. @return what {@link #payment} is asked with */
    default String payInParts(String invoice) {
        return pay(invoice);
    }

    /** What went wrong, for texts. */
    String paymentText(String id);

    /** Of the capacity of a channel, how much it lets us have in flight at a time. */
    default int inFlightPercent() {
        return 100;
    }

    /** Whether its channels live on when its process is killed under load. */
    default boolean survivesKills() {
        return true;
    }

    /** Whether what it says of payments that were under way when it was stopped may be wrong. */
    default boolean forgetsPayments() {
        return false;
    }

    /** An address of its wallet. */
    String newAddress();

    /** In its wallet outside channels, confirmed or not. */
    long onChainSat();

    @Override
    void close();
}
