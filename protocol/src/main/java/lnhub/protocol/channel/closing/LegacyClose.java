package lnhub.protocol.channel.closing;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import lnhub.protocol.channel.ClosingFees;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.Warning;

/**
 * Both sides look for a closing fee (BOLT 2, "Legacy Closing Negotiation"). The funder pays, so as funder we offer what
 * we hold for right, and more, up to a limit, only where the peer refuses that. As fundee we take whatever relays. A
 * disagreement does not end the connection: other channels use it, and the next one would bring the same again.
 * Two nodes' estimates can differ 25-fold, and LDK force closes a negotiation after a minute or two.
 */
public record LegacyClose(Funded funded) {
    /** 600 satoshi per virtual byte. What a peer demands beyond serves nobody but miners, of whom it may be one. */
    private static final int HIGHEST_FEERATE_PER_KW = 150_000;
    /** Without a limit from the operator we pay at most this multiple of our own rate, as lnd does. */
    private static final int DEFAULT_LIMIT_FACTOR = 3;
    /** A legacy close cannot be replaced by one that pays more: as funder we want it confirmed within a day. */
    private static final int BLOCKS_PER_DAY = 144;
    /** By this part of a chosen fee we come down: each answer has to move, and for so little no child is made. */
    private static final int LEEWAY = 20;

    /** lnd before 0.18 names a fresh address over each connection: what was signed for the last one is void to it. */
    public Decision readdressed(Shutdown message, Link link, Context context) {
        ShuttingDown.check(message.scriptPubkey(), funded.params(), link);
        Event event = new Event.ShutdownReceived(message.scriptPubkey());
        Link anew = ShuttingDown.addressed(link);
        return Decision.recorded(anew, event)
                .and(new LegacyClose(funded.shutdownReceived(message.scriptPubkey())).begin(anew, context));
    }

    /**
     * The funder speaks first, and again when the peer has refused. Over a new connection that waits for the peer's
     * shutdown, which may name another address, or for the next tick: lnd before 0.18 forgets a negotiation in which it
     * was offered its own fee with a signature for the former address.
     */
    public Decision begin(Link link, Context context) {
        return offer(link.closingFees().stillWantedSat(context.blockHeight()), highestSat(context), link, context);
    }

    /** The peer warns of our last proposal. */
    public Decision warned(String text, Link link, Context context) {
        ClosingFees fees = link.closingFees().refused(text, context.blockHeight());
        Decision offered = begin(link.with(fees), context);
        return funded.params().funder() ? reportLimit(offered, fees.stillWantedSat(context.blockHeight()), context)
                : offered;
    }

    /** Tells the operator that the peer wants more than we pay, once we have nothing new to offer. */
    private Decision reportLimit(Decision decision, long wantedSat, Context context) {
        long mostSat = highestSat(context);
        if (decision instanceof Decision.Recorded || wantedSat <= mostSat) {
            return decision;
        }
        String remedy = wantedSat > ceilingSat(context) ? "wait, or close with force"
                : "to pay that, ask again without a fee rate and with a max_fee_rate of "
                        + Math.ceilDiv(4 * wantedSat, closing(0, highestDustSat()).weight());
        return Decision.then(decision, new Effect.Answer(new Effect.Outcome.Refused("the peer wants a closing fee of"
                + " about " + wantedSat + " sat, and we offer at most " + mostSat + " sat: " + remedy)));
    }

    /** No more than this close pays, as long as that is relayed: in a spike a new one would take its place. */
    public Decision again(ChainTransaction agreed, Link link, Context context) {
        long leftSat = agreed.outputs().stream()
                .filter(output -> output.scriptPubkey().equals(funded.localShutdown().orElseThrow()))
                .mapToLong(TransactionOutput::amountSat).max().orElse(0);
        long mostSat = Math.min(highestSat(context), Math.max(relayingSat(context), balanceSat(true) - leftSat));
        return offer(link.closingFees().stillWantedSat(context.blockHeight()), mostSat, link, context);
    }

    /**
     * A peer that says nothing may want more, unless it has asked for less. That is not remembered: it may as well have
     * been away.
     */
    public Decision tick(Link link, Context context) {
        ClosingFees fees = link.closingFees().ticking();
        long wantedSat = fees.stillWantedSat(context.blockHeight());
        return fees.ticks() > 0 ? Decision.none(link.with(fees))
                : offer(Math.max(fees.afterSilenceSat(), wantedSat), highestSat(context), link.with(fees), context);
    }

    /** As funder: proposes what we hold for right, or {@code leastSat}, unless that says nothing new. */
    private Decision offer(long leastSat, long mostSat, Link link, Context context) {
        int feeratePerKw = funded.chosenClosingPerKw().orElse(context.feeratePerKw());
        long rightSat = Math.max(relayingSat(context), feeSat(feeratePerKw));
        long feeSat = Math.min(mostSat, Math.max(rightSat, leastSat));
        boolean due = funded.params().funder() && link.isUp() && !link.closingFees().isPausing()
                && feeSat > link.closingFees().sentSat() && feeSat >= relayingSat(context);
        return due ? propose(feeSat, link, context) : Decision.none(link);
    }

