package lnhub.node.lnd.records;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.Optional;
import lnhub.node.lnd.records.LndWallet.LastBlock;
import lnhub.node.lnd.store.Bucket;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.WireReader;

/** lnd's wallet (btcwallet) in a key-value store. Most of its numbers are little-endian. */
record WalletRecords(Bucket wallet) implements LndWallet.Records {
    private static final String NAMESPACE = "waddrmgr";
    /** With a remote signer. */
    private static final int WATCH_ONLY = 1;

    @Override
    public Optional<LastBlock> lastBlock() throws IOException {
        return Fields.decodeIfPresent("syncedto of the wallet",
                Fields.get(wallet, Bucket.key(NAMESPACE), Bucket.key("sync"), Bucket.key("syncedto")), in -> {
                    int height = Fields.littleEndian(in, "height");
                    in.skip(32, "block hash");
                    long seconds = Integer.toUnsignedLong(Fields.littleEndian(in, "time"));
                    return new LastBlock(height, Instant.ofEpochSecond(seconds));
                });
    }

    @Override
    public long confirmedSat() throws IOException {
        return Fields.decodeIfPresent("bal of the wallet", Fields.get(wallet, Bucket.key("wtxmgr"), Bucket.key("bal")),
                in -> Fields.count(in, "balance")).orElse(0L);
    }

    @Override
    public int nextIndex(int purpose, int coin, int account) throws IOException {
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
