package lnhub.protocol.crypto;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.Base58;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.base.exceptions.AddressFormatException;
import org.bitcoinj.crypto.HDKeyDerivation;

/**
 * The BIP 32 root of an lnd node, and the keys that lnd derives from it. Any thread may use it.
 * <ul>
 * <li>m/1017'/coin'/family'/0/index: the keys of the node and its channels; coin is 0 on mainnet, else 1</li>
 * <li>m/purpose'/0'/0'/branch/index: the on-chain wallet, with coin type 0 on every network</li>
 * </ul>
 * For about one root in thirty some of these are not the keys of BIP 32: see {@link #deriveAccount}.
 */
public final class LndRootKey {
    private static final int LIGHTNING_PURPOSE = 1017;
    private static final int HARDENED = 0x8000_0000;
    private static final int ENTROPY_BYTES = 16;
    private static final int KEY_BYTES = 32;
    /** BIP 32, "Serialization format": version, depth, parent's fingerprint, child number, chain code, 0, key. */
    private static final int SERIALIZED_BYTES = 78;
    private static final int DEPTH_AT = 4;
    private static final int CHAIN_CODE_AT = 13;
    private static final int KEY_AT = SERIALIZED_BYTES - KEY_BYTES;
    private static final int XPRV = 0x0488_ADE4;
    private static final int TPRV = 0x0435_8394;

    private final ExtendedKey root;
    /** Replaced, never changed. An entry that another thread's replacement loses is derived again. */
    private volatile Map<Branch, ExtendedKey> branches = Map.of();

    /** The default accounts of lnd's wallet. */
    public enum WalletAccount {
        /** Nested P2WPKH. Unlike in BIP 49, its change is plain P2WPKH. */
        BIP49(49),
        /** P2WPKH. */
        BIP84(84),
        /** Taproot without scripts. */
        BIP86(86);

        private final int purpose;

        WalletAccount(int purpose) {
            this.purpose = purpose;
        }
    }

    private record Branch(int purpose, int coin, int account, int number) {
    }

    private record ExtendedKey(PrivateKey key, byte[] chainCode) {
        Bytes encode() {
            return Bytes.wrap(ByteBuffer.allocate(2 * KEY_BYTES).put(key.unsafeArray()).put(chainCode).array());
        }

        ExtendedKey child(int index) {
            if (index < 0) {
                throw new IllegalArgumentException("the key index " + Integer.toUnsignedString(index) + " is too high");
            }
            return child(key.publicKey().unsafeArray(), index);
        }

        /** @param dropsZeros whether the key's leading zero bytes go to its end, in breach of BIP 32 */
        ExtendedKey hardenedChild(int index, boolean dropsZeros) {
            byte[] secret = key.unsafeArray();
            int from = 0;
            while (dropsZeros && secret[from] == 0) {
                from++;
            }
            byte[] data = new byte[1 + KEY_BYTES];
            System.arraycopy(secret, from, data, 1, KEY_BYTES - from);
            return child(data, index | HARDENED);
        }

        private ExtendedKey child(byte[] data, int index) {
            byte[] hash = hmacSha512(chainCode,
                    ByteBuffer.allocate(data.length + Integer.BYTES).put(data).putInt(index).array());
            return new ExtendedKey(Secp256k1.add(key, Bytes32.wrap(Arrays.copyOf(hash, KEY_BYTES))),
                    Arrays.copyOfRange(hash, KEY_BYTES, hash.length));
        }
    }

    /** The account key of one key family. It is a hardened child, so neither the root nor another family follows. */
    public static final class Family {
        private final ExtendedKey account;
        private final ExtendedKey branch;

        private Family(ExtendedKey account) {
            this.account = account;
            this.branch = account.child(0);
        }

        /** @throws IllegalArgumentException unless it is what {@link #encode} returns */
        public static Family decode(Bytes encoded) {
            return new Family(LndRootKey.decode(encoded).root);
        }

        /** As {@link LndRootKey#encode}. */
        public Bytes encode() {
            return account.encode();
        }

        public PrivateKey key(int index) {
            return branch.child(index).key;
        }
    }

    private LndRootKey(byte[] key, byte[] chainCode) {
        root = new ExtendedKey(PrivateKey.wrap(key), chainCode);
        if (!Secp256k1.isValid(root.key)) {
            throw new IllegalArgumentException("the root key is no valid private key");
        }
    }

    /** @param entropy the 16 bytes in an aezeed */
    public static LndRootKey fromEntropy(Bytes entropy) {
        if (entropy.length() != ENTROPY_BYTES) {
            throw new IllegalArgumentException("lnd's entropy is " + ENTROPY_BYTES + " bytes, got " + entropy.length());
        }
        return decode(Bytes.wrap(
                hmacSha512("Bitcoin seed".getBytes(StandardCharsets.US_ASCII), entropy.unsafeArray())));
    }

