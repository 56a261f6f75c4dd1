package lnhub.node.wallet;

import java.util.Optional;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.PastedText;
import org.bitcoinj.base.AddressParser;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.base.Network;
import org.bitcoinj.base.exceptions.AddressFormatException;
import org.bitcoinj.script.Script;
import org.bitcoinj.script.ScriptBuilder;
import org.bitcoinj.script.ScriptException;

/** Addresses of one network and the output scripts they stand for. */
public record Addresses(BitcoinNetwork network) {
    /** BIP 173. Reading base 58 takes the square of the length, and whoever asks decides on that. */
    private static final int LONGEST = 90;

    /** @throws IllegalArgumentException when it is no address of this network */
    public Bytes script(String pasted) {
        String address = PastedText.withoutScheme("bitcoin", pasted);
        if (address.length() > LONGEST) {
            throw wrong(address, "it has " + address.length() + " characters, and " + LONGEST + " are the most");
        }
        try {
            return Bytes.wrap(ScriptBuilder.createOutputScript(
                    AddressParser.getDefault(network).parseAddress(address)).program());
        } catch (AddressFormatException invalid) {
            throw wrong(address, otherNetwork(address).map(other -> "it is for " + other).orElse(
                    address.matches("(?i)(bc|tb|bcrt)1.*") ? "its checksum does not fit: it is mistyped or cut off"
                            : invalid.getMessage()));
        }
    }

    /** @param otherwise why, unless it is plainly something else */
    private IllegalArgumentException wrong(String address, String otherwise) {
        String why = address.matches("(?is)(lightning:|ln(bc|tb|url|o1)).*") ? "it is for a Lightning payment"
                : address.contains("?") ? "it is a URI with parameters: give the part before the ?" : otherwise;
        return new IllegalArgumentException("not an address of " + network + ": " + why);
    }

    private static Optional<String> otherNetwork(String address) {
        try {
            Network other = AddressParser.getDefault().parseAddress(address).network();
            return Optional.of(other == BitcoinNetwork.TESTNET ? "testnet or signet" : other.toString());
        } catch (AddressFormatException none) {
            return Optional.empty();
        }
    }

    /** Empty for a script that has no address. */
    Optional<String> address(Bytes script) {
        try {
            return Optional.of(Script.parse(script.toArray()).getToAddress(network).toString());
        } catch (ScriptException | IllegalArgumentException none) {
            return Optional.empty();
        }
    }
}
