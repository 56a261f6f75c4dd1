package lnhub.actors.funding;

import java.util.Optional;
import lnhub.protocol.units.Bytes;

/** What a client does with a channel that it funds by PSBT. */
public sealed interface FundingStep {
    /** @param last whether nothing follows: somebody else publishes a transaction with the same id */
    record Verify(Bytes psbt, boolean last) implements FundingStep {
    }

    /** The signed transaction, in one of two forms. */
    record Finalise(Optional<Bytes> psbt, Optional<Bytes> transaction) implements FundingStep {
    }

    record Cancel() implements FundingStep {
    }
}
