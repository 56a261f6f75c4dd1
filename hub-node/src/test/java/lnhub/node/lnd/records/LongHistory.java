package lnhub.node.lnd.records;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.node.config.Networks;
import lnhub.node.lnd.store.Bucket;
import lnhub.node.lnd.store.SqlStores;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.CommitmentNumber;
import lnhub.protocol.transactions.PerCommitment;
import lnhub.protocol.transactions.SecretStore;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** The fixture on SQLite, with a peer that has revoked many states. Each adds an HTLC, and has the last four. */
public final class LongHistory {
    private static final int HTLCS = 4;
    private static final String PEERS_COMMITMENT = "chan-commitment-key\1";
    /** Behind the version, the number of inputs, the outpoint and an empty script. */
    private static final int SEQUENCE_AT = 4 + 1 + 36 + 1;

    private LongHistory() {
    }

    /** @param scratch for the original */
    public static void write(Path lnddir, Path scratch, long states) throws IOException, SQLException {
        EditedLnd lnd = new EditedLnd(scratch, "anchors-ours");
        LndChannel channel = lnd.original;
        Bytes before = channel.remoteCommit().transaction();
        lnd.replace(PEERS_COMMITMENT, 0, Long.BYTES, "%016x".formatted(states));
        lnd.bucket.put(PEERS_COMMITMENT, Bytes.fromHex(lnd.bucket.get(PEERS_COMMITMENT).orElseThrow().toHex()
                .replace(before.toHex(), renumbered(channel, states).toHex())));
        int secretsAt = 33 + 32;
        lnd.replace("revocation-state-key", secretsAt, lnd.length("revocation-state-key") - secretsAt - 33,
                secrets(states));
        SqlStores.sqlite(lnddir, lnd.root, Optional.empty());
        SqlStores.append(lnddir, List.of(Bucket.key("open-chan-bucket"), Fields.key(channel.peer()),
                Networks.REGTEST.chainHash().toBytes(), Fields.key(channel.funding()), Bucket.key("revocation-log")),
                states, state -> Map.entry(Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(state).array()),
                        state(state)));
    }

    /** BOLT 3, "Commitment Transaction": the number is in the sequence and the lock time. */
    private static Bytes renumbered(LndChannel channel, long number) {
        long obscured = CommitmentNumber.obscure(number, channel.local().payment().publicKey(),
                channel.remote().payment().publicKey());
        byte[] transaction = channel.remoteCommit().transaction().toArray();
        ByteBuffer.wrap(transaction).order(ByteOrder.LITTLE_ENDIAN)
                .putInt(SEQUENCE_AT, 0x80 << 24 | (int) (obscured >>> 24))
                .putInt(transaction.length - Integer.BYTES, 0x20 << 24 | (int) obscured & 0xFFFFFF);
        return Bytes.wrap(transaction);
    }

    private static String secrets(long count) {
        Bytes32 seed = Hashes.sha256(new byte[1]);
        SecretStore store = SecretStore.EMPTY;
        for (long number = 0; number < count; number++) {
            store = store.add(number, PerCommitment.secret(seed, number));
        }
        StringBuilder hex = new StringBuilder("%02x".formatted(store.secrets().size()));
        store.secrets().forEach(secret -> hex.append("00".repeat(Long.BYTES)).append(secret.toHex()));
        return hex.append("%016x".formatted(CommitmentNumber.MAX - count)).toString();
    }

    private static Bytes state(long number) {
        ByteBuffer state = ByteBuffer.allocate(35 + HTLCS * 44).put(new byte[] {34, 2, 32}).put(new byte[32]);
        for (long htlc = number; htlc < number + HTLCS; htlc++) {
            state.put(new byte[] {43, 0, 32}).put(new byte[24]).putLong(htlc + 1).put(new byte[] {1, 4}).putInt(500)
                    .put(new byte[] {3, 1, (byte) (htlc % 2)});
        }
        return Bytes.wrap(state.array());
    }
}
