package lnhub.protocol.channel;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.Message;

/** What a decision wants done; data only, so that two decisions can be compared. */
public sealed interface Effect {

    /** Binds us to something. Only a decision that records an event can carry one. */
    sealed interface Binding extends Effect {
    }

    /** Can be lost, repeated or made up without harm. */
    sealed interface Unbinding extends Effect {
    }

    /**
     * A funding_created, funding_signed, commitment_signed, revoke_and_ack, tx_signatures or signature of a mutual
     * close for the first time, or a channel_reestablish.
     */
    record SendBinding(Message message) implements Binding {
    }

    /**
     * The same, once the signer has signed it, or given its secret. A transaction goes back to the channel instead.
     * None of a decision's effects runs before the signer has answered all of its requests.
     */
    record SignBinding(Unsigned unsigned) implements Binding {
    }

    record PublishTx(Bytes transaction) implements Binding {
    }

    /** @param publication a transaction that takes outputs */
    record PublishClaim(Publication publication) implements Binding {
    }

    /** Any other message, or one that durable state already explains. */
    record Send(Message message) implements Unbinding {
    }

    /** The same with a signature. So is a sweep, which binds nobody until it is recorded and published. */
    record Sign(Unsigned unsigned) implements Unbinding {
    }

    /** A request whose answer completes nothing. */
    record TellSigner(SignerRequest request) implements Unbinding {
    }

    /** Ping the peer. @param overNewConnection whether over the connection that is not in use yet */
    record Ping(boolean overNewConnection) implements Unbinding {
    }

    /** The new connection takes the place of the one in use, if any. */
    record UseNewConnection() implements Unbinding {
    }

    record CloseNewConnection(String reason) implements Unbinding {
    }

    /** Publish again what was recorded before. */
    record PublishAgain(Bytes transaction) implements Unbinding {
    }

    record PublishClaimAgain(Publication publication) implements Unbinding {
    }

    /** Warn the peer and drop the connection; nothing durable changes. */
    record Disconnect(String reason) implements Unbinding {
    }

    /**
     * Ask for a {@link Command.Sign}.
     *
     * @param patience 0: at once; else how many signatures would be made for few updates, so that waiting for more of
     *     them is worth the longer the greater it is
     * @param afterMs for how long to wait in any case
     */
    record RequestSign(int patience, int afterMs) implements Unbinding {
    }

    /** Ask the wallet for a funding transaction. */
    record FundChannel(Bytes script, long amountSat, int feeratePerKw, CoinChoice coins) implements Unbinding {
    }

    /**
     * What must be done before we sign a splice: check that the peer's inputs are confirmed, lease and sign the
     * wallet's, and write the candidate to {@code channel.backup}. Answered with {@link Command.SplicePrepared}.
     */
    record PrepareSplice(SharedTransaction transaction) implements Unbinding {
    }

    /** Tell with {@link Command.FundingFound} whether a block or the mempool has the funding transaction. */
    record FindFunding(OutPoint funding) implements Unbinding {
    }

    /** The funding transaction will not be published: its inputs are free again. */
    record ReleaseFunding(Bytes transaction) implements Unbinding {
    }

    /**
     * Tell when the funding output is {@code depth} deep, and when it is spent.
     *
     * @param sinceHeight no earlier block can have spent it
     * @param place where the channel has been told that it is
     * @param promised whether the channel has only its peer's word for it
     * @param splice whether it is a splice that is not buried: if that is gone, the channel asks for its parent
     */
    record WatchFunding(OutPoint funding, Bytes script, long capacitySat, int depth, int sinceHeight,
            Optional<ShortChannelId> place, boolean promised, boolean splice) implements Unbinding {
        public WatchFunding(OutPoint funding, Bytes script, long capacitySat, int depth, int sinceHeight,
                Optional<ShortChannelId> place, boolean promised) {
            this(funding, script, capacitySat, depth, sinceHeight, place, promised, false);
        }
    }

    /**
     * Tell when any of these is spent, also if it was between {@code fromHeight} and now.
     *
     * @param funding the channel's, which it knows to be spent
     * @param outputs not empty
     * @param seen blocks that were seen, by height: tell if one of them is not in the chain any more
     * @param taken those that were spent in one of these blocks, as the channel knows: it need not be told again
     */
    record WatchOutputs(OutPoint funding, Set<OutPoint> outputs, int fromHeight, Map<Integer, Bytes32> seen,
            Set<OutPoint> taken) implements Unbinding {
    }

