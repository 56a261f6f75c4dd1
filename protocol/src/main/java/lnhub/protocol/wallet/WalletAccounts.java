package lnhub.protocol.wallet;

import java.nio.BufferUnderflowException;
import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.WalletRequest.KeyPath;
import lnhub.protocol.transactions.Op;
import lnhub.protocol.transactions.Taproot;
import lnhub.protocol.units.Bytes;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.crypto.DeterministicKey;

/**
 * The extended public keys of the wallet's two accounts: P2WPKH (BIP 84) and taproot (BIP 86). They show every address
 * of the wallet and spend nothing. Immutable.
 */
public class WalletAccounts {
    private final String segwitXpub;
    private final String taprootXpub;
    private final Bytes id;
    private final List<ExtendedPublicKey> branches;
    private final ExtendedPublicKey taprootBranch;

    /** @throws IllegalArgumentException if one is neither an xpub nor a tpub; it does not repeat the text */
    public WalletAccounts(String segwitXpub, String taprootXpub) {
        ExtendedPublicKey segwit = parse(segwitXpub, "BIP 84");
        this.segwitXpub = segwitXpub;
        this.taprootXpub = taprootXpub;
        this.id = Bytes.wrap(Hashes.hash160(segwit.point().unsafeArray()));
        this.branches = Stream.of(Branch.values()).map(branch -> segwit.child(branch.ordinal())).toList();
        this.taprootBranch = parse(taprootXpub, "BIP 86").child(Branch.EXTERNAL.ordinal());
    }

    public static WalletAccounts of(NodeSeed seed, boolean mainnet) {
        return new WalletAccounts(seed.walletAccount(mainnet).serializePubB58(network(mainnet)),
                seed.taprootAccount(mainnet).serializePubB58(network(mainnet)));
    }

    private static BitcoinNetwork network(boolean mainnet) {
        return mainnet ? BitcoinNetwork.MAINNET : BitcoinNetwork.TESTNET;
    }

    private static ExtendedPublicKey parse(String text, String account) {
        String problem = "the wallet's " + account + " account is not an extended public key (xpub or tpub)";
        if (!text.startsWith("xpub") && !text.startsWith("tpub")) {
            throw new IllegalArgumentException(problem);
        }
        try {
            return ExtendedPublicKey.of(DeterministicKey.deserializeB58(text, network(text.startsWith("xpub"))));
        } catch (IllegalArgumentException | BufferUnderflowException _) {
            throw new IllegalArgumentException(problem);
        }
    }

    /** Of m/84'/coin'/0'. */
    public String segwitXpub() {
        return segwitXpub;
    }

    /** Of m/86'/coin'/0'. */
    public String taprootXpub() {
        return taprootXpub;
    }

    /** Names the wallet without giving away its public keys. */
    public Bytes id() {
        return id;
    }

    /** @throws IllegalArgumentException if the wallet has no key there */
    public Bytes script(KeyPath path) {
        PublicKey key = branch(path).child(path.index()).point();
        return path.taproot() ? Taproot.scriptOfInternalKey(key) : Op.p2wpkh(key);
    }

    /** The script for the channel with this number. Beyond {@link WatchedScripts#CLOSING_KEYS} they repeat. */
    public Bytes closingScript(int number) {
        return script(Branch.CLOSING.path(Math.floorMod(number, WatchedScripts.CLOSING_KEYS)));
    }

    ExtendedPublicKey branch(KeyPath path) {
        Branch branch = Branch.of(path);
        return path.taproot() ? taprootBranch : branches.get(branch.ordinal());
    }
}
