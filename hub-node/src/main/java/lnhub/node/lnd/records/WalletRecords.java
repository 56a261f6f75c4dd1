package lnhub.node.lnd.records;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import lnhub.node.lnd.records.LndNode.LastBlock;
import lnhub.node.lnd.store.Bucket;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.WireReader;

/** What lnd's wallet (btcwallet) stores unencrypted. Its numbers are little-endian. */
final class WalletRecords {
    private static final String NAMESPACE = "waddrmgr";
    /** BIPs 49, 84 and 86. lnd uses coin type 0 for them on every network. */
    private static final List<Integer> PURPOSES = List.of(49, 84, 86);
    private static final Bytes DEFAULT_ACCOUNT = Bytes.wrap(new byte[4]);
    /** With a remote signer. */
    private static final int WATCH_ONLY = 1;

    private WalletRecords() {
    }

    static Optional<LastBlock> lastBlock(Bucket wallet) throws IOException {
        return Fields.decodeIfPresent("syncedto of the wallet",
                Fields.get(wallet, Bucket.key(NAMESPACE), Bucket.key("sync"), Bucket.key("syncedto")), in -> {
                    int height = Fields.littleEndian(in, "height");
                    in.skip(32, "block hash");
                    long seconds = Integer.toUnsignedLong(Fields.littleEndian(in, "time"));
                    return new LastBlock(height, Instant.ofEpochSecond(seconds));
                }).filter(block -> block.height() > 0);
    }

    static int usedAddresses(Bucket wallet) throws IOException {
        int most = 0;
        for (int purpose : PURPOSES) {
            Bytes scope = Bytes.wrap(ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN).putInt(purpose).array());
            Optional<Bytes> account = Fields.get(wallet, Bucket.key(NAMESPACE), Bucket.key("scope"), scope,
                    Bucket.key("acct"), DEFAULT_ACCOUNT);
            most = Math.max(most, Fields.decodeIfPresent("of the wallet's BIP " + purpose + " account", account,
                    WalletRecords::nextIndex).orElse(0));
        }
        return most;
    }

    private static int nextIndex(WireReader in) throws MalformedMessage {
        boolean watchOnly = in.u8("account type") == WATCH_ONLY;
        in.skip(4, "length");
        in.skip(Fields.length(in, Fields.littleEndian(in, "public key"), "public key"), "public key");
        int lengthOrFingerprint = Fields.littleEndian(in, "private key");
        in.skip(watchOnly ? 0 : Fields.length(in, lengthOrFingerprint, "private key"), "private key");
        return Math.max(Fields.littleEndian(in, "next external index"), Fields.littleEndian(in, "next change index"));
    }
}
