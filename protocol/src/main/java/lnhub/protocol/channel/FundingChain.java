package lnhub.protocol.channel;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.channel.candidates.PendingSplice;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/**
 * A channel's funding outputs while a splice is pending: the parent, and the candidates that spend it. The chain
 * decides which of them a commitment can spend. Without a pending splice every answer is the channel's one funding.
 */
public record FundingChain(Funded funded) {
    /** What is so deep is taken to stay. */
    private static final int REORGANISED_BLOCKS = 6;

    /** The output that the chain has unspent, unless the channel is closed: the confirmed candidate, or the parent. */
    public Funding tip() {
        return funded.splices().pending().map(splice -> at(splice.confirmed().map(PendingSplice.Confirmation::txid)
                .orElse(splice.parent().txid()))).orElse(funded.funding());
    }

    /** The output that a force close spends. After the lock no other has our latest commitment. */
    public Funding enforceable() {
        return funded.splices().pending().flatMap(PendingSplice::locked).map(this::at).orElseGet(this::tip);
    }

    /** The output that a backup starts from. */
    public Funding root() {
        return funded.splices().pending().map(splice -> at(splice.parent().txid())).orElse(funded.funding());
    }

    /** Whether the peer has signed a commitment of ours on this transaction's output. */
    public boolean hasCommitmentOn(Bytes32 txid) {
        return signed().anyMatch(funding -> funding.txid().equals(txid));
    }

    private Stream<Funding> signed() {
        return Stream.concat(funded.commitments().fundings().stream(),
                funded.splices().pending().stream().flatMap(splice -> splice.retired().stream()));
    }

    Funding at(Bytes32 txid) {
        return Stream.concat(signed(), funded.splices().attempts().stream().map(SpliceAttempt::funding))
                .filter(funding -> funding.txid().equals(txid)).findFirst().orElseThrow();
    }

    /** The channel on this output alone, with its balances there; all other fundings are retired. */
    private Funded only(Funding funding) {
        if (funded.splices().pending().isEmpty()) {
            return funded;
        }
        List<Funding> others = signed().filter(other -> !other.txid().equals(funding.txid())).toList();
        return funded.with(funded.commitments().on(funding))
                .with(funded.splices().with(funded.splices().pending().map(splice -> splice.withRetired(others))));
    }

    public Funded onTip() {
        return only(tip());
    }

    public Funded onEnforceable() {
        return only(enforceable());
    }

    /** The watcher follows one output at a time: when a candidate spends the parent, it is asked for the candidate. */
    Effect.WatchFunding watch() {
        Funding tip = tip();
        Optional<PendingSplice.Confirmation> splice = funded.splices().pending().flatMap(PendingSplice::confirmed);
        int height = splice.map(PendingSplice.Confirmation::height)
                .or(() -> tip.shortChannelId().map(ShortChannelId::blockHeight)).orElse(funded.openedAtHeight());
        // Since the height was recorded the blocks just below it may have given way.
        return new Effect.WatchFunding(tip.outPoint(), tip.output().scriptPubkey(), tip.capacitySat(),
                splice.isPresent() ? 1 : funded.params().minimumDepth(), Math.max(0, height - REORGANISED_BLOCKS),
                tip.shortChannelId().filter(_ -> splice.isEmpty()), funded.awaitsFunding(), splice.isPresent());
    }
}
