package lnhub.protocol.transactions;

import lnhub.protocol.crypto.PublicKey;

/** The points from which one side's keys in every commitment derive (BOLT 3, "Key Derivation"). */
public record Basepoints(PublicKey revocation, PublicKey payment, PublicKey delayedPayment, PublicKey htlc) {
}
