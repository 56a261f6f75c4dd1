package lnhub.protocol.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.signer.WalletRequest.KeyPath;
import lnhub.protocol.signer.WalletRequest.OwnInput;
import lnhub.protocol.signer.WalletRequest.SignTransaction;
import lnhub.protocol.transactions.AddressSignature;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.base.SegwitAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** That bitcoind accepts the witnesses is shown by the wallet's contract. */
class LocalWalletSignerTest {
    /** The mnemonic of the test vectors of BIP 84 and BIP 86. */
    private static final NodeSeed SEED = NodeSeed.of(Bytes.wrap(new byte[16]));
    private static final LocalWalletSigner SIGNER = new LocalWalletSigner(SEED, true);
    private static final WalletAccounts ACCOUNTS = SIGNER.accounts();
    private static final KeyPath TAPROOT = new KeyPath(0, 0, true);

    @ParameterizedTest
    @CsvSource({"0, 0, false, bc1qcr8te4kr609gcawutmrza0j4xv80jy8z306fyu",
        "0, 1, false, bc1qnjg0jd8228aq7egyzacy8cys3knf9xvrerkf9g",
        "1, 0, false, bc1q8c6fshw2dlwun7ekn9qwf37cu2rn755upcp6el",
        "0, 0, true, bc1p5cyxnuxmeuwuvkwfem96lqzszd02n6xdcjrs20cac6yqjjwudpxqkedrcr",
        "0, 1, true, bc1p4qhjn9zdvkux4e44uhx8tc55attvtyu358kutcqkudyccelu0was9fqzwh"})
    void thePrintedAccountsDeriveTheAddressesThatItSignsFor(int branch, int index, boolean taproot, String address) {
        KeyPath path = new KeyPath(branch, index, taproot);
        Bytes script = new WalletAccounts(ACCOUNTS.segwitXpub(), ACCOUNTS.taprootXpub()).script(path);
        Bytes message = Bytes.fromHex("01");

        var signed = (SignerAnswer.SignedMessage) SIGNER.answer(new WalletRequest.SignMessage(path, message));

        assertThat(SegwitAddress.fromProgram(BitcoinNetwork.MAINNET, taproot ? 1 : 0,
                script.slice(2, script.length()).toArray()).toBech32()).isEqualTo(address);
        assertThat(AddressSignature.recover(message, signed.signature(), script).ownsAddress()).isTrue();
    }

    static Stream<String> notAccounts() {
        String xpub = ACCOUNTS.segwitXpub();
        return Stream.of("", "xpub", xpub.substring(0, 60), xpub.substring(0, xpub.length() - 2) + "11",
                SEED.walletAccount(true).serializePrivB58(BitcoinNetwork.MAINNET));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("notAccounts")
    void anAccountMustBeAnExtendedPublicKey(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> new WalletAccounts(text, ACCOUNTS.taprootXpub()))
                .withMessage("the wallet's BIP 84 account is not an extended public key (xpub or tpub)");
    }

    static Stream<Arguments> malformed() {
        List<TransactionOutput> spent = List.of(new TransactionOutput(5, ACCOUNTS.script(TAPROOT)));
        return Stream.of(Arguments.of(new OwnInput(1, 5, Branch.EXTERNAL.path(0)), List.of(), "no input 1"),
                Arguments.of(new OwnInput(-1, 5, TAPROOT), spent, "no input -1"),
                Arguments.of(new OwnInput(0, 5, new KeyPath(3, 0, false)), List.of(), "no key at"),
                Arguments.of(new OwnInput(0, 5, new KeyPath(1, 0, true)), spent, "no key at"),
                Arguments.of(new OwnInput(0, 5, Branch.EXTERNAL.path(-1)), List.of(), "no key at"),
                Arguments.of(new OwnInput(0, 5, TAPROOT), List.of(), "0 spent outputs for 1 inputs"),
                Arguments.of(new OwnInput(0, 4, TAPROOT), spent, "differs from the output"));
    }

    @ParameterizedTest
    @MethodSource("malformed")
    void aMalformedRequestIsNotSigned(OwnInput input, List<TransactionOutput> spent, String problem) {
        UnsignedTransaction tx = new UnsignedTransaction(2,
                List.of(new UnsignedTransaction.Input(new OutPoint(Bytes32.ZEROES, 0), 0)), List.of(), 0);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> SIGNER.answer(new SignTransaction(tx, List.of(input), spent, Optional.empty())))
                .withMessageContaining(problem);
    }
}
