package lnhub.persistence.kryo;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.persistence.kryo.SingleFundingForms.ClosedV3;
import lnhub.persistence.kryo.SingleFundingForms.FundedV4;
import lnhub.persistence.kryo.SingleFundingForms.ParamsV2;
import lnhub.protocol.channel.AnsweredOffers;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Debts;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.ForwardRecord;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.Accountable;

/**
 * What channels recorded in former versions, most of it before the hub claimed anything on chain. What a spend of the
 * funding output was is not in it: the chain is asked again. An HTLC may have been in any commitment of the peer's from
 * the first on.
 */
final class FormerChannels {
    private FormerChannels() {
    }

    record OfferedV1(long id, long amountMsat, Bytes32 paymentHash, long cltvExpiry, Origin origin, int stage,
            Optional<Htlc.Removal> removal) {
        Htlc.Offered now() {
            return new Htlc.Offered(id, amountMsat, paymentHash, cltvExpiry, origin, stage, removal, 0, 0);
        }
    }

    /** Before it knew the upstream expiry. */
    record OfferedV2(long id, long amountMsat, Bytes32 paymentHash, long cltvExpiry, Origin origin, int stage,
            Optional<Htlc.Removal> removal, long since) {
        Htlc.Offered now() {
            return new Htlc.Offered(id, amountMsat, paymentHash, cltvExpiry, origin, stage, removal, since, 0);
        }
    }

    record AddV2(long id, long amountMsat, Bytes32 paymentHash, long cltvExpiry, Bytes onion, Optional<Origin> origin,
            Optional<PublicKey> pathKey) {
        Update.Add now() {
            return new Update.Add(id, amountMsat, paymentHash, cltvExpiry, onion, origin, pathKey, 0, Accountable.NO);
        }
    }

    record ReceivedV1(long id, long amountMsat, Bytes32 paymentHash, long cltvExpiry, Bytes onion, int stage,
            Optional<Htlc.Removal> removal, Optional<Assignment> assignment, Optional<Settlement> settlement) {
        Htlc.Received now() {
            return new Htlc.Received(id, amountMsat, paymentHash, cltvExpiry, onion, stage, removal, assignment,
                    settlement, 0, Optional.empty());
        }
    }

    /** Before HTLCs inside blinded paths were taken. */
    record ReceivedV2(long id, long amountMsat, Bytes32 paymentHash, long cltvExpiry, Bytes onion, int stage,
            Optional<Htlc.Removal> removal, Optional<Assignment> assignment, Optional<Settlement> settlement,
            long since) {
        Htlc.Received now() {
            return new Htlc.Received(id, amountMsat, paymentHash, cltvExpiry, onion, stage, removal, assignment,
                    settlement, since, Optional.empty());
        }
    }

    record AddV1(long id, long amountMsat, Bytes32 paymentHash, long cltvExpiry, Bytes onion,
            Optional<Origin> origin) {
        Update.Add now() {
            return new Update.Add(id, amountMsat, paymentHash, cltvExpiry, onion, origin);
        }
    }

    record DebtsV1(Map<Origin, Settlement> upstream, Map<ChannelRef, AnsweredOffers> answered,
            Map<Long, ForwardRecord> history) {
        Debts now() {
            return new Debts(upstream, answered, history, new RevokedQueue(0, List.of()));
        }
    }

    record ClosingV1(Funded funded, Bytes transaction, Optional<Bytes32> spentBy) {
        Closing now() {
            return new Closing(funded, transaction);
        }
    }

    /** Before it knew that its negotiation was lost. */
    record ClosingV2(Funded funded, Bytes transaction) {
        Closing now() {
            return new Closing(funded, transaction);
        }
    }

    /** Before it kept a mutual close. */
    record DataLostV2(Funded funded, String reason) {
        DataLost now() {
            return new DataLost(funded, reason);
        }
    }

    record DataLostV1(Funded funded, String reason, Optional<Bytes32> spentBy) {
        DataLost now() {
            return new DataLost(funded, reason);
        }
    }

    record OnChainV1(Funded funded, Optional<Bytes> transaction, Optional<Bytes32> spentBy, String reason) {
        OnChain now() {
            ChainFacts nothing = new ChainFacts(Optional.empty(), Map.of());
            return new OnChain(funded, transaction, reason, false, nothing, List.of(), List.of(), List.of());
        }
    }

    /** Before it knew which HTLCs were failed upstream, and the coins of claims that have ended. */
    record OnChainV2(Funded funded, Optional<Bytes> transaction, String reason, boolean lost, ChainFacts facts,
            List<Long> resolved, List<PublishedClaim> claims) {
        OnChain now() {
            return new OnChain(funded, transaction, reason, lost, facts, resolved, List.of(), claims);
        }
    }

