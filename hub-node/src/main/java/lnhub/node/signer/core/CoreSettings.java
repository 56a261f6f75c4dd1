package lnhub.node.signer.core;

import lnhub.node.signer.store.Database;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.signer.rules.SignerPolicy;

/**
 * What {@link SignerCore} needs to start.
 *
 * @param network as {@code hub.network} names it
 * @param maxStateBytes above this size of its rows the signer serves no hub. Else a stolen one could fill the heap,
 *     and no breach would be punished
 */
public record CoreSettings(Database database, NodeKeys keys, String network, SignerPolicy policy, long maxStateBytes) {
}
