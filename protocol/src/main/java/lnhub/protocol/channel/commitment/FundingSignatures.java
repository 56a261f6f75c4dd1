package lnhub.protocol.channel.commitment;

import java.util.List;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes32;

/** The peer's signatures of our commitment on the output of one splice transaction. */
public record FundingSignatures(Bytes32 txid, Signature signature, List<Signature> htlcSignatures) {
}
