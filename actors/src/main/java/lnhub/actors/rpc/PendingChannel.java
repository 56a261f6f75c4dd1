package lnhub.actors.rpc;

import java.util.List;
import java.util.Optional;
import lnhub.actors.directory.ClosingTransactions;
import lnhub.protocol.channel.Balances;
import lnhub.protocol.channel.CurrentCommitments;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.enforcement.OnChainBalances;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * A channel that is opening or closing.
 *
 * @param funds what is ours on chain; before a close confirms, our whole balance is in limbo
 * @param closeInMempool may be the peer's transaction, or one of ours that the channel has replaced
 * @param commitments of a channel that waits for its close
 */
public record PendingChannel(Stage stage, Live state, Balances balances, OnChainBalances funds,
        Optional<ChainTransaction> closeInMempool, List<PendingClaim> claims,
        Optional<CurrentCommitments> commitments) {

    /** Why a channel is pending. */
    public enum Stage {
        /** The funding is published or about to be, and not deep enough yet. */
        OPENING,
        /** A shutdown is agreed or requested, or a closing transaction is published but not confirmed. */
        WAITING_CLOSE,
        /** A commitment transaction is confirmed, and some of its outputs are unresolved. */
        FORCE_CLOSING
    }

    public OutPoint channelPoint() {
        return state.funded().funding().outPoint();
    }

    /** The one in a block, else in the mempool, else ours. */
    public Optional<Bytes32> closingTxid() {
        return closeInMempool.map(ChainTransaction::txid).or(() -> ClosingTransactions.known(state));
    }

    public Optional<Bytes> closingTransaction() {
        return closeInMempool.map(ChainTransaction::raw).or(() -> ClosingTransactions.transaction(state));
    }

    public int confirmationsNeeded() {
        return stage == Stage.OPENING && !state.funded().localReady() ? state.funded().params().minimumDepth() : 0;
    }
}
