package lnhub.protocol.signer;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.SecretMaster;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;

/**
 * The keys that a hub process needs for itself. No key of a channel or of the wallet follows from them, so they are all
 * that a hub with a validating signer has.
 *
 * @param nodeKey     lnd's, for a node that has moved in from there
 * @param seedId      names the seed; it is the node id of a node that is not from lnd
 * @param seedMade    no coin of the wallet is older
 * @param lndFamilies exactly {@link ToolKeys#FAMILIES} for a node from lnd, else empty
 */
public record HubKeys(PrivateKey nodeKey, SecretMaster secrets, PublicKey seedId, String segwitXpub, String taprootXpub,
        Optional<LocalDate> seedMade, Map<Integer, LndRootKey.Family> lndFamilies) {

    public HubKeys {
        if (!lndFamilies.isEmpty() && !lndFamilies.keySet().equals(Set.copyOf(ToolKeys.FAMILIES))) {
            throw new IllegalArgumentException("a node from lnd needs the key families " + ToolKeys.FAMILIES);
        }
        lndFamilies = Map.copyOf(lndFamilies);
    }

    public static HubKeys of(NodeKeys keys, Optional<LocalDate> seedMade) {
        NodeSeed seed = keys.seed();
        Map<Integer, LndRootKey.Family> families = keys.lnd().map(root -> ToolKeys.FAMILIES.stream()
                .collect(Collectors.toMap(family -> family, family -> root.family(keys.mainnet(), family))))
                .orElse(Map.of());
        BitcoinNetwork network = keys.mainnet() ? BitcoinNetwork.MAINNET : BitcoinNetwork.TESTNET;
        return new HubKeys(keys.nodeKey(), seed.secretMaster(), seed.id(),
                seed.walletAccount(keys.mainnet()).serializePubB58(network),
                seed.taprootAccount(keys.mainnet()).serializePubB58(network), seedMade, families);
    }

    /** The same as {@link NodeSeed#secret}. */
    public Bytes32 secret(String purpose) {
        return secrets.secret(purpose);
    }

    public boolean isFromLnd() {
        return !lndFamilies.isEmpty();
    }
}
