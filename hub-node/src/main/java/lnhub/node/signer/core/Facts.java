package lnhub.node.signer.core;

import java.util.List;
import java.util.Map;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;

/**
 * What is found out about one call before it is decided, since decisions wait for each other.
 *
 * @param outputs what bitcoind has said of the inputs that the rules may ask for
 * @param signedByPeer those of its requests whose signature is valid
 */
record Facts(Map<OutPoint, TransactionOutput> outputs, List<SignerRequest> signedByPeer) {
    static final Facts NONE = new Facts(Map.of(), List.of());
}