    /** When it remembered the UTXOs of its earlier claims. */
    record OnChainV3(Funded funded, Optional<Bytes> transaction, String reason, boolean lost, ChainFacts facts,
            List<Long> resolved, List<Long> failed, List<PublishedClaim> claims, List<FeeInput> coins) {
        OnChain now() {
            return new OnChain(funded, transaction, reason, lost, facts, resolved, failed, claims);
        }
    }

    record ClosedV1(ParamsV2 params, Debts debts, String how) {
        Closed now() {
            return new ClosedV2(params, debts, how, false).now();
        }
    }

    record ClosedV2(ParamsV2 params, Debts debts, String how, boolean lost) {
        Closed now() {
            return new ClosedV3(params, debts, how, lost, false, Optional.empty()).now();
        }
    }

    record FundingSpentV1(Bytes32 txid, int height) {
        Event.FundingSpent now() {
            return new Event.FundingSpent(txid, Bytes.EMPTY, height, Bytes32.ZEROES,
                    new FundingSpend.Unknown("recorded by an earlier version"));
        }
    }

    /** Before the operator's limit for a mutual close outlasted a restart. */
    record FundedV1(Commitments commitments, Debts debts, Optional<Bytes> fundingTx,
            Optional<ShortChannelId> shortChannelId, boolean remoteReady, Optional<ShortChannelId> remoteAlias,
            Optional<Event.AnnouncementSigned> remoteHalf, Optional<Bytes> localShutdown,
            Optional<Bytes> remoteShutdown, int openedAtHeight) {
        Funded now() {
            return new FundedV4(commitments, debts, fundingTx, shortChannelId, remoteReady, remoteAlias, remoteHalf,
                    localShutdown, remoteShutdown, openedAtHeight, OptionalInt.empty(), OptionalInt.empty(),
                    Optional.empty()).now();
        }
    }

    record ShutdownDecidedV1(Bytes script) {
        Event.ShutdownDecided now() {
            return new Event.ShutdownDecided(script);
        }
    }

    /** Before the operator's rate for it did. */
    record FundedV2(Commitments commitments, Debts debts, Optional<Bytes> fundingTx,
            Optional<ShortChannelId> shortChannelId, boolean remoteReady, Optional<ShortChannelId> remoteAlias,
            Optional<Event.AnnouncementSigned> remoteHalf, Optional<Bytes> localShutdown,
            Optional<Bytes> remoteShutdown, int openedAtHeight, OptionalInt highestClosingPerKw) {
        Funded now() {
            return new FundedV4(commitments, debts, fundingTx, shortChannelId, remoteReady, remoteAlias, remoteHalf,
                    localShutdown, remoteShutdown, openedAtHeight, highestClosingPerKw, OptionalInt.empty(),
                    Optional.empty()).now();
        }
    }

    /** Before it knew who had asked for a mutual close. */
    record FundedV3(Commitments commitments, Debts debts, Optional<Bytes> fundingTx,
            Optional<ShortChannelId> shortChannelId, boolean remoteReady, Optional<ShortChannelId> remoteAlias,
            Optional<Event.AnnouncementSigned> remoteHalf, Optional<Bytes> localShutdown,
            Optional<Bytes> remoteShutdown, int openedAtHeight, OptionalInt highestClosingPerKw,
            OptionalInt chosenClosingPerKw) {
        Funded now() {
            return new FundedV4(commitments, debts, fundingTx, shortChannelId, remoteReady, remoteAlias, remoteHalf,
                    localShutdown, remoteShutdown, openedAtHeight, highestClosingPerKw, chosenClosingPerKw,
                    Optional.empty()).now();
        }
    }

    record ShutdownDecidedV2(Bytes script, OptionalInt highestPerKw) {
        Event.ShutdownDecided now() {
            return new Event.ShutdownDecided(script, highestPerKw, OptionalInt.empty());
        }
    }

    /** Before it knew what those before it had paid. */
    record PublishedClaimV1(Bytes32 txid, Bytes transaction, List<OutPoint> outputs, List<FeeInput> coins, long feeSat,
            long feeratePerKw, int height) {
        PublishedClaim now() {
            return new PublishedClaim(txid, transaction, outputs, coins, feeSat, feeratePerKw, height);
        }
    }

    /** When each remembered the coins of those before it, which ended with it. */
    record PublishedClaimV2(Bytes32 txid, Bytes transaction, List<OutPoint> outputs, List<FeeInput> coins, long feeSat,
            long feeratePerKw, int height, long highestFeeSat, List<FeeInput> formerCoins) {
        PublishedClaim now() {
            return new PublishedClaim(txid, transaction, outputs, coins, feeSat, feeratePerKw, height);
        }
    }

