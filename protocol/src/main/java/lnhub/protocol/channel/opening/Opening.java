package lnhub.protocol.channel.opening;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.OpeningTerms;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.ShutdownScript;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.AcceptChannel;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.OpenChannel;

/** The terms of a channel: what we announce, and what of the peer's we refuse (BOLT 2, open_channel). */
final class Opening {
    /** Below it "option_support_large_channel" is not needed. */
    private static final long LARGE_CHANNEL_SAT = 1L << 24;
    private static final long MIN_DUST_LIMIT_SAT = 354;
    /** One satoshi per virtual byte, as lnd has it. */
    private static final int LEAST_FEERATE_PER_KW = 250;
    private static final int ANNOUNCE_CHANNEL = 1;
    /** The wait for a funding is counted from the last block known: those that are missing would shorten it. */
    private static final int MOST_MISSING_BLOCKS = 144;

    private Opening() {
    }

    static SideParams ours(CommitmentFormat format, long fundingSat, long peerDustLimitSat,
            Command.PeerFeatures features, Context context, Bytes closeScript) {
        ChannelPolicy policy = context.policy();
        return new SideParams(context.keys().basepoints(), policy.dustLimitSat(),
                policy.inFlightLimitMsat(fundingSat), policy.reserveSat(fundingSat, peerDustLimitSat),
                policy.htlcMinimumMsat(), policy.toSelfDelay(), Math.min(policy.maxAcceptedHtlcs(), format.maxHtlcs()),
                features.upfrontShutdown() ? Optional.of(closeScript) : Optional.empty());
    }

    static OpenChannel open(OpeningTerms terms, Context context) {
        SideParams local = terms.local();
        Basepoints keys = local.basepoints();
        return new OpenChannel(context.chainHash(), terms.temporaryChannelId(), terms.fundingSat(), terms.pushMsat(),
                local.dustLimitSat(), local.maxHtlcValueInFlightMsat(), local.channelReserveSat(),
                local.htlcMinimumMsat(), terms.feeratePerKw(), local.toSelfDelay(), local.maxAcceptedHtlcs(),
                context.keys().fundingKey(), keys.revocation(), keys.payment(), keys.delayedPayment(), keys.htlc(),
                context.keys().commitmentPoint(0), terms.announce() ? ANNOUNCE_CHANNEL : 0,
                ChannelTlvs.opening(Optional.of(local.upfrontShutdownScript().orElse(Bytes.EMPTY)),
                        channelType(terms.format()).or(variations(terms.aliasOnly(), terms.zeroConf()))));
    }

    /** @param channelType that of open_channel, which is repeated */
    static AcceptChannel accept(OpeningTerms terms, Features channelType, Context context) {
        SideParams local = terms.local();
        Basepoints keys = local.basepoints();
        return new AcceptChannel(terms.temporaryChannelId(), local.dustLimitSat(), local.maxHtlcValueInFlightMsat(),
                local.channelReserveSat(), local.htlcMinimumMsat(), terms.zeroConf() ? 0 : terms.minimumDepth(),
                local.toSelfDelay(), local.maxAcceptedHtlcs(), context.keys().fundingKey(), keys.revocation(),
                keys.payment(), keys.delayedPayment(), keys.htlc(), context.keys().commitmentPoint(0),
                ChannelTlvs.opening(Optional.of(local.upfrontShutdownScript().orElse(Bytes.EMPTY)), channelType));
    }

    static SideParams theirs(OpenChannel m, boolean anySegwit) {
        return new SideParams(new Basepoints(m.revocationBasepoint(), m.paymentBasepoint(),
                m.delayedPaymentBasepoint(), m.htlcBasepoint()), m.dustLimitSat(), m.maxHtlcValueInFlightMsat(),
                m.channelReserveSat(), m.htlcMinimumMsat(), m.toSelfDelay(), m.maxAcceptedHtlcs(),
                upfront(ChannelTlvs.upfrontShutdownScript(m.tlvs()), anySegwit));
    }

    static SideParams theirs(AcceptChannel m, boolean anySegwit) {
        return new SideParams(new Basepoints(m.revocationBasepoint(), m.paymentBasepoint(),
                m.delayedPaymentBasepoint(), m.htlcBasepoint()), m.dustLimitSat(), m.maxHtlcValueInFlightMsat(),
                m.channelReserveSat(), m.htlcMinimumMsat(), m.toSelfDelay(), m.maxAcceptedHtlcs(),
                upfront(ChannelTlvs.upfrontShutdownScript(m.tlvs()), anySegwit));
    }

    private static Optional<Bytes> upfront(Optional<Bytes> script, boolean anySegwit) {
        Optional<Bytes> named = script.filter(bytes -> !bytes.isEmpty());
        named.ifPresent(bytes -> Violation.check(ShutdownScript.isAcceptable(bytes, anySegwit),
                "upfront_shutdown_script is not an accepted form"));
        return named;
    }

    /** The basic channel_type of this format. */
    static Features channelType(CommitmentFormat format) {
        return switch (format) {
            case CommitmentFormat.StaticRemoteKey _ -> Features.of(Features.STATIC_REMOTEKEY);
            case CommitmentFormat.Anchors _ -> Features.of(Features.STATIC_REMOTEKEY, Features.ANCHORS);
            case CommitmentFormat.ZeroFee _ -> Features.of(Features.ZERO_FEE_COMMITMENTS);
        };
    }

    /** The name of the feature that this format needs and the connection lacks, if any. */
    static Optional<String> missingFeature(CommitmentFormat format, Command.PeerFeatures features) {
        return switch (format) {
            case CommitmentFormat.StaticRemoteKey _ -> Optional.empty();
            case CommitmentFormat.Anchors _ -> Optional.of("option_anchors").filter(_ -> !features.anchors());
            case CommitmentFormat.ZeroFee _ -> Optional.of("zero_fee_commitments")
                    .filter(_ -> !features.others().supports(Features.ZERO_FEE_COMMITMENTS));
        };
    }