    /** Ask the store for the HTLCs that a revoked commitment of the peer's may have had. */
    record FindRevokedHtlcs(long commitmentNumber) implements Unbinding {
    }

    /** @param firstIndex of the first among all revoked HTLCs of this channel: storing again changes nothing */
    record StoreRevoked(long firstIndex, List<RevokedHtlc> htlcs) implements Unbinding {
    }

    /** A splice is buried: delete the revoked HTLCs whose last commitment has a lower number. */
    record PruneRevoked(long belowNumber) implements Unbinding {
    }

    /** The channel is closed and buried: nothing of it has to be remembered for a penalty any more. */
    record ForgetRevoked() implements Unbinding {
    }

    /** Ask the sweeper for {@link Command.SweepsOrdered}. A list that needs no UTXOs never waits for the wallet. */
    record RequestSweeps(ChannelSweeps sweeps) implements Unbinding {
    }

    /** Ask the wallet where it is paid, and look again at what can be claimed once it has said so. */
    record FindWallet() implements Unbinding {
    }

    /** Something that the operator must know: money may be lost (BOLT 5, "General Requirements"). */
    record Alert(String text) implements Unbinding {
    }

    /** Ask the channel that carries this HTLC on for an outcome: there is no more time. @param height of the chain */
    record TellExpiring(ChannelRef outgoing, long htlcId, int height) implements Unbinding {
    }

    record OfferTo(ChannelRef outgoing, Offer offer) implements Unbinding {
    }

    /** Ask whoever decides outside this node whether an HTLC goes on. */
    record Hold(HeldForward forward) implements Unbinding {
    }

    /** An HTLC for this node itself. */
    record Deliver(long htlcId, Bytes32 paymentHash, long amountMsat, long cltvExpiry, HopPayload.Final payload)
            implements Unbinding {
        /** The same when no preimage would claim it any more: whoever holds it gives its payment back. */
        public Deliver gone() {
            return new Deliver(htlcId, paymentHash, amountMsat, 0, payload);
        }

        public boolean isGone() {
            return cltvExpiry == 0;
        }
    }

    /** For the HTLC's invoice, which answers with {@link Command.ForwardsStored}. */
    record SendReceipt(Receipt receipt) implements Unbinding {
    }

    /** Send {@link Command.FailDelayed} after a random time. */
    record DelayFailure(long htlcId) implements Unbinding {
    }

    record TellTaken(Origin origin) implements Unbinding {
    }

    record TellRefused(Origin origin, Bytes failure) implements Unbinding {
    }

    record SettleUpstream(Origin origin, Settlement settlement) implements Unbinding {
    }

    /** The outcome of an incoming HTLC is durable here: whoever told it may forget it. */
    record AckSettlement(ChannelRef outgoing, long htlcId) implements Unbinding {
    }

    record AskFloor(ChannelRef incoming) implements Unbinding {
    }

    record TellFloor(ChannelRef outgoing, long floor) implements Unbinding {
    }

    record StoreForwards(List<ForwardRecord> forwards) implements Unbinding {
    }

    /** Both halves are there: the network may know of the channel. */
    record AnnounceChannel(ChannelAnnouncement announcement, long capacitySat, OutPoint funding)
            implements Unbinding {
    }

    /** From now on the peer speaks of the channel by this id. */
    record ChannelIdAssigned(Bytes32 temporaryChannelId, Bytes32 channelId) implements Unbinding {
    }

    /** Whoever asked for something waits for this. */
    record Answer(Outcome outcome) implements Unbinding {
    }

    /** How something that was asked for went on. */
    sealed interface Outcome {
        /** The peer has agreed to a channel whose funding comes from outside, and must pay this. */
        record FundingWanted(ChannelRef ref, Bytes script, long amountSat) implements Outcome {
        }

        /** The peer has signed for what is in the channel, which is recorded. Somebody else publishes the funding. */
        record Agreed(OutPoint funding) implements Outcome {
        }

        record FundingPublished(OutPoint funding) implements Outcome {
        }

        record Ready(ShortChannelId shortChannelId) implements Outcome {
        }

        record ClosePublished(Bytes32 txid) implements Outcome {
        }

        record Refused(String reason) implements Outcome {
        }

        /** Nothing more will be heard of an opening, and nobody can promise that it has ended. */
        record Uncertain(String reason) implements Outcome {
        }
    }
}
