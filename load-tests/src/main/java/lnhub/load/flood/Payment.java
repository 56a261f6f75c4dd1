package lnhub.load.flood;

import java.util.List;
import java.util.Optional;
import lnhub.load.peer.SyntheticChannel;
import lnhub.load.peer.SyntheticPeer;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.onion.Attribution;
import lnhub.protocol.onion.BuiltOnion;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.FailureOnion;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * One payment of a flood, from a peer through the hub to another.
 *
 * @param over the payer's channels, in the order in which they are tried
 * @param named the payee's channel that the hub is asked for
 * @param feeMsat what the hub takes
 * @param firstExpiry block height at which the payer's HTLC ends
 * @param finalExpiry the same of the payee's
 * @param dueNanos when it should have left
 * @param measured whether it counts, or only warms the hub up
 * @param retries how many came before this attempt
 */
record Payment(Kind kind, SyntheticPeer payer, List<SyntheticChannel> over, SyntheticPeer payee, SyntheticChannel named,
        long amountMsat, long feeMsat, Bytes32 preimage, Bytes32 hash, long firstExpiry, long finalExpiry,
        BuiltOnion onion, long dueNanos, boolean measured, int retries) {

    enum Kind {
        /** To be settled. */
        PAID,
        /** The payee does not know it. */
        FAILS_AT_PAYEE,
        /** For a channel that the hub does not have. */
        FAILS_AT_HUB,
        /** Its payee lets it wait, and fails it then. */
        HELD
    }

    /** How it went. */
    enum Outcome {
        SETTLED,
        /** As it was made to. */
        FAILED_AS_EXPECTED,
        /** The hub has too much to do, or the payee is away. */
        REFUSED,
        /** Its payer had no room for it. */
        UNSENT,
        WRONG
    }

    /** The same for all its attempts. */
    Flood.Wish wish() {
        return new Flood.Wish(over.getFirst(), named, dueNanos);
    }

    /** @return whether one of the payer's channels had room for it */
    boolean offer() {
        return over.stream().anyMatch(channel -> channel.offer(amountMsat + feeMsat, hash, firstExpiry, onion.onion()));
    }

    Outcome outcome(Settlement settlement) {
        if (settlement instanceof Settlement.Fulfilled(Bytes32 shown, _, _)) {
            return kind == Kind.PAID && Hashes.sha256(shown.unsafeArray()).equals(hash) ? Outcome.SETTLED
                    : Outcome.WRONG;
        }
        Optional<FailureOnion.Attributed> failure = failure(settlement);
        int hop = failure.map(FailureOnion.Attributed::hopIndex).orElse(-1);
        FailureMessage why = failure.map(FailureOnion.Attributed::failure).orElse(null);
        if (hop == 0 && why instanceof FailureMessage.TemporaryChannelFailure) {
            // A hub that has just started says so of channels that it does not know: they may still wake up.
            return kind == Kind.FAILS_AT_HUB ? Outcome.FAILED_AS_EXPECTED : Outcome.REFUSED;
        }
        boolean expected = switch (kind) {
            case PAID -> false;
            case FAILS_AT_PAYEE, HELD ->
                    hop == 1 && why instanceof FailureMessage.IncorrectOrUnknownPaymentDetails;
            case FAILS_AT_HUB -> hop == 0 && why instanceof FailureMessage.UnknownNextPeer;
        };
        return expected ? Outcome.FAILED_AS_EXPECTED : Outcome.WRONG;
    }

    private Optional<FailureOnion.Attributed> failure(Settlement settlement) {
        return settlement instanceof Settlement.Failed failed
                ? FailureOnion.unwrap(onion.sharedSecrets(), failed.reason()) : Optional.empty();
    }

    String describe(Settlement settlement) {
        return payer + " to " + payee + ", " + amountMsat + " msat, " + kind + ": "
                + failure(settlement).map(Object::toString).orElse(settlement.toString());
    }

    /** What the payee answers when it takes the payment: with its hold time, which the hub must pass on. */
    Settlement fulfilment() {
        return new Settlement.Fulfilled(preimage,
                Attribution.add(onion.sharedSecrets().getLast(), Bytes.EMPTY, Bytes.EMPTY, 0));
    }

    /** What the payee answers to a payment that it does not know. */
    Settlement refusal(int height) {
        List<Bytes32> secrets = onion.sharedSecrets();
        return new Settlement.Failed(FailureOnion.create(secrets.getLast(),
                new FailureMessage.IncorrectOrUnknownPaymentDetails(amountMsat, height)));
    }
}
