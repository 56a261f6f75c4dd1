package lnhub.node.lnd.records;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.CommitmentNumber;
import lnhub.protocol.transactions.SecretStore;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.WireReader;

/** The record {@code revocation-state-key}: the peer's per-commitment points and secrets, and the seed of ours. */
record RevocationState(PublicKey currentPoint, Bytes32 root, SecretStore secrets, Optional<PublicKey> nextPoint) {

    static RevocationState decode(WireReader in) throws MalformedMessage {
        PublicKey current = in.point("current point");
        Bytes32 root = in.bytes32("shachain root");
        // lnd keeps them as BOLT 3, "Efficient Per-commitment Secret Storage", does, and so does SecretStore.
        List<Bytes32> secrets = new ArrayList<>();
        for (int left = in.u8("number of secrets"); left > 0; left--) {
            in.skip(8, "index of a secret");
            secrets.add(in.bytes32("secret"));
        }
        long count = CommitmentNumber.MAX - in.u64("index of the next secret");
        return new RevocationState(current, root, new SecretStore(count, secrets),
                in.isAtEnd() ? Optional.empty() : Optional.of(in.point("next point")));
    }

    /** Without the shachain root. */
    @Override
    public String toString() {
        return "RevocationState(" + secrets + ")";
    }
}
