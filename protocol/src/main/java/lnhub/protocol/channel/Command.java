package lnhub.protocol.channel;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.channel.candidates.SpliceRequest;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.sweep.SweepOrder;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.OpenChannel;

/** What can be asked of a channel or told to it. */
public sealed interface Command {

    /** A message from the peer on the current connection. */
    record FromPeer(ChannelMessage message) implements Command {
    }

    /** The peer says this channel, or all of them, has failed (BOLT 1, error). @param text what it said, printable */
    record PeerError(String text) implements Command {
    }

    /** The peer warns of something that this channel said (BOLT 1, warning). @param text what it said, printable */
    record PeerWarning(String text) implements Command {
    }

    record Connected(PeerFeatures features) implements Command {
    }

    record Disconnected() implements Command {
    }

    // --- the operator ---

    /**
     * Open a channel of ours.
     *
     * @param temporaryChannelId random, unique to this peer
     * @param closeScript where a mutual close pays us
     */
    record Open(ChannelRef ref, PublicKey remoteNodeId, Bytes32 temporaryChannelId, OpenRequest request,
            CommitmentFormat format, Bytes closeScript) implements Command {
        public Open(ChannelRef ref, PublicKey remoteNodeId, Bytes32 temporaryChannelId, long fundingSat, long pushMsat,
                boolean announce, CommitmentFormat format, Bytes closeScript) {
            this(ref, remoteNodeId, temporaryChannelId, new OpenRequest(fundingSat, pushMsat, announce), format,
                    closeScript);
        }
    }

    /** The same, paid for by coins that the operator has chosen. */
    record OpenFrom(Open open, CoinChoice coins) implements Command {
    }

    /**
     * The same, but whoever asks makes the funding transaction. It is told what that must pay with
     * {@link Effect.Outcome.FundingWanted}, and answers with {@link FundingPrepared}.
     */
    record OpenUnfunded(Open open) implements Command {
    }

    /** Take part in a channel that the peer opens. @param closeScript where a mutual close pays us */
    record Accept(ChannelRef ref, PublicKey remoteNodeId, OpenChannel message, Bytes closeScript, FundeeTerms terms)
            implements Command {
        public Accept(ChannelRef ref, PublicKey remoteNodeId, OpenChannel message, Bytes closeScript) {
            this(ref, remoteNodeId, message, closeScript, FundeeTerms.AS_ALWAYS);
        }
    }

    /**
     * Close together. With a fee rate, to a channel that is closing with option_simple_close: replace its close.
     *
     * @param feeratePerKw what we offer first, if we pay; empty: as the chain estimates
     * @param highestPerKw what we do not go beyond then, whatever the peer wants; empty: as always
     * @param deliveryScript where it pays us; empty: where the channel was opened to
     */
    record Close(OptionalInt feeratePerKw, OptionalInt highestPerKw, Optional<Bytes> deliveryScript)
            implements Command {
        public Close(OptionalInt feeratePerKw, OptionalInt highestPerKw) {
            this(feeratePerKw, highestPerKw, Optional.empty());
        }

        public Close() {
            this(OptionalInt.empty());
        }

        public Close(OptionalInt feeratePerKw) {
            this(feeratePerKw, OptionalInt.empty());
        }
    }

    /**
     * An HTLC that waits for somebody outside this node goes on. Of one that does not wait this means nothing.
     *
     * @param amountMsat what the next node gets; 0: what the sender asks for
     */
    record ResumeHeld(long htlcId, long amountMsat) implements Command {
    }

    /** The same, but it ends here. @param outcome as if another channel had told it */
    record EndHeld(long htlcId, Settlement outcome) implements Command {
    }

    /** Forget the channel, if nothing of ours is in it and it may never be funded. Else this means nothing. */
    record Abandon() implements Command {
    }

    /** Our database is older than what we may have signed since: nothing of ours may be published any more. */
    record DeclareLost(String reason) implements Command {
    }

    /** A backup has this channel. One that is known stays what it is, unless it is lost: see {@link LaterBackup}. */
    record Restore(ChannelParams params, FundingOutput funding, Optional<ShortChannelId> place, int openedAtHeight,
            List<FundingOutput> candidates) implements Command {
        public Restore(ChannelParams params, FundingOutput funding, Optional<ShortChannelId> place,
                int openedAtHeight) {
            this(params, funding, place, openedAtHeight, List.of());
        }
    }

    /** The operator vouches that the state imported from lnd was lnd's latest, see {@link Funded#untrustedImport}. */
    record TrustImport() implements Command {
    }

    /** Close alone, on chain. */
    record ForceClose(String reason) implements Command {
    }

    /**
     * Pay more for a commitment or a mutual close that waits for a block, as long as this process lives.
     *
     * @param feeratePerKw for it and for the transaction that pays for it
     * @param budgetSat what that one may cost
     */
    record Hasten(int feeratePerKw, long budgetSat) implements Command {
    }

    /** Splice, or replace our pending splice. Answered with {@link Effect.Outcome.FundingPublished}, or refused. */
    record Splice(SpliceRequest request) implements Command {
    }

    record ChangeFeerate(int feeratePerKw) implements Command {
    }

    // --- wallet and chain ---

