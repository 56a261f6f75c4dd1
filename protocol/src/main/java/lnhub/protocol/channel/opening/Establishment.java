package lnhub.protocol.channel.opening;

import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.channel.OpeningTerms;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.FundingScript;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.AcceptChannel;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.FundingCreated;
import lnhub.protocol.wire.FundingSigned;
import lnhub.protocol.wire.OpenChannel;
import lnhub.protocol.wire.TlvStream;

/** From open_channel to the first signature of ours (BOLT 2, "Channel Establishment v1"). */
public final class Establishment {
    /** What the peer is told: why may speak of what the wallet has. */
    public static final String NO_FUNDING = "the funding transaction cannot be made";

    private Establishment() {
    }

    /** Tells both the peer and whoever asked for the channel. */
    public static Decision refuse(Link link, String reason) {
        return refuse(link, reason, reason);
    }

    public static Decision refuse(Link link, String toPeer, String reason) {
        Decision gone = gone(link, reason);
        return link.negotiation().map(terms -> Decision.then(gone,
                new Effect.Send(ErrorMessage.of(terms.temporaryChannelId(), toPeer)))).orElse(gone);
    }

    public static Decision gone(Link link, String reason) {
        return Decision.refused(link.with(Optional.empty()), reason);
    }

    // --- as funder ---

    public static Decision open(Command.Open open, Optional<CoinChoice> coins, Link link, Context context) {
        if (link.features().isEmpty()) {
            return gone(link, "the peer is not connected");
        }
        Command.PeerFeatures features = link.features().get();
        ChannelPolicy policy = context.policy();
        OpenRequest request = open.request();
        if (request.fundingSat() < policy.minFundingSat() || request.fundingSat() > policy.maxFundingSat()) {
            return gone(link, "a channel must have between " + policy.minFundingSat() + " and "
                    + policy.maxFundingSat() + " sat");
        }
        if (request.pushMsat() < 0 || request.pushMsat() > request.fundingSat() * 1000) {
            return gone(link, "the amount pushed must be between 0 and the channel's capacity");
        }
        Optional<String> objection = request.limits().objection(request.fundingSat(), policy);
        if (objection.isPresent()) {
            return gone(link, objection.get());
        }
        Optional<String> missing = Opening.missingFeature(open.format(), features);
        if (missing.isPresent()) {
            return gone(link, "the peer does not support " + missing.get());
        }
        if (request.aliasOnly() && !link.has(Features.SCID_ALIAS)) {
            return gone(link, "the peer does not support option_scid_alias");
        }
        if (request.zeroConf() && !link.has(Features.ZEROCONF)) {
            return gone(link, "the peer does not support option_zeroconf");
        }
        if (request.aliasOnly() && request.announce()) {
            return gone(link, "only a private channel can have option_scid_alias in its type");
        }
        // The peer's dust limit is not known yet: a reserve as high as the highest we accept fits any.
        SideParams local = request.limits().applyTo(Opening.ours(open.format(), request.fundingSat(),
                ChannelPolicy.MAX_DUST_LIMIT_SAT, features, context, open.closeScript()));
        OpeningTerms terms = new OpeningTerms(open.ref(), open.remoteNodeId(), open.temporaryChannelId(), true,
                request.announce(), open.format(), request.fundingSat(), request.pushMsat(),
                CommitmentFeerate.opening(open.format(), context), local,
                Optional.empty(), 0, open.closeScript(), request.feeratePerKw(), coins, request.aliasOnly(),
                request.zeroConf(), request.limits().maxToSelfDelay(policy));
        return Decision.of(link.with(Optional.of(terms)), new Effect.Send(Opening.open(terms, context)));
    }

