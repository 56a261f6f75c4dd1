package lnhub.actors.directory;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.persistence.tables.ChannelClosings;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.CommitmentNumber;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** What is to be learned from the transaction that spends a funding output. */
public final class ClosingTransactions {
    /** How far back it is looked for: two weeks, as far as channels are watched over a stop of the node. */
    private static final int MAX_LOOK_BACK = 2_016;

    /** @param height of the block that has it */
    public record Spender(ChainTransaction transaction, int height) {
    }

    private ClosingTransactions() {
    }

    /** The transaction that ends this channel: the one in the chain, else the one we want there. */
    public static Optional<Bytes32> known(ChannelState state) {
        return state instanceof OnChain onChain && onChain.spentBy().isPresent() ? onChain.spentBy()
                : transaction(state).map(ClosingTransactions::txid);
    }

    /** The same with all that is in it. */
    public static Optional<Bytes> transaction(ChannelState state) {
        return switch (state) {
            case Closing closing -> Optional.of(closing.transaction());
            case OnChain spliced when spliced.awaitsCloseOfSplice() -> Optional.empty();
            case OnChain onChain -> onChain.facts().spend().map(ChainFacts.Spend::transaction)
                    .or(onChain::transaction);
            default -> Optional.empty();
        };
    }

    /** The transaction in the chain, if the state has it. */
    public static Optional<Spender> spender(ChannelState state) {
        return state instanceof OnChain onChain ? onChain.facts().spend().map(spend ->
                new Spender(ChainTransaction.parse(spend.transaction()), spend.height())) : Optional.empty();
    }

    /** How the channel seems to end, as far as its state alone tells. */
    public static Optional<CloseKind> expected(Live state) {
        return switch (state) {
            case Closing closing -> Optional.of(CloseKind.COOPERATIVE);
            case OnChain onChain -> Optional.of(onChain.spend().map(ClosingTransactions::kind)
                    .orElse(onChain.transaction().isPresent() && !onChain.lost() ? CloseKind.LOCAL_FORCE
                            : CloseKind.REMOTE_FORCE));
            default -> Optional.empty();
        };
    }

    /**
     * The row of a channel whose close has just confirmed, before {@link DirectoryLog} writes it. What a force close
     * has not swept yet does not count as settled.
     */
    public static ChannelClosings.Closing confirmed(ShownChannel shown) {
        OnChain state = (OnChain) shown.state();
        Funded funded = state.funded();
        CloseKind kind = expected(state).orElseThrow();
        Spender spender = spender(state).orElseThrow();
        return new ChannelClosings.Closing(shown.ref().toHex(), shown.revision(), funded.funding().outPoint(),
                funded.params().remoteNodeId(), funded.routingId(), funded.funding().capacitySat(),
                funded.params().funder(), kind.name(), spender.transaction().txid(), spender.height(),
                kind == CloseKind.COOPERATIVE ? settledSat(spender.transaction(), funded.deliveryScript()) : 0, false,
                funded.localShutdownFirst(), List.of());
    }

    private static CloseKind kind(FundingSpend spend) {
        return switch (spend) {
            case FundingSpend.MutualClose close -> CloseKind.COOPERATIVE;
            case FundingSpend.Ours ours -> CloseKind.LOCAL_FORCE;
            case FundingSpend.Revoked revoked -> CloseKind.BREACH;
            case FundingSpend.Peers peers -> CloseKind.REMOTE_FORCE;
            case FundingSpend.PeersFuture future -> CloseKind.REMOTE_FORCE;
            case FundingSpend.Unknown unknown -> CloseKind.REMOTE_FORCE;
        };
    }

    private static Bytes32 txid(Bytes transaction) {
        return ChainTransaction.parse(transaction).txid();
    }

    /**
     * A commitment shows its number (BOLT 3, "Commitment Transaction"), a mutual close does not; of the peer's
     * commitments, one that was revoked is a breach.
     *
     * @param expected by the channel's state
     * @param before the channel's last state before it ended, if it is known
     */
    static CloseKind kind(ChainTransaction transaction, ChannelParams params, CloseKind expected,
            Optional<Live> before) {
        var funder = params.funder() ? params.local() : params.remote();
        var fundee = params.funder() ? params.remote() : params.local();
        OptionalLong number = CommitmentNumber.read(transaction.inputs().getFirst().sequence(), transaction.lockTime(),
                funder.basepoints().payment(), fundee.basepoints().payment());
        if (number.isEmpty()) {
            return CloseKind.COOPERATIVE;
        }
        if (expected == CloseKind.LOCAL_FORCE) {
            return CloseKind.LOCAL_FORCE;
        }
        boolean revoked = before.map(live -> number.getAsLong() < live.funded().commitments().remote().number())
                .orElse(expected == CloseKind.BREACH);
        return revoked ? CloseKind.BREACH : CloseKind.REMOTE_FORCE;
    }

    /** What a mutual close pays to our closing script. */
    static long settledSat(ChainTransaction transaction, Bytes deliveryScript) {
        return transaction.outputs().stream().filter(output -> output.scriptPubkey().equals(deliveryScript))
                .mapToLong(TransactionOutput::amountSat).sum();
    }

    /**
     * Looks for the spender backwards from {@code height}; empty when the last two weeks do not have it, as far as
     * their blocks are kept: one that was pruned does not come back.
     */
    static CompletionStage<Optional<Spender>> find(Chain chain, OutPoint funding, int height) {
        return find(chain, funding, height, Math.max(0, height - MAX_LOOK_BACK)).exceptionallyCompose(failure ->
                ChainException.is(failure, ChainException.Kind.UNKNOWN_BLOCK)
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure));
    }

    private static CompletionStage<Optional<Spender>> find(Chain chain, OutPoint funding, int height, int lowest) {
        if (height < lowest) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return chain.block(height).thenCompose(block -> {
            Optional<Spender> spender = block.flatMap(b -> b.transactions().stream()
                    .filter(tx -> tx.inputs().stream().anyMatch(input -> input.outPoint().equals(funding)))
                    .map(tx -> new Spender(tx, height)).findFirst());
            return spender.isPresent() ? CompletableFuture.completedFuture(spender)
                    : find(chain, funding, height - 1, lowest);
        });
    }
}
