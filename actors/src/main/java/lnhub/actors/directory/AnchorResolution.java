package lnhub.actors.directory;

import java.sql.SQLException;
import java.util.Optional;
import lnhub.persistence.kryo.Capability;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.enforcement.Resolution;
import lnhub.protocol.claims.AnchorClaim;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FundedChannel;
import lnhub.protocol.units.Bytes32;

/** What became of our anchor. Channels do not watch it, but a CPFP child is a transaction of the wallet. */
public final class AnchorResolution {
    /** From then on anybody may sweep it (BOLT 3, "to_local_anchor and to_remote_anchor Output"). */
    private static final int OURS_FOR_BLOCKS = 16;

    private AnchorResolution() {
    }

    /** Empty if the commitment has no anchor of ours, or the wallet is bitcoind's and its transactions are unknown. */
    public static Optional<Resolution> of(Closed channel, ClosingTransactions.Spender commitment,
            WalletTransactions wallet, ClusterVersion version) throws SQLException {
        ChannelParams params = channel.params();
        Optional<Claim> ours = AnchorClaim.of(new FundedChannel(params.localCommitment(channel.funding()),
                params.remoteCommitment(channel.funding()), params.local().basepoints(), params.remote().basepoints()),
                commitment.transaction());
        if (ours.isEmpty() || !version.allows(Capability.ANCHOR_RESOLUTIONS) || !wallet.areListed()) {
            return Optional.empty();
        }
        Claim anchor = ours.get();
        Optional<Bytes32> child = wallet.claims(commitment.height(), commitment.height() + OURS_FOR_BLOCKS, false, 0,
                        WalletTransactions.MAX_LIMIT).stream().filter(row -> !row.raw().isEmpty()
                        && ChainTransaction.parse(row.raw()).inputSpending(anchor.outPoint()).isPresent())
                .map(WalletTransactions.Row::txid).findFirst();
        return Optional.of(new Resolution(Resolution.Type.ANCHOR,
                child.isPresent() ? Resolution.Outcome.CLAIMED : Resolution.Outcome.UNCLAIMED, anchor.outPoint(),
                anchor.amountSat(), child));
    }
}
