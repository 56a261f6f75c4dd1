package lnhub.node.lnd.records;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.node.lnd.records.LndNode.LastBlock;
import lnhub.node.lnd.store.Bucket;
import lnhub.protocol.signer.ToolKeys;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.WireReader;

/** What lnd's wallet (btcwallet) stores unencrypted. Its numbers are little-endian. */
final class WalletRecords {
    private static final String NAMESPACE = "waddrmgr";
    /** BIPs 49, 84 and 86. lnd uses coin type 0 for them on every network. */
    private static final List<Integer> PURPOSES = List.of(49, 84, 86);
    private static final int DEFAULT_ACCOUNT = 0;
    /** Each key family is an account of this purpose, with coin type 0 on mainnet and 1 elsewhere. */
    private static final int LIGHTNING_PURPOSE = 1017;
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
            most = Math.max(most, nextIndex(wallet, purpose, 0, DEFAULT_ACCOUNT));
        }
        return most;
    }

    static Map<Integer, Integer> nextKeyIndexes(Bucket wallet, boolean mainnet) throws IOException {
        Map<Integer, Integer> next = new HashMap<>();
        for (int family : ToolKeys.FAMILIES) {
            next.put(family, nextIndex(wallet, LIGHTNING_PURPOSE, mainnet ? 0 : 1, family));
        }
        return next;
    }

    /** 0 for an account that was never made. */
    private static int nextIndex(Bucket wallet, int purpose, int coin, int account) throws IOException {
        Bytes scope = Bytes.wrap(littleEndian(8).putInt(purpose).putInt(coin).array());
        Optional<Bytes> record = Fields.get(wallet, Bucket.key(NAMESPACE), Bucket.key("scope"), scope,
                Bucket.key("acct"), Bytes.wrap(littleEndian(4).putInt(account).array()));
        return Fields.decodeIfPresent("of the wallet's account m/" + purpose + "'/" + coin + "'/" + account + "'",
                record, WalletRecords::nextIndex).orElse(0);
    }

    private static ByteBuffer littleEndian(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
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