    /** @param transaction signed, for this channel to publish; empty: somebody else does, once all have agreed */
    record FundingPrepared(Bytes transaction, OutPoint funding) implements Command {
    }

    /**
     * The funding transaction that somebody else was to publish is not published, and will never be. Said by whoever
     * knows that: what would be in the channel is lost if it is not so.
     */
    record FundingWithdrawn(String reason) implements Command {
    }

    /** The answer to {@link Effect.PrepareSplice}. @param witnesses of the wallet's inputs, in their order */
    record SplicePrepared(Bytes32 txid, List<Bytes> witnesses) implements Command {
    }

    /** {@link Effect.PrepareSplice} has failed. @param reason for the operator */
    record SpliceUnprepared(Bytes32 txid, String reason) implements Command {
    }

    /** The answer to {@link Effect.PruneRevoked}. */
    record RevokedPruned(long belowNumber) implements Command {
    }

    record FundingFailed(String reason) implements Command {
    }

    /** @param published whether a block or the mempool has the funding transaction */
    record FundingFound(boolean published) implements Command {
    }

    record FundingDeep(ShortChannelId shortChannelId) implements Command {
    }

    /** The funding transaction is not deep in the chain: not yet or, after a reorganisation, not any more. */
    record FundingUnconfirmed() implements Command {
    }

    /** A transaction in the chain spends an output that is watched. @param blockHash in internal byte order */
    record OutputSpent(OutPoint output, Bytes transaction, int height, Bytes32 blockHash) implements Command {
    }

    /** The same in the mempool: it may never confirm, but what it reveals is known. */
    record OutputSpentUnconfirmed(OutPoint output, Bytes transaction) implements Command {
    }

    /** The blocks from this height on are not in the chain any more. */
    record BlocksUndone(int fromHeight) implements Command {
    }

    /** What the store of revoked HTLCs has for a commitment of the peer's. */
    record RevokedHtlcsFound(long commitmentNumber, List<RevokedHtlc> htlcs) implements Command {
    }

    /** The chunk of revoked HTLCs that ends before this index is stored. Of those before it that says nothing. */
    record RevokedStored(long upTo) implements Command {
    }

    /** What was stored of revoked commitments will be deleted, whatever happens. */
    record RevokedForgotten() implements Command {
    }

    /**
     * The chain has been searched for what may have happened while we were away, and that was told.
     *
     * @param height of the tip; all that follows is told as it comes
     */
    record CaughtUp(int height) implements Command {
    }

    /** The answer to {@link Effect.RequestSweeps}, if anything is to be published. */
    record SweepsOrdered(List<SweepOrder> orders) implements Command {
    }

    record NewBlock(int height) implements Command {
    }

    // --- time ---

    /** A channel that we fund has been opening for too long; whoever is told that there is none may open another. */
    record GiveUpOpening(String reason) implements Command {
    }

    // --- other entities of this node ---

    record OfferHtlc(Offer offer) implements Command {
    }

    /**
     * An incoming HTLC must be answered in the next few blocks, or its peer closes the channel it came by.
     *
     * @param height up to which whoever asks knows the chain: a preimage may be in any block up to there
     */
    record UpstreamExpiring(Origin origin, int height) implements Command {
    }

    /** The outgoing HTLC is durable. */
    record OfferTaken(long htlcId, ChannelRef outgoing) implements Command {
    }

    /** @param failure an encoded failure message (BOLT 4) for the sender, should no other channel take it */
    record OfferRefused(long htlcId, ChannelRef outgoing, Bytes failure) implements Command {
    }

    /** The outcome of an incoming HTLC. @param outgoing the channel that carried it on; empty from the payee */
    record Settle(long htlcId, Settlement settlement, Optional<ChannelRef> outgoing) implements Command {
    }

    record SettleAcked(Origin origin) implements Command {
    }

    /** That channel remembers many of our offers, see {@code Floors}. */
    record FloorAsked(ChannelRef outgoing) implements Command {
    }

    /** @param floor the lowest HTLC id that that channel may still offer to this one */
    record FloorTold(ChannelRef incoming, long floor) implements Command {
    }

    /** These incoming HTLCs are in the forwarding history, or their invoices have their receipts. */
    record ForwardsStored(List<Long> htlcIds) implements Command {
    }

    /** The time of an {@link Effect.DelayFailure} is over. */
    record FailDelayed(long htlcId) implements Command {
    }

    // --- itself ---

    /** Time to sign what has been proposed. */
    record Sign() implements Command {
    }

    /** Repeat what is still owed: after a recovery, and now and then. */
    record PayDebts() implements Command {
    }

    /** What the peer's init offers that matters to a channel. @param others that both sides offer */
    record PeerFeatures(boolean anySegwit, boolean upfrontShutdown, boolean largeChannels, boolean anchors,
            Features others) {
        public PeerFeatures(boolean anySegwit, boolean upfrontShutdown, boolean largeChannels, boolean anchors) {
            this(anySegwit, upfrontShutdown, largeChannels, anchors, Features.EMPTY);
        }

        /** A channel that is opened with these sends an empty upfront_shutdown_script, which binds us to none. */
        public PeerFeatures withoutUpfrontShutdown() {
            return new PeerFeatures(anySegwit, false, largeChannels, anchors, others);
        }
    }
}