    static Features variations(boolean aliasOnly, boolean zeroConf) {
        return (aliasOnly ? Features.of(Features.SCID_ALIAS) : Features.EMPTY)
                .or(zeroConf ? Features.of(Features.ZEROCONF) : Features.EMPTY);
    }

    /** @param variations that it has beside the bits of its format */
    static CommitmentFormat format(Optional<Features> channelType, Features variations) {
        Features type = channelType.orElseThrow(() -> Violation.warn("channel_type is missing"));
        for (CommitmentFormat format : CommitmentFormat.ALL) {
            if (channelType(format).or(variations).equals(type)) {
                return format;
            }
        }
        // A long one would not fit into the answer.
        String named = type.bits().length() > Bytes32.SIZE ? "of " + type.bits().length() + " bytes"
                : type.bits().toHex();
        throw Violation.warn("channel_type " + named
                + " is not one of static_remotekey, anchors, zero_fee_commitments");
    }

    static void check(OpenChannel m, CommitmentFormat format, Command.PeerFeatures features, Context context) {
        ChannelPolicy policy = context.policy();
        Violation.check(m.chainHash().equals(context.chainHash()), "unknown chain " + m.chainHash());
        // A stranger is not told that nobody watches the chain here.
        Violation.check(context.heightForDeadlines() - context.blockHeight() <= MOST_MISSING_BLOCKS,
                "no channel is accepted at the moment, try again later");
        Violation.check(m.fundingSat() >= policy.minFundingSat() && m.fundingSat() <= policy.maxFundingSat(),
                "funding_satoshis " + Long.toUnsignedString(m.fundingSat()) + " is not between "
                        + policy.minFundingSat() + " and " + policy.maxFundingSat());
        Violation.check(m.fundingSat() < LARGE_CHANNEL_SAT || features.largeChannels(),
                "funding_satoshis of 2^24 and more needs option_support_large_channel");
        Violation.check(m.pushMsat() >= 0 && m.pushMsat() <= m.fundingSat() * 1000,
                "push_msat is more than the funding");
        String feerate = "feerate_per_kw " + Integer.toUnsignedString(m.feeratePerKw());
        if (format.funderPaysFee()) {
            Violation.check(m.feeratePerKw() >= LEAST_FEERATE_PER_KW && m.feeratePerKw() <= policy.maxFeeratePerKw(),
                    feerate + " is not between " + LEAST_FEERATE_PER_KW + " and " + policy.maxFeeratePerKw());
        } else {
            Violation.check(m.feeratePerKw() == 0, feerate + " is not 0, as zero_fee_commitments requires");
        }
        SideParams theirs = theirs(m, features.anySegwit());
        // Of an accept_channel the same is asked with our dust limit, not with theirs.
        Violation.check(theirs.channelReserveSat() >= theirs.dustLimitSat(),
                "channel_reserve_satoshis is below dust_limit_satoshis");
        check(theirs, format, m.fundingSat(), policy.maxToSelfDelay());
    }

    /** The limits that bind either side's message. */
    static void check(SideParams theirs, CommitmentFormat format, long fundingSat, int maxToSelfDelay) {
        Violation.check(theirs.toSelfDelay() <= maxToSelfDelay, "to_self_delay " + theirs.toSelfDelay()
                + " is more than " + maxToSelfDelay);
        Violation.check(theirs.maxAcceptedHtlcs() > 0 && theirs.maxAcceptedHtlcs() <= format.maxHtlcs(),
                "max_accepted_htlcs " + theirs.maxAcceptedHtlcs() + " is not between 1 and "
                + format.maxHtlcs());
        Violation.check(theirs.dustLimitSat() >= MIN_DUST_LIMIT_SAT
                && theirs.dustLimitSat() <= ChannelPolicy.MAX_DUST_LIMIT_SAT, "dust_limit_satoshis is not between "
                + MIN_DUST_LIMIT_SAT + " and " + ChannelPolicy.MAX_DUST_LIMIT_SAT);
        Violation.check(theirs.channelReserveSat() <= fundingSat / 5,
                "channel_reserve_satoshis is more than a fifth of the funding");
        Violation.check(theirs.htlcMinimumMsat() >= 0 && theirs.htlcMinimumMsat() <= fundingSat * 10,
                "htlc_minimum_msat is more than a hundredth of the funding");
        Violation.check(theirs.maxHtlcValueInFlightMsat() < 0
                || theirs.maxHtlcValueInFlightMsat() >= theirs.htlcMinimumMsat(),
                "max_htlc_value_in_flight_msat is below htlc_minimum_msat");
    }

    /** Commitment 0 must be payable, and give at least one side more than its reserve. */
    static void checkFirstCommitment(OpeningTerms terms) {
        long feesMsat = Tally.feesMsat(terms.format(), terms.feeratePerKw(), 0, 1);
        long funderMsat = terms.funder() ? terms.localMsat() : terms.remoteMsat();
        Violation.check(funderMsat >= feesMsat, "the funder cannot pay the fee of the first commitment");
        long localReserve = terms.remote().orElseThrow().params().channelReserveSat() * 1000;
        long remoteReserve = terms.local().channelReserveSat() * 1000;
        Violation.check(terms.localMsat() - (terms.funder() ? feesMsat : 0) > localReserve
                || terms.remoteMsat() - (terms.funder() ? 0 : feesMsat) > remoteReserve,
                "neither side has more than its channel reserve");
    }
}