    /**
     * @param text an xprv or tprv of depth 0, as {@code chantools showrootkey} prints it; either does for any network
     * @throws IllegalArgumentException with the cause; it never repeats the text
     */
    public static LndRootKey parse(String text) {
        if (!text.strip().matches("(?s)[xt]prv.*")) {
            throw new IllegalArgumentException("a root key begins with xprv or tprv");
        }
        byte[] bytes;
        try {
            bytes = Base58.decodeChecked(text.strip());
        } catch (AddressFormatException quotesTheText) {
            throw new IllegalArgumentException("the root key's checksum is wrong: it is mistyped or cut off");
        }
        int version = bytes.length == SERIALIZED_BYTES ? ByteBuffer.wrap(bytes).getInt() : 0;
        if (version != XPRV && version != TPRV || bytes[KEY_AT - 1] != 0) {
            throw new IllegalArgumentException("the root key is no extended private key of BIP 32");
        }
        if (bytes[DEPTH_AT] != 0) {
            throw new IllegalArgumentException("the key has depth " + Byte.toUnsignedInt(bytes[DEPTH_AT])
                    + ", and a root key has depth 0: take the one that \"chantools showrootkey\" prints");
        }
        return new LndRootKey(Arrays.copyOfRange(bytes, KEY_AT, SERIALIZED_BYTES),
                Arrays.copyOfRange(bytes, CHAIN_CODE_AT, CHAIN_CODE_AT + KEY_BYTES));
    }

    /** @throws IllegalArgumentException unless it is what {@link #encode} returns */
    public static LndRootKey decode(Bytes encoded) {
        if (encoded.length() != 2 * KEY_BYTES) {
            throw new IllegalArgumentException("a root key is " + 2 * KEY_BYTES + " bytes, got " + encoded.length());
        }
        byte[] bytes = encoded.unsafeArray();
        return new LndRootKey(Arrays.copyOf(bytes, KEY_BYTES), Arrays.copyOfRange(bytes, KEY_BYTES, bytes.length));
    }

    /** The private key and the chain code. It must not be stored in the clear, and {@link Bytes} prints itself. */
    public Bytes encode() {
        return root.encode();
    }

    /** The key of one of lnd's key locators. */
    public PrivateKey key(boolean mainnet, int family, int index) {
        if (family < 0) {
            throw new IllegalArgumentException("the key family " + Integer.toUnsignedString(family) + " is too high");
        }
        return key(new Branch(LIGHTNING_PURPOSE, mainnet ? 0 : 1, family, 0), index);
    }

    public Family family(boolean mainnet, int family) {
        return new Family(deriveAccount(LIGHTNING_PURPOSE, mainnet ? 0 : 1, family));
    }

    /** The key of the node's identity: the first of family 6. */
    public PrivateKey nodeKey(boolean mainnet) {
        return key(mainnet, 6, 0);
    }

    /** @param branch 0 for addresses, 1 for change */
    public PrivateKey walletKey(WalletAccount account, int branch, int index) {
        return key(new Branch(account.purpose, 0, 0, branch), index);
    }

    /** The account's xpub or tpub, for descriptors. It says depth 0, since its path would mislead. */
    public String walletXpub(boolean mainnet, WalletAccount account) {
        ExtendedKey extended = deriveAccount(account.purpose, 0, 0);
        return HDKeyDerivation.createMasterPubKeyFromBytes(extended.key.publicKey().toArray(), extended.chainCode)
                .serializePubB58(mainnet ? BitcoinNetwork.MAINNET : BitcoinNetwork.TESTNET);
    }

    private PrivateKey key(Branch branch, int index) {
        ExtendedKey parent = branches.get(branch);
        if (parent == null) {
            parent = deriveAccount(branch.purpose, branch.coin, branch.account).child(branch.number);
            Map<Branch, ExtendedKey> more = new HashMap<>(branches);
            more.put(branch, parent);
            branches = more;
        }
        return parent.child(index).key;
    }

    /**
     * btcwallet keeps a key that it has just derived without its leading zeros, and hashes it so for a hardened child
     * ({@code DeriveNonStandard}). A key that it has read from its database has all 32 bytes. It derives account 0 in
     * one go from the root, and every other account from the stored key of the coin type.
     */
    private ExtendedKey deriveAccount(int purpose, int coin, int account) {
        return root.hardenedChild(purpose, false).hardenedChild(coin, true).hardenedChild(account, account == 0);
    }

    private static byte[] hmacSha512(byte[] key, byte[] data) {
        try {
            Mac mac = Mac.getInstance("HmacSHA512");
            mac.init(new SecretKeySpec(key, "HmacSHA512"));
            return mac.doFinal(data);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has HmacSHA512", impossible);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LndRootKey that && root.key.equals(that.root.key)
                && MessageDigest.isEqual(root.chainCode, that.root.chainCode);
    }

    @Override
    public int hashCode() {
        return root.key.hashCode();
    }

    @Override
    public String toString() {
        return "LndRootKey(hidden)";
    }
}