    public Decision received(ClosingSigned message, Link link, Context context) {
        long fee = message.feeSat();
        boolean funder = funded.params().funder();
        Violation.check(fee >= 0 && fee <= balanceSat(funder),
                "closing fee of " + Long.toUnsignedString(fee) + " sat is more than the funder has");
        ClosingTransaction closing = verified(message);
        long sentSat = link.closingFees().sentSat();
        boolean agreed = !funder || fee <= sentSat && fee >= lowestSat(sentSat, context);
        if (agreed && closing.pays(context.feerates().mempoolMinimum())) {
            return agree(closing, message, link, context);
        }
        return funder ? counter(closing, message, link, context) : pick(message, link, context);
    }

    /**
     * The close was agreed before: whatever closing fee the peer comes back with is one more valid close. But over the
     * same connection it only echoes ours, or has not read it yet.
     */
    public Decision repeat(ClosingSigned message, Link link, Context context) {
        if (link.closingFees().isAgreedHere()) {
            return Decision.none(link);
        }
        Decision decision = received(message, link, context);
        boolean agrees = decision.effects().stream()
                .anyMatch(effect -> effect instanceof Effect.SignBinding(Unsigned.MutualClose _));
        return agrees ? decision : Decision.none(link);
    }

    /** As fundee, to a fee that no mempool takes: one that it does, if the funder would pay that. */
    private Decision pick(ClosingSigned message, Link link, Context context) {
        long relaying = relayingSat(context);
        long highest = Math.min(affordableSat(),
                ChannelTlvs.feeRange(message.tlvs()).map(ChannelTlvs.FeeRange::maxFeeSat).orElse(relaying));
        if (highest < relaying || link.closingFees().isPausing()) {
            return refuse("no closing fee of at least " + relaying + " sat in the proposed range", link);
        }
        return propose(Math.min(highest, Math.max(relaying, feeSat(context.feeratePerKw()))), link, context);
    }

    /** As funder, to a peer without fee ranges, as lnd: it comes to us by a tenth of its fee each time. */
    private Decision counter(ClosingTransaction closing, ClosingSigned message, Link link, Context context) {
        ClosingFees fees = link.closingFees();
        long fee = message.feeSat();
        if (fees.sentSat() < 0) {
            return begin(link, context);
        }
        Link heard = link.with(fees.receiving(fee));
        long chosenSat = feeSat(funded.chosenClosingPerKw().orElse(0));
        long leastSat = Math.max(relayingSat(context), Math.min(fees.sentSat(), chosenSat - chosenSat / LEEWAY));
        long next = Math.min(highestSat(context), Math.max(leastSat, fees.towards(fee)));
        if (next < relayingSat(context)) {
            return Decision.none(heard);
        }
        if (next == fee) {
            return agree(closing, message, heard, context);
        }
        return next != fees.sentSat() || fees.isMetBy(fee) ? propose(next, heard, context)
                : reportLimit(refuse("no closing fee of " + fee + " sat, but " + next, heard), fee, context);
    }

    private Decision refuse(String reason, Link link) {
        return Decision.of(link, new Effect.Send(Warning.of(funded.params().channelId(), reason)));
    }

    /**
     * Never two equal outputs. A peer can pass all that we say to another channel of ours, which then has the other
     * key: where both close to one address, each would take that output for its own and sign the other one away to him.
     * A fundee signs nothing before the funder has.
     */
    private Decision propose(long wantedSat, Link link, Context context) {
        boolean halves = funded.params().funder() && balanceSat(true) - wantedSat == balanceSat(false);
        long feeSat = halves ? wantedSat + 1 : wantedSat;
        return Decision.recorded(link.with(link.closingFees().sending(feeSat)), new Event.ClosingSignedSent(feeSat),
                closingSigned(closing(feeSat, highestDustSat()), feeSat, context));
    }

    /** With the range that we take: LDK picks the highest fee in it, so it ends with what we propose. */
    private Effect.SignBinding closingSigned(ClosingTransaction closing, long feeSat, Context context) {
        ChannelTlvs.FeeRange range = funded.params().funder()
                ? new ChannelTlvs.FeeRange(lowestSat(feeSat, context), feeSat)
                : new ChannelTlvs.FeeRange(Math.min(feeSat, relayingSat(context)), Long.MAX_VALUE);
        return new Effect.SignBinding(new Unsigned.ToPeer(new ClosingSigned(funded.params().channelId(), feeSat,
                Unsigned.BLANK, ChannelTlvs.ofFeeRange(range)), new SignerRequest.SignClosing(closing)));
    }

