package lnhub.node.wallet;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.transactions.Taproot;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.crypto.DeterministicKey;

/**
 * The P2WPKH keys of one account (BIP 84), in branches of children. Scripts are known some way ahead of what was handed
 * out, so that a rescan without the wallet's store finds the coins. Each index of an address also has a taproot key, in
 * an account of its own (BIP 86). Only one of the two is handed out, so one count and one window serve both.
 */
final class WalletKeys {
    /** How many unused keys for change in a row a rescan looks past. The wallet never leaves more. */
    static final int GAP = 1_000;
    /** Of addresses, in forty megabytes at most. */
    private static final int MOST_FURTHER = 100_000;
    /** All that channels are ever closed to. Who has more channels uses some twice, which links them on chain. */
    static final int CLOSING_KEYS = 1_000;

    private final Parent[] branches = new Parent[Branch.values().length];
    private final int[] next = new int[branches.length];
    private final int[] derived = new int[branches.length];
    private final Map<Bytes, Path> byScript = new HashMap<>();
    private final Bytes account;
    private final Optional<Parent> taproot;
    /** The same as {@link #GAP} for addresses, of which clients may leave any number unused. */
    private int window = SeedWallet.RECOVERY_WINDOW;
    private int further;
    /** No key for change from this one on is known to have been paid in a block. */
    private int unpaidChange;

    /** The account's branches: the first two are those of BIP 44 ("Change"). The index is the child number. */
    enum Branch {
        EXTERNAL, INTERNAL,
        /**
         * A channel has its key long before it closes, and most never use theirs: no gap would be long enough to find
         * them all again. So these are handed out in turn, and all are known at any time.
         */
        CLOSING
    }

    record Path(Branch branch, int index, boolean taproot) {
        Path(Branch branch, int index) {
            this(branch, index, false);
        }
    }

    private record Parent(PrivateKey key, PublicKey point, byte[] chainCode) {
    }

    private record Child(PrivateKey key, byte[] chainCode) {
        Parent asParent() {
            return new Parent(key, key.publicKey(), chainCode);
        }
    }

    WalletKeys(DeterministicKey account) {
        this(account, Optional.empty());
    }

    WalletKeys(DeterministicKey account, Optional<DeterministicKey> taprootAccount) {
        if (account.isPubKeyOnly()) {
            throw new IllegalArgumentException("the account key must be an extended private key");
        }
        this.account = Bytes.wrap(Hashes.hash160(account.getPubKey()));
        this.taproot = taprootAccount.map(key -> child(parent(key), Branch.EXTERNAL.ordinal()).asParent());
        Parent parent = parent(account);
        for (Branch branch : Branch.values()) {
            branches[branch.ordinal()] = child(parent, branch.ordinal()).asParent();
            derive(branch);
        }
    }

    private static Parent parent(DeterministicKey account) {
        return new Child(PrivateKey.wrap(padded(account)), account.getChainCode()).asParent();
    }

    private static byte[] padded(DeterministicKey account) {
        byte[] key33 = account.getPrivKeyBytes33();
        return Arrays.copyOfRange(key33, key33.length - 32, key33.length);
    }

    /** BIP 32, "Private parent key to private child key", for a child that is not hardened. */
    private static Child child(Parent parent, int index) {
        try {
            Mac mac = Mac.getInstance("HmacSHA512");
            mac.init(new SecretKeySpec(parent.chainCode, "HmacSHA512"));
            mac.update(parent.point.unsafeArray());
            byte[] out = mac.doFinal(ByteBuffer.allocate(Integer.BYTES).putInt(index).array());
            PrivateKey key = Secp256k1.add(parent.key, Bytes32.wrap(Arrays.copyOf(out, 32)));
            return new Child(key, Arrays.copyOfRange(out, 32, 64));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has HmacSHA512", impossible);
        }
    }

