package lnhub.node.lnd.sweep;

import fr.acinq.bitcoin.ByteVector;
import fr.acinq.bitcoin.Crypto;
import fr.acinq.bitcoin.PublicKey;
import fr.acinq.bitcoin.Script;
import lnhub.protocol.crypto.LndRootKey.WalletAccount;

/** The output scripts of lnd's wallet. */
enum AddressType {
    /** Outpoint, empty script and sequence; then the witness of a 72-byte signature and the key. */
    P2WPKH("wpkh(%s)", 4 * 41 + 1 + 73 + 34),
    /** The same, and a script that pushes the witness program. */
    NESTED_P2WPKH("sh(wpkh(%s))", 4 * (41 + 23) + 1 + 73 + 34),
    /** The witness is a 64-byte signature. */
    TAPROOT("tr(%s)", 4 * 41 + 1 + 65);

    private final String descriptor;
    private final int inputWeight;

    AddressType(String descriptor, int inputWeight) {
        this.descriptor = descriptor;
        this.inputWeight = inputWeight;
    }

    /** @param branch 0 for addresses, 1 for change */
    static AddressType of(WalletAccount account, int branch) {
        return switch (account) {
            case BIP49 -> branch == 0 ? NESTED_P2WPKH : P2WPKH;
            case BIP84 -> P2WPKH;
            case BIP86 -> TAPROOT;
        };
    }

    /** BIP 380. */
    String descriptor(String keyExpression) {
        return descriptor.formatted(keyExpression);
    }

    /** At most. */
    int inputWeight() {
        return inputWeight;
    }

    ByteVector script(PublicKey key) {
        return new ByteVector(Script.write(switch (this) {
            case P2WPKH -> Script.pay2wpkh(key);
            case NESTED_P2WPKH -> Script.pay2sh(Script.pay2wpkh(key));
            case TAPROOT -> Script.pay2tr(key.xOnly(), Crypto.TaprootTweak.KeyPathTweak.INSTANCE);
        }));
    }
}