    /** When each remembered the highest fee of those before it. */
    record PublishedClaimV3(Bytes32 txid, Bytes transaction, List<OutPoint> outputs, List<FeeInput> coins, long feeSat,
            long feeratePerKw, int height, long highestFeeSat) {
        PublishedClaim now() {
            return new PublishedClaim(txid, transaction, outputs, coins, feeSat, feeratePerKw, height);
        }
    }

    /** Before attribution_data. */
    record FulfilledV1(Bytes32 preimage) {
    }

    /** Before fulfillment_payload. */
    record FulfilledV2(Bytes32 preimage, Bytes attribution) {
    }

    /** Before receipts. */
    record DebtsV2(Map<Origin, Settlement> upstream, Map<ChannelRef, AnsweredOffers> answered,
            Map<Long, ForwardRecord> history, RevokedQueue revoked) {
        static DebtsV2 of(Debts now) {
            return new DebtsV2(now.upstream(), now.answered(), now.history(), now.revoked());
        }

        Debts now() {
            return new Debts(upstream, answered, history, revoked);
        }
    }

    record FailedV1(Bytes reason) {
    }

    /** Before hold times and blinded paths. */
    record ToChannelV1(Bytes32 sharedSecret, ChannelRef outgoing, long amountOutMsat, List<ChannelRef> refused) {
        Assignment.ToChannel now() {
            return new Assignment.ToChannel(sharedSecret, outgoing, amountOutMsat, refused);
        }
    }

    record ToPayeeV1(Bytes32 sharedSecret) {
    }

    static void register(KryoRegistry.Builder table) {
        table.former(Settlement.Fulfilled.class, 1, FulfilledV1.class, old -> new Settlement.Fulfilled(old.preimage));
        table.former(Settlement.Fulfilled.class, 2, FulfilledV2.class,
                old -> new Settlement.Fulfilled(old.preimage, old.attribution));
        table.former(Settlement.Failed.class, 1, FailedV1.class, old -> new Settlement.Failed(old.reason));
        table.former(Assignment.ToChannel.class, 1, ToChannelV1.class, ToChannelV1::now);
        table.former(Assignment.ToPayee.class, 1, ToPayeeV1.class, old -> new Assignment.ToPayee(old.sharedSecret));
        table.former(Htlc.Offered.class, 1, OfferedV1.class, OfferedV1::now);
        table.former(Htlc.Offered.class, 2, OfferedV2.class, OfferedV2::now);
        table.former(Htlc.Received.class, 1, ReceivedV1.class, ReceivedV1::now);
        table.former(Htlc.Received.class, 2, ReceivedV2.class, ReceivedV2::now);
        table.former(Update.Add.class, 1, AddV1.class, AddV1::now);
        table.former(Update.Add.class, 2, AddV2.class, AddV2::now);
        table.former(Debts.class, 1, DebtsV1.class, DebtsV1::now);
        table.former(Debts.class, 2, DebtsV2.class, DebtsV2::now);
        table.former(Funded.class, 1, FundedV1.class, FundedV1::now);
        table.former(Funded.class, 2, FundedV2.class, FundedV2::now);
        table.former(Funded.class, 3, FundedV3.class, FundedV3::now);
        table.former(Event.ShutdownDecided.class, 1, ShutdownDecidedV1.class, ShutdownDecidedV1::now);
        table.former(Event.ShutdownDecided.class, 2, ShutdownDecidedV2.class, ShutdownDecidedV2::now);
        table.former(PublishedClaim.class, 1, PublishedClaimV1.class, PublishedClaimV1::now);
        table.former(PublishedClaim.class, 2, PublishedClaimV2.class, PublishedClaimV2::now);
        table.former(PublishedClaim.class, 3, PublishedClaimV3.class, PublishedClaimV3::now);
        table.former(Closing.class, 1, ClosingV1.class, ClosingV1::now);
        table.former(Closing.class, 2, ClosingV2.class, ClosingV2::now);
        table.former(DataLost.class, 1, DataLostV1.class, DataLostV1::now);
        table.former(DataLost.class, 2, DataLostV2.class, DataLostV2::now);
        table.former(OnChain.class, 1, OnChainV1.class, OnChainV1::now);
        table.former(OnChain.class, 2, OnChainV2.class, OnChainV2::now);
        table.former(OnChain.class, 3, OnChainV3.class, OnChainV3::now);
        table.former(Closed.class, 1, ClosedV1.class, ClosedV1::now);
        table.former(Closed.class, 2, ClosedV2.class, ClosedV2::now);
        table.former(Event.FundingSpent.class, 1, FundingSpentV1.class, FundingSpentV1::now);
    }
}