    private void derive(Branch branch) {
        int of = branch.ordinal();
        int end = switch (branch) {
            case EXTERNAL -> next[of] + window + further;
            case INTERNAL -> next[of] + GAP;
            case CLOSING -> CLOSING_KEYS;
        };
        for (; derived[of] < end; derived[of]++) {
            watch(new Path(branch, derived[of]));
            if (branch == Branch.EXTERNAL && taproot.isPresent()) {
                watch(new Path(branch, derived[of], true));
            }
        }
    }

    private void watch(Path path) {
        byScript.put(script(path), path);
    }

    private Bytes script(Path path) {
        return path.taproot ? Taproot.script(privateKey(path)) : script(privateKey(path));
    }

    /** BIP 141: version 0 and the key's hash. */
    private static Bytes script(PrivateKey key) {
        byte[] hash = Hashes.hash160(key.publicKey().unsafeArray());
        return Bytes.wrap(ByteBuffer.allocate(22).put((byte) 0).put((byte) 20).put(hash).array());
    }

    void widenWindow(int addresses) {
        window = Math.max(window, addresses);
        derive(Branch.EXTERNAL);
    }

    /**
     * So many addresses beyond the window. A shop asks for one for each invoice, and most are never paid: the longer a
     * node has lived, the more of them may lie between two coins.
     *
     * @return how many it is now
     */
    int lookFurther(int addresses) {
        further = Math.clamp(addresses, further, MOST_FURTHER);
        derive(Branch.EXTERNAL);
        return further;
    }

    /** Names the account without giving away its public key. */
    Bytes accountId() {
        return account;
    }

    PrivateKey privateKey(Path path) {
        return path.taproot ? Taproot.outputKey(internalKey(path)) : internalKey(path);
    }

    /** For taproot, the key before its tweak. */
    PrivateKey internalKey(Path path) {
        return child(path.taproot ? taproot.orElseThrow() : branches[path.branch.ordinal()], path.index).key;
    }

    Bytes takeTaproot() {
        Bytes script = script(new Path(Branch.EXTERNAL, next(Branch.EXTERNAL), true));
        advance(Branch.EXTERNAL, next(Branch.EXTERNAL) + 1);
        return script;
    }

    Bytes takeNext(Branch branch) {
        int index = next[branch.ordinal()]++;
        Bytes script = script(privateKey(new Path(branch, branch == Branch.CLOSING ? index % CLOSING_KEYS : index)));
        derive(branch);
        return script;
    }

    /**
     * The keys of a transaction that came to nothing are taken again: with a hundred outputs each, ten of those would
     * leave a gap that no rescan looks past. Blocks take what waits in any order: so where all keys within the gap
     * are promised, one is used twice.
     *
     * @param promised what transactions pay to that may still get into a block
     */
    List<Bytes> takeChange(int count, Stream<Bytes> promised) {
        Set<Path> taken = promised.map(this::path).flatMap(Optional::stream).collect(Collectors.toSet());
        List<Path> paths = Stream.concat(changeWithinGap().filter(path -> !taken.contains(path)), changeWithinGap())
                .limit(count).toList();
        paths.forEach(path -> advance(Branch.INTERNAL, path.index + 1));
        return paths.stream().map(path -> script(privateKey(path))).toList();
    }

    private Stream<Path> changeWithinGap() {
        return IntStream.range(unpaidChange, unpaidChange + GAP).mapToObj(index -> new Path(Branch.INTERNAL, index));
    }

    /** Change is not paid to any key before this one again. */
    void changeFrom(int index) {
        unpaidChange = Math.max(unpaidChange, index);
        advance(Branch.INTERNAL, index);
    }

    /** Where change goes on after a restart: at the first key that was not paid, if all that were taken are known. */
    int nextChange() {
        return Math.max(unpaidChange, next(Branch.INTERNAL) - GAP);
    }

    Optional<Path> path(Bytes script) {
        return Optional.ofNullable(byScript.get(script));
    }

    int next(Branch branch) {
        return next[branch.ordinal()];
    }

    /** These and all before them have been handed out. @return whether that is news */
    boolean advance(Branch branch, int atLeastNext) {
        if (atLeastNext <= next[branch.ordinal()]) {
            return false;
        }
        next[branch.ordinal()] = atLeastNext;
        derive(branch);
        return true;
    }
}