    public static Decision accepted(AcceptChannel accept, Link link, Context context) {
        OpeningTerms terms = link.negotiation().filter(n -> n.funder() && n.remote().isEmpty())
                .orElseThrow(() -> Violation.warn("accept_channel without open_channel"));
        Command.PeerFeatures features = link.features().orElseThrow();
        Violation.check(Opening.format(ChannelTlvs.channelType(accept.tlvs()),
                Opening.variations(terms.aliasOnly(), terms.zeroConf())) == terms.format(),
                "channel_type is not the one that open_channel asked for");
        Violation.check(!terms.zeroConf() || accept.minimumDepth() == 0,
                "minimum_depth of a zero-conf channel is " + accept.minimumDepth() + ", not 0");
        SideParams remote = Opening.theirs(accept, features.anySegwit());
        Opening.check(remote, terms.format(), terms.fundingSat(), terms.maxToSelfDelay());
        Violation.check(remote.channelReserveSat() >= terms.local().dustLimitSat(),
                "channel_reserve_satoshis is below our dust_limit_satoshis");
        Violation.check(terms.local().channelReserveSat() >= remote.dustLimitSat(),
                "dust_limit_satoshis is above our channel_reserve_satoshis");
        Violation.check(accept.minimumDepth() <= ChannelPolicy.MAX_MINIMUM_DEPTH, "minimum_depth "
                + accept.minimumDepth() + " is more than " + ChannelPolicy.MAX_MINIMUM_DEPTH);
        int depth = Math.max((int) accept.minimumDepth(), context.policy().minimumDepth());
        OpeningTerms agreed = terms.accepted(
                new OpeningTerms.Remote(remote, accept.fundingPubkey(), accept.firstPerCommitmentPoint()), depth);
        Opening.checkFirstCommitment(agreed);
        Bytes script = FundingScript.scriptPubkey(context.keys().fundingKey(), accept.fundingPubkey());
        return Decision.of(link.with(Optional.of(agreed)), agreed.coins().<Effect.Unbinding>map(coins ->
                new Effect.FundChannel(script, agreed.fundingSat(), fundingFeeratePerKw(agreed, context), coins))
                .orElseGet(() -> new Effect.Answer(
                        new Effect.Outcome.FundingWanted(agreed.ref(), script, agreed.fundingSat()))));
    }

    /** Since the operator has chosen it the mempool may have come to ask for more: below that nobody would have it. */
    private static int fundingFeeratePerKw(OpeningTerms terms, Context context) {
        return Math.max(terms.fundingFeeratePerKw().orElse(context.feeratePerKw()),
                context.feerates().mempoolMinimum());
    }

    public static Decision fundingPrepared(Command.FundingPrepared prepared, Link link, Context context) {
        if (link.negotiation().flatMap(OpeningTerms::remote).isEmpty()) {
            return prepared.transaction().isEmpty() ? Decision.none(link)
                    : Decision.of(link, new Effect.ReleaseFunding(prepared.transaction()));
        }
        OpeningTerms terms = link.negotiation().get();
        ChannelParams params = terms.params(prepared.funding(), context.nodeId(),
                link.features().orElseThrow().anySegwit());
        Event.Opened opened = terms.opened(context.blockHeight());
        FundingOutput funding = terms.funding(prepared.funding(), context.keys().fundingKey());
        Commitments first = Unfunded.first(params, funding, opened, Unfunded.NONE).commitments();
        Optional<String> objection = context.keys().objection(CommitmentTransactions.addChannel(first));
        if (objection.isPresent()) {
            Decision refused = refuse(link, NO_FUNDING, objection.get());
            return prepared.transaction().isEmpty() ? refused
                    : Decision.then(refused, new Effect.ReleaseFunding(prepared.transaction()));
        }
        FundingCreated message = new FundingCreated(terms.temporaryChannelId(), prepared.funding().txid(),
                prepared.funding().index(), Unsigned.BLANK, TlvStream.EMPTY);
        return Decision.recorded(link.with(Optional.empty()),
                new Event.FundingCreatedSent(params, funding, opened, prepared.transaction()),
                new Effect.ChannelIdAssigned(terms.temporaryChannelId(), params.channelId()),
                new Effect.SignBinding(new Unsigned.ToPeer(message, CommitmentTransactions.signCurrentRemote(first))));
    }

    // --- as fundee ---

    public static Decision accept(Command.Accept accept, Link link, Context context) {
        Command.PeerFeatures features = link.features().orElseThrow(() -> Violation.warn("not connected"));
        OpenChannel open = accept.message();
        // Nothing the peer says is used in arithmetic before it is checked.
        SideParams none = Opening.ours(CommitmentFormat.ANCHORS, 0, 0, features, context, accept.closeScript());
        OpeningTerms unchecked = new OpeningTerms(accept.ref(), accept.remoteNodeId(), open.temporaryChannelId(), false,
                (open.channelFlags() & 1) != 0, CommitmentFormat.ANCHORS, open.fundingSat(), open.pushMsat(),
                open.feeratePerKw(), none, Optional.empty(), context.policy().minimumDepth(),
                accept.closeScript(), OptionalInt.empty(), Optional.empty(), false, false,
                context.policy().maxToSelfDelay());
        try {
            return acceptChecked(unchecked, accept, link, context);
        } catch (Violation violation) {
            return refuse(link.with(Optional.of(unchecked)), violation.getMessage());
        }
    }