    private Decision agree(ClosingTransaction closing, ClosingSigned message, Link link, Context context) {
        long feeSat = message.feeSat();
        Event event = new Event.ClosingSignedSent(feeSat);
        Link agreed = link.with(link.closingFees().receiving(feeSat).sending(feeSat));
        Effect complete = new Effect.SignBinding(new Unsigned.MutualClose(closing, message.signature()));
        return link.closingFees().sentSat() == feeSat ? Decision.recorded(agreed, event, complete)
                : Decision.recorded(agreed, event, closingSigned(closing, feeSat, context), complete);
    }

    /**
     * The closing transaction that the peer has signed: each side leaves out what is dust to it, and may leave out its
     * own output (BOLT 3, "Legacy Closing Transaction").
     */
    private ClosingTransaction verified(ClosingSigned message) {
        ChannelParams params = funded.params();
        List<ClosingTransaction> variants = new ArrayList<>();
        variants.add(closing(message.feeSat(), params.local().dustLimitSat()));
        variants.getFirst().withoutRemoteOutput().ifPresent(variants::add);
        if (params.remote().dustLimitSat() != params.local().dustLimitSat()) {
            variants.add(closing(message.feeSat(), params.remote().dustLimitSat()));
        }
        for (ClosingTransaction closing : variants) {
            if (Secp256k1.verify(closing.sighash(), message.signature(), funded.funding().remoteKey())) {
                Violation.check(closing.isRelayable(), "an output of the closing transaction is dust for its script");
                return closing;
            }
        }
        throw Violation.warn("invalid signature of the closing transaction");
    }

    /** @throws Violation when the fee leaves no output */
    private ClosingTransaction closing(long feeSat, long dustLimitSat) {
        ChannelParams params = funded.params();
        try {
            return ClosingTransaction.build(funded.funding().outPoint(), funded.funding().capacitySat(),
                    funded.funding().localKey(), funded.funding().remoteKey(), params.funder(),
                    funded.localShutdown().orElseThrow(), funded.remoteShutdown().orElseThrow(),
                    balanceSat(true), balanceSat(false), feeSat, dustLimitSat);
        } catch (IllegalArgumentException unbuildable) {
            throw Violation.warn(unbuildable.getMessage());
        }
    }

    // --- amounts ---

    /** What the closing transaction costs at this rate, with the outputs that it really has. */
    private long feeSat(int feeratePerKw) {
        return (long) closing(0, highestDustSat()).weight() * feeratePerKw / 1000;
    }

    /** Nothing is signed for less: it would be the end of the channel, and no mempool would take it. */
    private long relayingSat(Context context) {
        return feeSat(context.feerates().mempoolMinimum());
    }

    /**
     * As funder, the least that we take where {@code feeSat} is our proposal: what the operator chose, if anything. We
     * may have offered far more since to a peer that was only slow to answer.
     */
    private long lowestSat(long feeSat, Context context) {
        int leastPerKw = funded.chosenClosingPerKw().orElse(context.feerates().feerateWithin(BLOCKS_PER_DAY));
        return Math.min(feeSat, Math.max(relayingSat(context), feeSat(leastPerKw)));
    }

    /** As funder, the most that we pay. While that is not relayed we wait. */
    private long highestSat(Context context) {
        int estimatePerKw = Math.max(context.feeratePerKw(), context.mempoolMinimum());
        OptionalInt limit = funded.highestClosingPerKw();
        long allowedSat = limit.isPresent() ? feeSat(limit.getAsInt())
                : DEFAULT_LIMIT_FACTOR * feeSat(Math.max(estimatePerKw, funded.chosenClosingPerKw().orElse(0)));
        return Math.min(ceilingSat(context), allowedSat);
    }

    /** What no limit of the operator's lifts. */
    private long ceilingSat(Context context) {
        return Math.min(affordableSat(), feeSat(Math.max(HIGHEST_FEERATE_PER_KW, context.feeratePerKw())));
    }

    /** What the funder can pay so that an output is left: as funder, our own. */
    private long affordableSat() {
        boolean funder = funded.params().funder();
        CloseBudget budget = CloseBudget.of(funded, false);
        if (funder && !budget.isDust()) {
            return budget.mostSat();
        }
        return balanceSat(funder) - (balanceSat(!funder) > highestDustSat() ? 0 : highestDustSat() + 1);
    }

    /**
     * A side leaves out what is below its own dust limit, and may leave out its own output. What is dust to either is
     * left out of what we propose: Core Lightning and Eclair take nothing else.
     */
    private long highestDustSat() {
        return Math.max(funded.params().local().dustLimitSat(), funded.params().remote().dustLimitSat());
    }

    private long balanceSat(boolean local) {
        return funded.finalMsat(local) / 1000;
    }
}
