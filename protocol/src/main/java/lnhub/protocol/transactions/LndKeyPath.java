package lnhub.protocol.transactions;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/**
 * Where the keys of a channel that lnd opened lie under lnd's root key: an index in each of lnd's key families 0 to 5.
 *
 * <p>It is stored in the channel's {@link ChannelRef}, from which the keys and the alias of every channel follow. So
 * the journal and the backups of an imported channel are like any other's, and hold no secret. The layout never
 * changes: three bytes for each index, four for the alias, one for the {@link Shachain}, the marker, and two of
 * the peer's id.
 *
 * @param alias the one that lnd gave to the peer, who goes on putting it into its invoices
 */
public record LndKeyPath(int funding, int revocation, int htlc, int payment, int delay, int shachainIndex,
        Shachain shachain, Optional<ShortChannelId> alias) {
    public static final int INDEX_LIMIT = 1 << 24;
    public static final int SHACHAIN_FAMILY = 5;

    private static final int MARKER_AT = 23;
    /** One random ref in 2^56 has it. */
    private static final byte[] MARKER = "fromlnd".getBytes(StandardCharsets.US_ASCII);
    /** lnd counts its aliases up from block 16,000,000. Stored is the distance to this one, and 0 for none. */
    private static final long BEFORE_FIRST_ALIAS = ShortChannelId.of(16_000_000, 0, 0).value() - 1;

    /** How the seed of our per-commitment secrets follows from the key of family 5. The order is stored. */
    public enum Shachain {
        /** Before lnd 0.13. */
        PRIVATE_KEY,
        ECDH_WITH_FUNDING_KEY
    }

    /** @throws IllegalArgumentException when an index or the alias does not fit into a ref */
    public LndKeyPath {
        for (int index : new int[] {funding, revocation, htlc, payment, delay, shachainIndex}) {
            if (index < 0 || index >= INDEX_LIMIT) {
                throw new IllegalArgumentException("key index " + index + " is not below " + INDEX_LIMIT);
            }
        }
        if (alias.filter(id -> id.value() == BEFORE_FIRST_ALIAS || id.value() - BEFORE_FIRST_ALIAS >>> 32 != 0)
                .isPresent()) {
            throw new IllegalArgumentException("the alias " + alias.get() + " is not one that lnd makes");
        }
    }

    /** @return empty for a channel that the hub has opened */
    public static Optional<LndKeyPath> of(ChannelRef ref) {
        byte[] bytes = ref.value().unsafeArray();
        if (!Arrays.equals(bytes, MARKER_AT, MARKER_AT + MARKER.length, MARKER, 0, MARKER.length)) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int[] indexes = new int[SHACHAIN_FAMILY + 1];
        Arrays.setAll(indexes, _ -> Byte.toUnsignedInt(in.get()) << 16 | in.getChar());
        long alias = Integer.toUnsignedLong(in.getInt());
        return Optional.of(new LndKeyPath(indexes[0], indexes[1], indexes[2], indexes[3], indexes[4], indexes[5],
                in.get() == 0 ? Shachain.PRIVATE_KEY : Shachain.ECDH_WITH_FUNDING_KEY,
                alias == 0 ? Optional.empty() : Optional.of(new ShortChannelId(BEFORE_FIRST_ALIAS + alias))));
    }

    public ChannelRef ref(PublicKey peer) {
        ByteBuffer out = ByteBuffer.allocate(Bytes32.SIZE);
        for (int index : new int[] {funding, revocation, htlc, payment, delay, shachainIndex}) {
            out.put((byte) (index >>> 16)).putShort((short) index);
        }
        out.putInt(alias.map(id -> (int) (id.value() - BEFORE_FIRST_ALIAS)).orElse(0));
        out.put((byte) shachain.ordinal()).put(MARKER);
        return ChannelRef.with(peer.toArray(), Bytes32.wrap(out.array()));
    }

    public ChannelKeys keys(LndRootKey root, boolean mainnet) {
        PrivateKey fundingKey = root.key(mainnet, 0, funding);
        PrivateKey shachainKey = root.key(mainnet, SHACHAIN_FAMILY, shachainIndex);
        return new ChannelKeys(fundingKey, root.key(mainnet, 1, revocation), root.key(mainnet, 3, payment),
                root.key(mainnet, 4, delay), root.key(mainnet, 2, htlc), switch (shachain) {
                    case PRIVATE_KEY -> Bytes32.wrap(shachainKey.unsafeArray().clone());
                    case ECDH_WITH_FUNDING_KEY -> Secp256k1.ecdh(shachainKey, fundingKey.publicKey());
                });
    }
}
