package lnhub.protocol.onion;

/** What became of a hop's payload. */
public sealed interface PayloadResult {

    record Valid(HopPayload payload) implements PayloadResult {
    }

    /** It has encrypted_recipient_data, and is read by the rules of blinded paths. */
    record Blinded() implements PayloadResult {
    }

    /** To be sent back to the sender with update_fail_htlc. */
    record Invalid(FailureMessage.InvalidOnionPayload failure) implements PayloadResult {
    }
}
