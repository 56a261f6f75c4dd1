/**
 * Blinded paths (BOLT 4, "Route Blinding"): their encoding, what their encrypted data says, and what it means for an
 * HTLC. The keys and the encryption are in {@code onion}.
 */
package lnhub.protocol.blinding;