    private static Decision acceptChecked(OpeningTerms unchecked, Command.Accept accept, Link link, Context context) {
        OpenChannel open = accept.message();
        Command.PeerFeatures features = link.features().orElseThrow();
        Optional<Features> type = ChannelTlvs.channelType(open.tlvs());
        boolean aliasOnly = link.has(Features.SCID_ALIAS) && type.orElse(Features.EMPTY).isSet(Features.SCID_ALIAS);
        boolean zeroConfType = type.orElse(Features.EMPTY).isSet(Features.ZEROCONF);
        CommitmentFormat format = Opening.format(type, Opening.variations(aliasOnly, zeroConfType));
        // Anchors need no such check: what a peer asks for in channel_type it has, and we always offer them.
        Violation.check(format.funderPaysFee() || Opening.missingFeature(format, features).isEmpty(),
                "channel_type has zero_fee_commitments, which was not negotiated");
        Opening.check(open, format, features, context);
        Violation.check(!aliasOnly || !unchecked.announce(), "channel_type of a public channel has option_scid_alias");
        Violation.check(!zeroConfType || accept.terms().zeroConf(),
                "channel_type has option_zeroconf, which this node does not accept from you");
        // LDK never puts option_zeroconf into channel_type: it goes by a minimum_depth of 0.
        boolean zeroConf = zeroConfType || accept.terms().zeroConf() && link.has(Features.SCID_ALIAS);
        SideParams remote = Opening.theirs(open, features.anySegwit());
        SideParams local = accept.terms().in(format, Opening.ours(format, open.fundingSat(), remote.dustLimitSat(),
                features, context,
                accept.closeScript()), open.fundingSat());
        Violation.check(remote.channelReserveSat() >= local.dustLimitSat(),
                "channel_reserve_satoshis is below our dust_limit_satoshis " + local.dustLimitSat());
        OpeningTerms terms = new OpeningTerms(accept.ref(), accept.remoteNodeId(), open.temporaryChannelId(), false,
                unchecked.announce(), format, open.fundingSat(), open.pushMsat(), open.feeratePerKw(), local,
                Optional.of(new OpeningTerms.Remote(remote, open.fundingPubkey(), open.firstPerCommitmentPoint())),
                accept.terms().minimumDepth(context.policy()), accept.closeScript(), OptionalInt.empty(),
                Optional.empty(), aliasOnly, zeroConf, unchecked.maxToSelfDelay());
        Opening.checkFirstCommitment(terms);
        return Decision.of(link.with(Optional.of(terms)), new Effect.Send(Opening.accept(terms, type.get(), context)));
    }

    public static Decision fundingCreated(FundingCreated created, Link link, Context context) {
        OpeningTerms terms = link.negotiation().filter(n -> !n.funder())
                .orElseThrow(() -> Violation.warn("funding_created without accept_channel"));
        OutPoint outPoint = new OutPoint(created.fundingTxid(), created.fundingOutputIndex());
        FundingOutput funding = terms.funding(outPoint, context.keys().fundingKey());
        ChannelParams params = terms.params(outPoint, context.nodeId(), link.features().orElseThrow().anySegwit());
        Event.Opened opened = terms.opened(context.blockHeight());
        Funded funded = Unfunded.first(params, funding, opened, created.signature());
        Commitments first = funded.commitments();
        var ours = CommitmentTransactions.currentLocal(first);
        Violation.check(CommitmentTransactions.faultIn(ours, context.keys()).isEmpty(),
                "invalid signature of the first commitment");
        Optional<String> objection = context.keys().objection(CommitmentTransactions.addChannel(first));
        if (objection.isPresent()) {
            return refuse(link, "no channel is accepted at the moment, try again later", objection.get());
        }
        Unsigned message = new Unsigned.ToPeer(new FundingSigned(params.channelId(), Unsigned.BLANK, TlvStream.EMPTY),
                CommitmentTransactions.signCurrentRemote(first));
        Decision signed = Decision.recorded(link.with(Optional.empty()),
                new Event.FundingSignedSent(params, funding, opened, created.signature()),
                new Effect.ChannelIdAssigned(terms.temporaryChannelId(), params.channelId()),
                new Effect.TellSigner(ours), new Effect.SignBinding(message), Live.watch(funded));
        return params.zeroConf() ? signed.and(Decision.of(signed.link(),
                new Effect.Send(Readiness.channelReady(params, link, context.keys())))) : signed;
    }

    // --- from a backup ---

    public static Decision restore(Command.Restore backup, Link link) {
        Event.Restored event = new Event.Restored(backup.params(), backup.funding(), backup.place(),
                backup.openedAtHeight(), backup.candidates());
        // A peer that is connected already has been told nothing of it.
        Link silent = link.features().map(features -> link.connected(Link.Phase.DOWN, features)).orElse(link);
        return Decision.recorded(silent, event, Live.watch(Unfunded.restored(event).funded()));
    }
}
