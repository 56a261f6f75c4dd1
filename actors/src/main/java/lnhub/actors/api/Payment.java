package lnhub.actors.api;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** @param preimage once it succeeded. @param feeMsat of the attempts that settled or are in flight */
public record Payment(Bytes32 paymentHash, Optional<Bytes32> preimage, Optional<String> paymentRequest, long amountMsat,
        long feeMsat, PaymentStatus status, PaymentFailure failure, Instant created, long index,
        List<Attempt> attempts, Optional<Bytes32> paymentSecret, Map<Long, Bytes> records) {
}
