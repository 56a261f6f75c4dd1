package lnhub.persistence.kryo;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Debts;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.candidates.Splices;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.HtlcTable;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.SecretStore;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** The stored forms of releases without splices, where a channel's only funding output was part of its parameters. */
public final class SingleFundingForms {
    private SingleFundingForms() {
    }

    record BasepointsV1(PublicKey funding, PublicKey revocation, PublicKey payment, PublicKey delayedPayment,
            PublicKey htlc) {
        Basepoints now() {
            return new Basepoints(revocation, payment, delayedPayment, htlc);
        }
    }

    record SideV1(BasepointsV1 basepoints, long dustLimitSat, long maxHtlcValueInFlightMsat, long channelReserveSat,
            long htlcMinimumMsat, int toSelfDelay, int maxAcceptedHtlcs, Optional<Bytes> upfrontShutdownScript) {
        SideParams now() {
            return new SideParams(basepoints.now(), dustLimitSat, maxHtlcValueInFlightMsat, channelReserveSat,
                    htlcMinimumMsat, toSelfDelay, maxAcceptedHtlcs, upfrontShutdownScript);
        }
    }

    /** Before the variations of channel_type. */
    record ParamsV1(ChannelRef ref, Bytes32 channelId, PublicKey localNodeId, PublicKey remoteNodeId, boolean funder,
            boolean announced, CommitmentFormat format, OutPoint funding, long capacitySat, SideV1 local, SideV1 remote,
            int minimumDepth, boolean anySegwit, Bytes closeScript) {
        ParamsV2 next() {
            return new ParamsV2(ref, channelId, localNodeId, remoteNodeId, funder, announced, format, funding,
                    capacitySat, local, remote, minimumDepth, anySegwit, closeScript, false, false);
        }
    }

    /** A channel's parameters together with its funding output. */
    public record ParamsV2(ChannelRef ref, Bytes32 channelId, PublicKey localNodeId, PublicKey remoteNodeId,
            boolean funder, boolean announced, CommitmentFormat format, OutPoint funding, long capacitySat,
            SideV1 local, SideV1 remote, int minimumDepth, boolean anySegwit, Bytes closeScript, boolean aliasOnly,
            boolean zeroConf) {
        public ChannelParams now() {
            return new ChannelParams(ref, channelId, localNodeId, remoteNodeId, funder, announced, format, local.now(),
                    remote.now(), minimumDepth, anySegwit, closeScript, aliasOnly, zeroConf);
        }

        public FundingOutput output() {
            return new FundingOutput(funding, capacitySat, local.basepoints.funding, remote.basepoints.funding);
        }
    }

    /** Our commitment, with the peer's signatures of it. */
    record LocalV1(long number, Signature signature, List<Signature> htlcSignatures) {
    }

    record CommitmentsV1(ParamsV2 params, LocalV1 local, Commitments.Remote remote, long localMsat, long remoteMsat,
            int feeratePerKw, List<Commitments.StagedFee> fees, HtlcTable<Htlc.Offered> offered,
            HtlcTable<Htlc.Received> received, long nextOfferedId, long nextReceivedId, SecretStore secrets,
            List<Update> unacked, boolean commitmentSentLast, long sentMsat, long receivedMsat) {
        Commitments now() {
            return new Commitments(params.now(),
                    List.of(new Funding(params.output(), local.signature, local.htlcSignatures)), local.number, remote,
                    localMsat, remoteMsat, feeratePerKw, fees, offered, received, nextOfferedId, nextReceivedId,
                    secrets, unacked, commitmentSentLast, sentMsat, receivedMsat);
        }
    }

    record FundedV4(Commitments commitments, Debts debts, Optional<Bytes> fundingTx,
            Optional<ShortChannelId> shortChannelId, boolean remoteReady, Optional<ShortChannelId> remoteAlias,
            Optional<Event.AnnouncementSigned> remoteHalf, Optional<Bytes> localShutdown,
            Optional<Bytes> remoteShutdown, int openedAtHeight, OptionalInt highestClosingPerKw,
            OptionalInt chosenClosingPerKw, Optional<Boolean> localShutdownFirst) {
        Funded now() {
            Funding signed = commitments.funding();
            Funding funding = new Funding(signed.output(), fundingTx, shortChannelId, signed.signature(),
                    signed.htlcSignatures(),
                    remoteHalf.map(half -> new Funding.Announcement(half.nodeSignature(), half.bitcoinSignature())));
            return new Funded(commitments.with(funding), debts, remoteReady, remoteAlias, localShutdown, remoteShutdown,
                    openedAtHeight, highestClosingPerKw, chosenClosingPerKw, localShutdownFirst, false,
                    Splices.NONE);
        }
    }

    record ClosedV3(ParamsV2 params, Debts debts, String how, boolean lost, boolean abandoned,
            Optional<Commitments> signed) {
        Closed now() {
            return new Closed(params.now(), params.output(), debts, how, lost, abandoned, signed);
        }
    }

    record FundingCreatedSentV1(ParamsV2 params, Event.Opened opened, Bytes fundingTx) {
        Event.FundingCreatedSent now() {
            return new Event.FundingCreatedSent(params.now(), params.output(), opened, fundingTx);
        }
    }

    record FundingSignedSentV1(ParamsV2 params, Event.Opened opened, Signature signature) {
        Event.FundingSignedSent now() {
            return new Event.FundingSignedSent(params.now(), params.output(), opened, signature);
        }
    }

    record RestoredV1(ParamsV2 params, Optional<ShortChannelId> place, int openedAtHeight) {
        Event.Restored now() {
            return new Event.Restored(params.now(), params.output(), place, openedAtHeight);
        }
    }

    static void register(KryoRegistry.Builder table) {
        table.former(Basepoints.class, 1, BasepointsV1.class, BasepointsV1::now)
                .nested(Basepoints.class, 1, BasepointsV1.class).nested(SideParams.class, 1, SideV1.class);
        table.former(ChannelParams.class, 1, ParamsV1.class, old -> old.next().now())
                .former(ChannelParams.class, 2, ParamsV2.class, ParamsV2::now)
                .nested(ChannelParams.class, 2, ParamsV2.class)
                .former(ParamsV2.class, 1, ParamsV1.class, ParamsV1::next);
        table.former(Commitments.class, 1, CommitmentsV1.class, CommitmentsV1::now);
        table.former(Funded.class, 4, FundedV4.class, FundedV4::now);
        table.former(Closed.class, 3, ClosedV3.class, ClosedV3::now);
        table.former(Event.FundingCreatedSent.class, 1, FundingCreatedSentV1.class, FundingCreatedSentV1::now);
        table.former(Event.FundingSignedSent.class, 1, FundingSignedSentV1.class, FundingSignedSentV1::now);
        table.former(Event.Restored.class, 1, RestoredV1.class, RestoredV1::now);
    }
}
