package lnhub.actors.api;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.CurrentCommitments;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * @param closingTxid the one in a block, else in the mempool, else ours @param closingTransaction the same, signed
 * @param limboSat ours, in outputs that nobody has spent yet
 * @param recoveredSat ours, in outputs that we have spent: it is in the wallet, or will be when that confirms
 * @param maturityHeight the first block that may have the claim of our balance, 0 when unknown or claimed
 * @param htlcs of {@code limboSat}, what is in HTLCs
 * @param claims of a channel that was closed by force, all of {@code limboSat} that is known in outputs
 * @param commitments of a channel that waits for its close
 */
public record PendingChannel(PendingState state, OutPoint channelPoint, PublicKey remoteNodeId, long capacitySat,
        long localMsat, long remoteMsat, long localReserveSat, long remoteReserveSat, boolean initiator,
        boolean announced, CommitmentFormat format, long commitFeeSat, int commitWeight, int feeratePerKw,
        Optional<Bytes32> closingTxid, Optional<Bytes> closingTransaction, int confirmationsNeeded, long limboSat,
        long recoveredSat, int maturityHeight, List<PendingHtlc> htlcs, List<PendingClaim> claims,
        Optional<CurrentCommitments> commitments) {
}
