package lnhub.node.seed;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import lnhub.ops.access.DataFiles;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.SecretMaster;
import lnhub.protocol.signer.HubKeys;
import lnhub.protocol.signer.ToolKeys;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wallet.WalletAccounts;
import org.bitcoinj.base.Base58;

/**
 * The file in which a hub with a validating signer has its {@link HubKeys}, in the place of a seed. Each line is a name
 * and a value. Keys are in Base58Check, so that damage is noticed; the seed's day is plain, for the operator to change.
 */
public final class HubKeysFile {
    public static final String NAME = "hub-keys.txt";
    private static final String NODE_KEY = "node-key";
    private static final String SECRETS = "secret-master";
    private static final String SEED_ID = "seed-id";
    private static final String WALLET = "wallet-xpub";
    private static final String TAPROOT = "taproot-xpub";
    private static final String SEED_MADE = "seed-made";
    private static final String FAMILY = "lnd-family-";

    private HubKeysFile() {
    }

    /** Whether there is one, or may be: a disk with errors, or a dead link, does not show it. */
    public static boolean isIn(Path folder) {
        return !Files.notExists(folder.resolve(NAME), LinkOption.NOFOLLOW_LINKS);
    }

    /** For the owner alone. A crash leaves the file as it was, or whole. It replaces whatever is there. */
    public static void write(Path folder, HubKeys keys) throws IOException {
        Map<String, String> values = new LinkedHashMap<>();
        values.put(NODE_KEY, encode(keys.nodeKey().unsafeArray()));
        values.put(SECRETS, encode(keys.secrets().key().unsafeArray()));
        values.put(SEED_ID, encode(keys.seedId().unsafeArray()));
        values.put(WALLET, keys.segwitXpub());
        values.put(TAPROOT, keys.taprootXpub());
        new TreeMap<>(keys.lndFamilies()).forEach((family, key) ->
                values.put(FAMILY + family, encode(key.encode().unsafeArray())));
        keys.seedMade().ifPresent(day -> values.put(SEED_MADE, day.toString()));
        String text = values.entrySet().stream().map(line -> line.getKey() + " " + line.getValue() + "\n")
                .collect(Collectors.joining());
        DataFiles.write(folder.resolve(NAME), text.getBytes(StandardCharsets.US_ASCII), true);
    }

    /**
     * @param mainnet or else a test network
     * @throws IOException also when it is damaged, or is for the other kind of network; it never repeats a key
     */
    public static HubKeys read(Path folder, boolean mainnet) throws IOException {
        Path file = folder.resolve(NAME);
        Map<String, String> values = new HashMap<>();
        SeedText.decode(file.toString(), Files.readAllBytes(file)).lines().map(line -> line.strip().split("\\s+", 2))
                .forEach(line -> values.put(line[0], line.length == 2 ? line[1] : ""));
        if (values.getOrDefault(WALLET, "").startsWith(mainnet ? "tpub" : "xpub")) {
            throw new IOException(file + " is for " + (mainnet ? "a test network" : "mainnet") + ": check hub.network");
        }
        try {
            return parse(values);
        } catch (IllegalArgumentException damaged) {
            throw new IOException(file + " is damaged: " + damaged.getMessage() + ". Copy it from another process of"
                    + " the node, or from the signer's machine");
        }
    }

    private static HubKeys parse(Map<String, String> values) {
        Map<Integer, LndRootKey.Family> families = new HashMap<>();
        PrivateKey nodeKey = value(values, NODE_KEY, text -> PrivateKey.wrap(decode(text)));
        PublicKey seedId = value(values, SEED_ID, text -> PublicKey.wrap(decode(text)));
        if (!nodeKey.publicKey().equals(seedId)) {
            ToolKeys.FAMILIES.forEach(family -> families.put(family,
                    value(values, FAMILY + family, text -> LndRootKey.Family.decode(Bytes.wrap(decode(text))))));
        }
        WalletAccounts wallet =
                new WalletAccounts(value(values, WALLET, text -> text), value(values, TAPROOT, text -> text));
        return new HubKeys(nodeKey, new SecretMaster(value(values, SECRETS, text -> PrivateKey.wrap(decode(text)))),
                seedId, wallet.segwitXpub(), wallet.taprootXpub(),
                Optional.of(SEED_MADE).filter(values::containsKey).map(name -> value(values, name, LocalDate::parse)),
                families);
    }

    private static <T> T value(Map<String, String> values, String name, Function<String, T> parser) {
        if (!values.containsKey(name)) {
            throw new IllegalArgumentException("the line " + name + " is missing");
        }
        try {
            return parser.apply(values.get(name));
        } catch (IllegalArgumentException | DateTimeException quotesTheValue) {
            throw new IllegalArgumentException("the line " + name + " is not valid");
        }
    }

    private static String encode(byte[] key) {
        return Base58.encodeChecked(0, key);
    }

    private static byte[] decode(String text) {
        byte[] versioned = Base58.decodeChecked(text);
        return Arrays.copyOfRange(versioned, 1, versioned.length);
    }
}
