package lnhub.protocol.channel;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.CommitmentTransactions;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.FundingScript;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.AcceptChannel;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.FundingCreated;
import lnhub.protocol.wire.FundingSigned;
import lnhub.protocol.wire.OpenChannel;
import lnhub.protocol.wire.TlvStream;

/**
 * Nothing is durable yet. A funder passes open_channel, accept_channel, the wallet's funding transaction, and records
 * with funding_created; a fundee passes open_channel, accept_channel, and records with funding_signed.
 */
public record Unfunded() implements ChannelState {
    /** What the peer is told: why may speak of what the wallet has. */
    private static final String NO_FUNDING = "the funding transaction cannot be made";
    private static final String ONLY_A_BACKUP =
            "please close this channel: we have lost our data, and have only a backup of what never changes in it";
    /** Of a commitment of ours that the peer has not signed, as far as we know. */
    static final Signature NONE = Signature.wrap(new byte[Signature.SIZE]);

    @Override
    public Decision decide(Command command, Link link, Context context) {
        return switch (command) {
            case Command.Connected connected ->
                    Decision.none(link.connected(Link.Phase.UP, connected.features()));
            case Command.Open open -> open(open, Optional.of(CoinChoice.ANY), link, context);
            case Command.OpenFrom(Command.Open open, CoinChoice coins) -> open(open, Optional.of(coins), link, context);
            case Command.OpenUnfunded(Command.Open open) -> open(open, Optional.empty(), link, context);
            case Command.Accept accept -> accept(accept, link, context);
            case Command.Restore backup -> restore(backup, link);
            case Command.FundingPrepared prepared -> fundingPrepared(prepared, link, context);
            case Command.FundingFailed failed -> refuse(link, NO_FUNDING, failed.reason());
            case Command.GiveUpOpening late when link.negotiation().isPresent() -> refuse(link, late.reason());
            case Command.FundingWithdrawn gone when link.negotiation().isPresent() -> refuse(link, gone.reason());
            case Command.FromPeer message -> fromPeer(message.message(), link, context);
            case Command.PeerError error -> gone(link, "the peer refused: " + error.text());
            case Command.Disconnected disconnected -> gone(link, "the peer disconnected");
            case Command.OfferHtlc offer -> Decision.of(link,
                    new Effect.TellRefused(offer.offer().origin(), Forwarding.BUSY.encode()));
            default -> Decision.none(link);
        };
    }

    private Decision fromPeer(ChannelMessage message, Link link, Context context) {
        return switch (message) {
            case AcceptChannel accept -> accepted(accept, link, context);
            case FundingCreated created -> fundingCreated(created, link, context);
            default -> throw Violation.warn("unexpected message of type " + message.type()
                    + " while the channel is being opened");
        };
    }

    /** Tells both the peer and whoever asked for the channel. */
    Decision refuse(Link link, String reason) {
        return refuse(link, reason, reason);
    }

    private static Decision refuse(Link link, String toPeer, String reason) {
        Decision gone = gone(link, reason);
        return link.negotiation().map(terms -> Channel.then(gone,
                new Effect.Send(Channel.error(terms.temporaryChannelId(), toPeer)))).orElse(gone);
    }

    private static Decision gone(Link link, String reason) {
        return Decision.of(link.with(Optional.empty()), new Effect.Answer(new Effect.Outcome.Refused(reason)));
    }

    // --- as funder ---

    private Decision open(Command.Open open, Optional<CoinChoice> coins, Link link, Context context) {
        if (link.features().isEmpty()) {
            return gone(link, "the peer is not connected");
        }
        Command.PeerFeatures features = link.features().get();
        ChannelPolicy policy = context.policy();
        if (open.fundingSat() < policy.minFundingSat() || open.fundingSat() > policy.maxFundingSat()) {
            return gone(link, "a channel must have between " + policy.minFundingSat() + " and "
                    + policy.maxFundingSat() + " sat");
        }
        if (open.pushMsat() < 0 || open.pushMsat() > open.fundingSat() * 1000) {
            return gone(link, "the amount pushed must be between 0 and the channel's capacity");
        }
        Optional<String> missing = Opening.missingFeature(open.format(), features);
        if (missing.isPresent()) {
            return gone(link, "the peer does not support " + missing.get());
        }
        if (open.aliasOnly() && !link.has(Features.SCID_ALIAS)) {
            return gone(link, "the peer does not support option_scid_alias");
        }
        if (open.zeroConf() && !link.has(Features.ZEROCONF)) {
            return gone(link, "the peer does not support option_zeroconf");
        }
        if (open.aliasOnly() && open.announce()) {
            return gone(link, "only a private channel can have option_scid_alias in its type");
        }
        // The peer's dust limit is not known yet: a reserve as high as the highest we accept fits any.
        SideParams local = Opening.ours(open.fundingSat(), ChannelPolicy.MAX_DUST_LIMIT_SAT, features, context,
                open.closeScript());
        OpeningTerms terms = new OpeningTerms(open.ref(), open.remoteNodeId(), open.temporaryChannelId(), true,
                open.announce(), open.format(), open.fundingSat(), open.pushMsat(),
                CommitmentFeerate.opening(open.format(), context), local,
                Optional.empty(), 0, open.closeScript(), open.feeratePerKw(), coins,
                open.aliasOnly(), open.zeroConf());
        return Decision.of(link.with(Optional.of(terms)), new Effect.Send(Opening.open(terms, context)));
    }

