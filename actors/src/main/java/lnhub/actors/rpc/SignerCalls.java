package lnhub.actors.rpc;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.signer.SignDescriptor;
import lnhub.protocol.signer.ToolKeys;
import lnhub.protocol.signer.ToolKeys.Locator;
import lnhub.protocol.transactions.Sighashes;
import lnhub.protocol.units.Bytes;

/** Hands out and finds the keys of lnd's tools, and signs transactions with them. */
public final class SignerCalls {
    /** Where a family begins if the node came from lnd and the import did not read lnd's index. */
    private static final int AFTER_LND = ToolKeys.SEARCHED;
    private static final Set<Integer> STATIC_ADDRESS_FAMILIES = Set.of(42060, 42061, 42062);

    private final ApiServices services;
    private final ToolKeys keys;

    /** A key as a client names it: by its locator, its public key, or both. */
    public record KeyName(Optional<Locator> locator, Optional<PublicKey> publicKey) {
    }

    public record Input(KeyName key, SignDescriptor descriptor) {
    }

    public SignerCalls(ApiServices services, ToolKeys keys) {
        this.services = services;
        this.keys = keys;
    }

    public NodeSigner identity() {
        return services.nodeSigner();
    }

    public PublicKey nodeId() {
        return services.facts().nodeId();
    }

    /** Whether it is this node, or one with a channel in the graph. */
    public boolean isKnownNode(PublicKey nodeId) {
        return nodeId.equals(nodeId()) || services.graph().hasCheckedChannel(nodeId);
    }

    /** A key that no process has handed out before. */
    public CompletionStage<Locator> nextKey(int family) {
        // Loop stores a static address before it calls ImportTapscript, and shows it even if that call has failed.
        if (STATIC_ADDRESS_FAMILIES.contains(family)) {
            throw Refusals.precondition("key_family " + family + " gets no new keys: it is for Loop's static"
                    + " addresses, and the wallet cannot watch their deposits (ImportTapscript)");
        }
        return services.tables().ask(() ->
                new Locator(family, services.tables().keyFamilies().take(family, firstIndex())));
    }

    public CompletionStage<Locator> locate(KeyName key) {
        return services.tables().ask(() -> locate(List.of(key)).apply(key));
    }

    /** @return a signature for each input, or none at all */
    public CompletionStage<List<Bytes>> sign(Sighashes transaction, List<Input> inputs) {
        return services.tables().ask(() -> {
            Function<KeyName, Locator> locators = locate(inputs.stream().map(Input::key).toList());
            return inputs.stream().map(input -> Refusals.read("input " + input.descriptor.inputIndex(),
                    input.descriptor, each -> keys.signInput(locators.apply(input.key), each, transaction))).toList();
        });
    }

    /** One search for all keys that need one. Blocks. The function refuses a key that was not found. */
    private Function<KeyName, Locator> locate(List<KeyName> names) throws SQLException {
        Set<PublicKey> wanted = names.stream().filter(name -> name.locator.isEmpty())
                .map(name -> name.publicKey.orElseThrow()).collect(Collectors.toSet());
        Map<PublicKey, Locator> found = wanted.isEmpty() ? Map.of() : keys.find(wanted, counts());
        return name -> {
            Locator locator = name.locator.or(() -> name.publicKey.map(found::get)).orElseThrow(() ->
                    Refusals.notFound("the key " + name.publicKey.orElseThrow() + " is not among those that"
                            + " DeriveNextKey has handed out: name it by key_loc"));
            Refusals.check(name.publicKey.map(key -> key.equals(keys.publicKey(locator))).orElse(true),
                    "raw_key_bytes is not the key of key_loc");
            return locator;
        };
    }

    private Map<Integer, Integer> counts() throws SQLException {
        Map<Integer, Integer> counts = new HashMap<>(services.tables().keyFamilies().nextIndexes());
        ToolKeys.FAMILIES.forEach(family -> counts.putIfAbsent(family, firstIndex()));
        return counts;
    }

    private int firstIndex() {
        return keys.areFromLnd() ? AFTER_LND : 0;
    }
}
