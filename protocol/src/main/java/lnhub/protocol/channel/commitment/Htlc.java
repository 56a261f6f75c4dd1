package lnhub.protocol.channel.commitment;

import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Accountable;

/** An HTLC in a channel, with the stage its addition and, if proposed, its removal have reached. */
public sealed interface Htlc {
    long id();

    long amountMsat();

    Bytes32 paymentHash();

    long cltvExpiry();

    int stage();

    Optional<Removal> removal();

    /** The first of the peer's commitments that has it, {@link #NEVER} before there is one. */
    long since();

    /** The {@link #since} of an HTLC that no commitment of the peer's has yet. */
    long NEVER = -1;

    /** @param stage of the removal, an update of the side that did not offer the HTLC */
    record Removal(int stage, Settlement settlement) {
        Removal withoutOnion() {
            return new Removal(stage, settlement.withoutOnion());
        }
    }

    /**
     * One that we offered.
     *
     * @param upstreamExpiry of the incoming HTLC of a forward; 0 for a payment of our own, and where it is not known
     */
    record Offered(long id, long amountMsat, Bytes32 paymentHash, long cltvExpiry, Origin origin, int stage,
            Optional<Removal> removal, long since, long upstreamExpiry) implements Htlc {

        Offered at(int stage, Optional<Removal> removal) {
            return new Offered(id, amountMsat, paymentHash, cltvExpiry, origin, stage, removal, since, upstreamExpiry);
        }

        Offered since(long number) {
            return new Offered(id, amountMsat, paymentHash, cltvExpiry, origin, stage, removal, number, upstreamExpiry);
        }
    }

    /**
     * One that the peer offered.
     *
     * @param onion as received, 1366 bytes
     * @param assignment where it was sent on to, once that is decided
     * @param settlement what its outcome is to be, recorded while it could not be proposed to the peer
     * @param pathKey of an HTLC inside a blinded path (BOLT 4, "Route Blinding")
     */
    record Received(long id, long amountMsat, Bytes32 paymentHash, long cltvExpiry, Bytes onion, int stage,
            Optional<Removal> removal, Optional<Assignment> assignment, Optional<Settlement> settlement, long since,
            Optional<PublicKey> pathKey, Accountable accountable) implements Htlc {

        /** One that came without the signal. */
        public Received(long id, long amountMsat, Bytes32 paymentHash, long cltvExpiry, Bytes onion, int stage,
                Optional<Removal> removal, Optional<Assignment> assignment, Optional<Settlement> settlement,
                long since, Optional<PublicKey> pathKey) {
            this(id, amountMsat, paymentHash, cltvExpiry, onion, stage, removal, assignment, settlement, since,
                    pathKey, Accountable.NO);
        }

        Received at(int stage, Optional<Removal> removal) {
            return new Received(id, amountMsat, paymentHash, cltvExpiry, onion, stage, removal, assignment,
                    settlement, since, pathKey, accountable);
        }

        Received withoutOnions() {
            return new Received(id, amountMsat, paymentHash, cltvExpiry, Bytes.EMPTY, stage,
                    removal.map(Removal::withoutOnion), assignment, settlement.map(Settlement::withoutOnion), since,
                    pathKey, accountable);
        }

        Received since(long number) {
            return new Received(id, amountMsat, paymentHash, cltvExpiry, onion, stage, removal, assignment,
                    settlement, number, pathKey, accountable);
        }

        public Received assigned(Assignment assignment) {
            return new Received(id, amountMsat, paymentHash, cltvExpiry, onion, stage, removal,
                    Optional.of(assignment), settlement, since, pathKey, accountable);
        }

        public Received settling(Settlement settlement) {
            return new Received(id, amountMsat, paymentHash, cltvExpiry, onion, stage, removal, assignment,
                    Optional.of(settlement), since, pathKey, accountable);
        }

        /** The preimage, if it is known and may be used: the peer is irrevocably committed to the HTLC. */
        public Optional<Bytes32> preimage() {
            Optional<Settlement> known = removal.map(Removal::settlement).or(() -> settlement);
            return known.orElse(null) instanceof Settlement.Fulfilled f ? Optional.of(f.preimage()) : Optional.empty();
        }

        /** On chain: the channel that was chosen will not carry it. A database may have lost that another does. */
        public boolean isRefused() {
            return settlement.orElse(null) instanceof Settlement.Rejected
                    && assignment.orElse(null) instanceof Assignment.ToChannel;
        }

        /** Whether this outcome is news. The peer is never told of a refusal, so a preimage still counts after it. */
        public boolean takes(Settlement outcome) {
            return settlement.isEmpty() || isRefused() && outcome.isFulfilled();
        }

        public boolean isUndecided() {
            return isCommitted() && settlement.isEmpty();
        }

        /** In both commitments, every earlier one revoked, and not on its way out. */
        public boolean isCommitted() {
            return stage == Stage.IRREVOCABLE && removal.isEmpty();
        }
    }
}
