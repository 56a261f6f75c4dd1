package lnhub.protocol.signer;

import java.util.List;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** The answer to a {@link SignerRequest}. */
public sealed interface SignerAnswer {

    record Keys(PublicKey fundingKey, Basepoints basepoints) implements SignerAnswer {
    }

    record Point(long number, PublicKey point) implements SignerAnswer {
    }

    /** @param next the point that revoke_and_ack announces: of the commitment two after the revoked one */
    record Revocation(Bytes32 secret, Point next) implements SignerAnswer {
    }

    /** Empty for a request that only validates. */
    record Signatures(List<Signature> signatures) implements SignerAnswer {
    }

    /** Of a wallet's inputs, each serialised as a transaction has it. */
    record Witnesses(List<Bytes> witnesses) implements SignerAnswer {
    }

    /** An {@link AddressSignature}. */
    record SignedMessage(Bytes signature) implements SignerAnswer {
    }

    /**
     * Only from a validating signer, and to any request. Nothing has changed.
     *
     * @param outdated whether the channel has gone past the request, as when its former host wakes from a freeze
     */
    record Refused(Rule rule, String reason, boolean outdated) implements SignerAnswer {
        public Refused(Rule rule, String reason) {
            this(rule, reason, false);
        }

        /** Whether an honest hub gets it too, so that it is no reason for an alert. */
        public boolean isExpected() {
            return outdated || rule.awaitsChain();
        }
        /** For the operator. */
        public String text() {
            return "the signer refuses (" + rule.label() + "): " + reason;
        }
    }
}
