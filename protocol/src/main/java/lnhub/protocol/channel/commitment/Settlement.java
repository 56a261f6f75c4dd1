package lnhub.protocol.channel.commitment;

import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** How an HTLC ends. */
public sealed interface Settlement {

    /** @param payload the fulfillment_payload (BOLT 4, "Successful Payments"); empty if there is none */
    record Fulfilled(Bytes32 preimage, Bytes attribution, Bytes payload) implements Settlement {
        public Fulfilled(Bytes32 preimage, Bytes attribution) {
            this(preimage, attribution, Bytes.EMPTY);
        }

        public Fulfilled(Bytes32 preimage) {
            this(preimage, Bytes.EMPTY);
        }
    }

    /** Failed by the peer we offered it to. @param reason the onion-encrypted failure as received (BOLT 4) */
    record Failed(Bytes reason, Bytes attribution) implements Settlement {
        public Failed(Bytes reason) {
            this(reason, Bytes.EMPTY);
        }
    }

    /** The peer we offered it to could not read its onion. @param failureCode as received; it should have BADONION */
    record FailedMalformed(int failureCode, Bytes32 sha256OfOnion) implements Settlement {
    }

    /** Failed by this node before it was ever offered on. @param failure an encoded failure message (BOLT 4), clear */
    record Rejected(Bytes failure) implements Settlement {
    }

    /** To be shown only, or where no peer is told any more. */
    default Settlement withoutOnion() {
        return this instanceof Failed ? new Failed(Bytes.EMPTY) : withoutAttribution();
    }

    /** Its attribution_data (BOLT 4, "Returning Errors"); empty if there is none. */
    default Bytes attribution() {
        return Bytes.EMPTY;
    }

    /** The bytes of its reason or fulfillment_payload. */
    default int onionLength() {
        return switch (this) {
            case Fulfilled fulfilled -> fulfilled.payload.length();
            case Failed failed -> failed.reason.length();
            case FailedMalformed _, Rejected _ -> 0;
        };
    }

    /** And without a fulfillment_payload. */
    default Settlement withoutAttribution() {
        return switch (this) {
            case Fulfilled fulfilled -> new Fulfilled(fulfilled.preimage);
            case Failed failed -> new Failed(failed.reason);
            case FailedMalformed _, Rejected _ -> this;
        };
    }

    default boolean isFulfilled() {
        return this instanceof Fulfilled;
    }
}