    private Decision accepted(AcceptChannel accept, Link link, Context context) {
        OpeningTerms terms = link.negotiation().filter(n -> n.funder() && n.remote().isEmpty())
                .orElseThrow(() -> Violation.warn("accept_channel without open_channel"));
        Command.PeerFeatures features = link.features().orElseThrow();
        Violation.check(Opening.format(ChannelTlvs.channelType(accept.tlvs()), terms.variations()) == terms.format(),
                "channel_type is not the one that open_channel asked for");
        Violation.check(!terms.zeroConf() || accept.minimumDepth() == 0,
                "minimum_depth of a zero-conf channel is " + accept.minimumDepth() + ", not 0");
        SideParams remote = Opening.theirs(accept, features.anySegwit());
        Opening.check(remote, terms.fundingSat(), context.policy());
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
        Bytes script = FundingScript.scriptPubkey(context.signer().fundingKey(), accept.fundingPubkey());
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

    private Decision fundingPrepared(Command.FundingPrepared prepared, Link link, Context context) {
        if (link.negotiation().flatMap(OpeningTerms::remote).isEmpty()) {
            return prepared.transaction().isEmpty() ? Decision.none(link)
                    : Decision.of(link, new Effect.ReleaseFunding(prepared.transaction()));
        }
        OpeningTerms terms = link.negotiation().get();
        ChannelParams params = terms.params(prepared.funding(), context.nodeId(),
                link.features().orElseThrow().anySegwit());
        Event.Opened opened = terms.opened(context.blockHeight());
        FundingOutput funding = terms.funding(prepared.funding(), context.signer().fundingKey());
        Commitment theirs = CommitmentTransactions.remote(first(params, funding, opened, NONE).commitments(),
                opened.remoteFirstPoint(), 0, View.REMOTE);
        FundingCreated message = new FundingCreated(terms.temporaryChannelId(), prepared.funding().txid(),
                prepared.funding().index(), context.signer().signRemoteCommitment(theirs).signature(), TlvStream.EMPTY);
        return Decision.recorded(link.with(Optional.empty()),
                new Event.FundingCreatedSent(params, funding, opened, prepared.transaction()),
                new Effect.ChannelIdAssigned(terms.temporaryChannelId(), params.channelId()),
                new Effect.SendBinding(message));
    }

    // --- as fundee ---

    private Decision accept(Command.Accept accept, Link link, Context context) {
        Command.PeerFeatures features = link.features().orElseThrow(() -> Violation.warn("not connected"));
        OpenChannel open = accept.message();
        // Nothing the peer says is used in arithmetic before it is checked.
        SideParams none = Opening.ours(0, 0, features, context, accept.closeScript());
        OpeningTerms unchecked = new OpeningTerms(accept.ref(), accept.remoteNodeId(), open.temporaryChannelId(), false,
                (open.channelFlags() & 1) != 0, CommitmentFormat.ANCHORS, open.fundingSat(), open.pushMsat(),
                open.feeratePerKw(), none, Optional.empty(), context.policy().minimumDepth(),
                accept.closeScript(), OptionalInt.empty(), Optional.empty(), false, false);
        try {
            return acceptChecked(unchecked, accept, link, context);
        } catch (Violation violation) {
            return refuse(link.with(Optional.of(unchecked)), violation.getMessage());
        }
    }

    private Decision acceptChecked(OpeningTerms unchecked, Command.Accept accept, Link link, Context context) {
        OpenChannel open = accept.message();
        Command.PeerFeatures features = link.features().orElseThrow();
        Opening.check(open, features, context);
        Optional<Features> type = ChannelTlvs.channelType(open.tlvs());
        boolean aliasOnly = link.has(Features.SCID_ALIAS) && type.orElse(Features.EMPTY).isSet(Features.SCID_ALIAS);
        boolean zeroConfType = type.orElse(Features.EMPTY).isSet(Features.ZEROCONF);
        CommitmentFormat format = Opening.format(type, Opening.variations(aliasOnly, zeroConfType));
        Violation.check(!aliasOnly || !unchecked.announce(), "channel_type of a public channel has option_scid_alias");
        Violation.check(!zeroConfType || accept.terms().zeroConf(),
                "channel_type has option_zeroconf, which this node does not accept from you");
        // LDK never puts option_zeroconf into channel_type: it goes by a minimum_depth of 0.
        boolean zeroConf = zeroConfType || accept.terms().zeroConf() && link.has(Features.SCID_ALIAS);
        SideParams remote = Opening.theirs(open, features.anySegwit());
        SideParams local = accept.terms().in(Opening.ours(open.fundingSat(), remote.dustLimitSat(), features, context,
                accept.closeScript()), open.fundingSat());
        Violation.check(remote.channelReserveSat() >= local.dustLimitSat(),
                "channel_reserve_satoshis is below our dust_limit_satoshis " + local.dustLimitSat());
        OpeningTerms terms = new OpeningTerms(accept.ref(), accept.remoteNodeId(), open.temporaryChannelId(), false,
                unchecked.announce(), format, open.fundingSat(), open.pushMsat(), open.feeratePerKw(), local,
                Optional.of(new OpeningTerms.Remote(remote, open.fundingPubkey(), open.firstPerCommitmentPoint())),
                accept.terms().minimumDepth(context.policy()), accept.closeScript(), OptionalInt.empty(),
                Optional.empty(), aliasOnly, zeroConf);
        Opening.checkFirstCommitment(terms);
        return Decision.of(link.with(Optional.of(terms)), new Effect.Send(Opening.accept(terms, type.get(), context)));
    }

    private Decision fundingCreated(FundingCreated created, Link link, Context context) {
        OpeningTerms terms = link.negotiation().filter(n -> !n.funder())
                .orElseThrow(() -> Violation.warn("funding_created without accept_channel"));
        OutPoint outPoint = new OutPoint(created.fundingTxid(), created.fundingOutputIndex());
        FundingOutput funding = terms.funding(outPoint, context.signer().fundingKey());
        ChannelParams params = terms.params(outPoint, context.nodeId(), link.features().orElseThrow().anySegwit());
        Event.Opened opened = terms.opened(context.blockHeight());
        Funded funded = first(params, funding, opened, created.signature());
        Commitments first = funded.commitments();
        Commitment ours = CommitmentTransactions.local(first, context.signer(), 0, View.LOCAL);
        Violation.check(Secp256k1.verify(ours.sighash(), created.signature(), funding.remoteKey()),
                "invalid signature of the first commitment");
        Commitment theirs = CommitmentTransactions.remote(first, opened.remoteFirstPoint(), 0, View.REMOTE);
        FundingSigned message = new FundingSigned(params.channelId(),
                context.signer().signRemoteCommitment(theirs).signature(), TlvStream.EMPTY);
        Decision signed = Decision.recorded(link.with(Optional.empty()),
                new Event.FundingSignedSent(params, funding, opened, created.signature()),
                new Effect.ChannelIdAssigned(terms.temporaryChannelId(), params.channelId()),
                new Effect.SendBinding(message),
                Live.watch(funded));
        return params.zeroConf() ? signed.and(Decision.of(signed.link(),
                new Effect.Send(Reestablish.channelReady(params, link, context.signer())))) : signed;
    }

    // --- from a backup ---

    private static Decision restore(Command.Restore backup, Link link) {
        Event.Restored event = new Event.Restored(backup.params(), backup.funding(), backup.place(),
                backup.openedAtHeight());
        // A peer that is connected already has been told nothing of it.
        Link silent = link.features().map(features -> link.connected(Link.Phase.DOWN, features)).orElse(link);
        return Decision.recorded(silent, event, Live.watch(restored(event).funded()));
    }

    /**
     * Of its commitments nothing is known, but that each is later than what we know. Where balances and a point of the
     * peer's must stand, there are some: none of them is ever used.
     */
    private static DataLost restored(Event.Restored event) {
        FundingOutput funding = event.funding();
        Event.Opened nothing = new Event.Opened(0, funding.capacitySat() * 1000, 0, funding.remoteKey(),
                event.openedAtHeight());
        Funded funded = first(event.params(), funding, nothing, NONE);
        return new DataLost(event.place().map(funded::confirmed).orElse(funded), ONLY_A_BACKUP);
    }

    // --- events ---

    @Override
    public ChannelState apply(Event event) {
        return switch (event) {
            case Event.FundingCreatedSent sent -> new AwaitingSignature(first(sent.params(),
                    new Funding(sent.funding(), Optional.of(sent.fundingTx()).filter(tx -> !tx.isEmpty()),
                            Optional.empty(), NONE, List.of(), Optional.empty()), sent.opened()));
            case Event.FundingSignedSent sent ->
                    new AwaitingReady(first(sent.params(), sent.funding(), sent.opened(), sent.signature()));
            case Event.Restored backup -> restored(backup);
            default -> throw new IllegalStateException("cannot happen to an unfunded channel: " + event);
        };
    }

    /** At commitment 0. @param signature the peer's, of ours */
    static Funded first(ChannelParams params, FundingOutput funding, Event.Opened opened, Signature signature) {
        return first(params, new Funding(funding, signature, List.of()), opened);
    }

    private static Funded first(ChannelParams params, Funding funding, Event.Opened opened) {
        Commitments commitments = Commitments.initial(params, funding, opened.localMsat(), opened.remoteMsat(),
                opened.feeratePerKw(), opened.remoteFirstPoint());
        return new Funded(commitments, Debts.NONE, false, Optional.empty(), Optional.empty(), Optional.empty(),
                opened.height(), OptionalInt.empty(), OptionalInt.empty(), Optional.empty());
    }
}
