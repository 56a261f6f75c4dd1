package lnhub.protocol.wallet;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.signer.WalletRequest.KeyPath;
import lnhub.protocol.signer.WalletRequest.OwnInput;
import lnhub.protocol.transactions.AddressSignature;
import lnhub.protocol.transactions.DerSignature;
import lnhub.protocol.transactions.Taproot;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.transactions.UnsignedTransaction.SighashCache;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.crypto.DeterministicKey;

/** Holds the wallet's private keys, and signs whatever it is asked: any policy is the caller's. Immutable. */
public final class LocalWalletSigner {
    private final WalletAccounts accounts;
    private final List<PrivateKey> branches;
    private final PrivateKey taprootBranch;

    public LocalWalletSigner(NodeSeed seed, boolean mainnet) {
        DeterministicKey segwit = seed.walletAccount(mainnet);
        this.accounts = WalletAccounts.of(seed, mainnet);
        this.branches = Stream.of(Branch.values()).map(branch -> branchKey(segwit, branch)).toList();
        this.taprootBranch = branchKey(seed.taprootAccount(mainnet), Branch.EXTERNAL);
    }

    private static PrivateKey branchKey(DeterministicKey account, Branch branch) {
        return Secp256k1.add(PrivateKey.wrap(account.getPrivKeyBytes()),
                ExtendedPublicKey.of(account).tweak(branch.ordinal()));
    }

    public WalletAccounts accounts() {
        return accounts;
    }

    /** @throws IllegalArgumentException if it names an input or a key that does not exist, or contradicts itself */
    public SignerAnswer answer(WalletRequest request) {
        return switch (request) {
            case WalletRequest.SignTransaction sign -> new SignerAnswer.Witnesses(witnesses(sign));
            case WalletRequest.SignMessage sign ->
                    new SignerAnswer.SignedMessage(AddressSignature.sign(sign.message(), key(sign.key())));
            case WalletRequest.Reserve _ -> new SignerAnswer.Signatures(List.of());
        };
    }

    private List<Bytes> witnesses(WalletRequest.SignTransaction request) {
        UnsignedTransaction tx = request.transaction();
        SighashCache segwit = tx.sighashAll();
        Optional<IntFunction<Bytes32>> taproot = request.own().stream().filter(input -> input.key().taproot())
                .findAny().map(_ -> tx.taprootSighashes(request.spent()));
        return request.own().stream().map(input -> {
            if (input.index() < 0 || input.index() >= tx.inputs().size()) {
                throw new IllegalArgumentException("no input " + input.index() + " among " + tx.inputs().size());
            }
            return UnsignedTransaction.encodeWitness(input.key().taproot()
                    ? taprootWitness(input, request.spent().get(input.index()), taproot.orElseThrow())
                    : segwitWitness(input, segwit));
        }).toList();
    }

    /** BIP 341, by the key with SIGHASH_DEFAULT. The signature commits to {@code spent}, so that must be the input. */
    private List<Bytes> taprootWitness(OwnInput input, TransactionOutput spent, IntFunction<Bytes32> sighashes) {
        PrivateKey key = Taproot.outputKey(key(input.key()));
        if (!spent.equals(new TransactionOutput(input.amountSat(), Taproot.script(key)))) {
            throw new IllegalArgumentException("input " + input.index() + " differs from the output that it spends");
        }
        return List.of(Bytes.wrap(Secp256k1.signSchnorr(sighashes.apply(input.index()), key).unsafeArray()));
    }

    /** BIP 143 with SIGHASH_ALL: the script code is the P2PKH script of the key. */
    private List<Bytes> segwitWitness(OwnInput input, SighashCache sighashes) {
        PrivateKey key = key(input.key());
        byte[] point = key.publicKey().toArray();
        Bytes scriptCode = Bytes.fromHex("76a914" + HexFormat.of().formatHex(Hashes.hash160(point)) + "88ac");
        Bytes32 hash = sighashes.sighash(input.index(), scriptCode, input.amountSat());
        return List.of(Bytes.wrap(DerSignature.encode(Secp256k1.sign(hash, key), UnsignedTransaction.SIGHASH_ALL)),
                Bytes.wrap(point));
    }

    /** For taproot, the key before its tweak. */
    private PrivateKey key(KeyPath path) {
        Bytes32 tweak = accounts.branch(path).tweak(path.index());
        return Secp256k1.add(path.taproot() ? taprootBranch : branches.get(path.branch()), tweak);
    }
}
