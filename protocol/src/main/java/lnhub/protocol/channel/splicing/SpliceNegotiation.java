package lnhub.protocol.channel.splicing;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.Quiescence;
import lnhub.protocol.channel.SpliceStep;
import lnhub.protocol.channel.candidates.PendingSplice;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.candidates.SpliceRequest;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.channel.quiescence.Quiescing;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.interactivetx.Contribution;
import lnhub.protocol.interactivetx.NegotiationFailure;
import lnhub.protocol.interactivetx.Owner;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.interactivetx.TxNegotiation;
import lnhub.protocol.interactivetx.TxTerms;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.transactions.FundingScript;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.SpliceAck;
import lnhub.protocol.wire.SpliceInit;
import lnhub.protocol.wire.SpliceMessage;
import lnhub.protocol.wire.SpliceTlvs;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.TxAckRbf;
import lnhub.protocol.wire.TxComplete;
import lnhub.protocol.wire.TxConstructionMessage;
import lnhub.protocol.wire.TxInitRbf;

/** From splice_init or tx_init_rbf to the transaction that both sides agree on. Nothing is durable before that. */
record SpliceNegotiation(Normal state, Context context) {
    /** The peer may have a block or two more than we do. A later lock time would only keep the splice pending. */
    private static final int LOCK_TIME_AHEAD = 2;
    /** Each proposal that we accept costs journal writes, lookups in bitcoind and a new channel.backup. */
    private static final int MAX_PROPOSALS_PER_BLOCK = 5;

    private Funded funded() {
        return state.funded();
    }

    private Bytes32 channelId() {
        return funded().params().channelId();
    }

    // --- our own ---

    /** Everything that can be known is checked before the channel is paused for it. */
    Decision requested(SpliceRequest request, Link link) {
        Optional<Bytes32> underWay = link.quiescence().step().pendingRequest().map(SpliceRequest::name)
                .or(() -> funded().splices().incomplete().map(SpliceAttempt::request));
        if (!request.name().equals(Bytes32.ZEROES) && underWay.equals(Optional.of(request.name()))) {
            return Decision.none(link);
        }
        return unavailable(request, link).or(() -> refusal(request, link))
                .map(why -> Decision.refused(link, why))
                .orElseGet(() -> Decision.none(
                        link.with(Quiescence.begun(context.steadyMs(), true, new SpliceStep.Requested(request)))));
    }

    private Optional<String> unavailable(SpliceRequest request, Link link) {
        if (funded().splices().receipts().stream().anyMatch(done -> done.request().equals(request.name()))) {
            return Optional.of("that request was carried out a moment ago: repeat it to get its result");
        }
        if (!link.isUp()) {
            return Optional.of(SpliceRequest.NOT_CONNECTED);
        }
        if (!link.has(Features.SPLICE) || !link.has(Features.QUIESCE)) {
            return Optional.of("the peer cannot splice: option_splice was not negotiated on this connection");
        }
        return link.quiescence().isActive() ? Optional.of("another splice of the channel is being negotiated")
                : Quiescing.nearDeadline(state, context);
    }

    /** The negotiation is played through with a peer that adds nothing. */
    private Optional<String> refusal(SpliceRequest request, Link link) {
        return SpliceRules.obstacle(state, link, request.replaces(), true, request.feeratePerKw(), context).or(() -> {
            try {
                Contribution ours = request.contribution();
                NegotiationFailure.check(!SpliceRules.overdraws(funded().commitments(), true, ours.sat()),
                        "the splice takes " + -ours.sat() + " sat with its fee: more than our balance and reserve");
                TxTerms terms = terms(true, request.feeratePerKw(),
                        funded().splices().unusedLockTime(context.blockHeight()), remoteKey(), ours.sat(), 0);
                TxNegotiation.Turn turn = TxNegotiation.begin(terms, ours).open();
                while (turn.result().isEmpty()) {
                    turn = turn.next().receive(new TxComplete(channelId(), TlvStream.EMPTY));
                }
                attempt(link, terms, remoteKey(), turn.result().get(), request.name());
                return SpliceRules.tooDear(funded(), request, turn.result().get().feeSat(), context);
            } catch (NegotiationFailure refused) {
                return Optional.of(refused.getMessage());
            }
        });
    }

    /** The channel is quiescent. Balances may have moved since the request. */
    Decision propose(SpliceRequest request, Link link) {
        Optional<String> refusal = refusal(request, link);
        if (refusal.isPresent()) {
            return SpliceAbort.send(state, link, "the splice is withdrawn", refusal.get());
        }
        long sat = request.contribution().sat();
        long lockTime = funded().splices().unusedLockTime(context.blockHeight());
        // The funding key stays: it is derived from the channel's name alone, which is what a backup relies on.
        return Decision.of(link.at(new SpliceStep.Proposed(request, lockTime)), new Effect.Send(request.replaces()
                ? new TxInitRbf(channelId(), lockTime, request.feeratePerKw(), SpliceTlvs.ofReplacement(sat))
                : new SpliceInit(channelId(), sat, request.feeratePerKw(), lockTime, funded().funding().localKey(),
                        SpliceTlvs.CONFIRMED_INPUTS)));
    }

    Decision accepted(SpliceAck ack, Link link) {
        return accepted(false, ack.contributionSat(), ack.fundingKey(), link);
    }

    Decision accepted(TxAckRbf ack, Link link) {
        return accepted(true, SpliceTlvs.contributionSat(ack.tlvs()), remoteKey(), link);
    }

    private Decision accepted(boolean replaces, long remoteSat, PublicKey remoteKey, Link link) {
        if (!(link.quiescence().step() instanceof SpliceStep.Proposed(SpliceRequest request, long lockTime))
                || request.replaces() != replaces) {
            throw Violation.warn((replaces ? "tx_ack_rbf" : "splice_ack") + " answers nothing that we have proposed");
        }
        checkPeerBalance(remoteSat);
        Contribution ours = request.contribution();
        TxNegotiation negotiation = TxNegotiation.begin(
                terms(true, request.feeratePerKw(), lockTime, remoteKey, ours.sat(), remoteSat), ours);
        return take(negotiation.open(), remoteKey, Optional.of(request), link);
    }

    // --- the peer's ---

    Decision proposed(SpliceInit init, Link link) {
        checkProposal(link, "splice_init", init.contributionSat());
        Violation.check(funded().splices().unlocked().isEmpty(), "splice_init while a splice is not locked");
        Violation.check(funded().remoteShutdown().isEmpty(), "splice_init after shutdown");
        return accept(link, false, terms(false, init.feeratePerKw(), init.lockTime(), init.fundingKey(), 0,
                init.contributionSat()), init.fundingKey(),
                new SpliceAck(channelId(), 0, funded().funding().localKey(), SpliceTlvs.CONFIRMED_INPUTS));
    }

    Decision proposed(TxInitRbf init, Link link) {
        long remoteSat = SpliceTlvs.contributionSat(init.tlvs());
        checkProposal(link, "tx_init_rbf", remoteSat);
        Violation.check(!funded().params().zeroConf(), "tx_init_rbf on a zero-conf channel");
        Violation.check(funded().splices().pending().flatMap(PendingSplice::remoteLocked).isEmpty(),
                "tx_init_rbf after splice_locked");
        return accept(link, true, terms(false, init.feeratePerKw(), init.lockTime(), remoteKey(), 0, remoteSat),
                remoteKey(), new TxAckRbf(channelId(), SpliceTlvs.ofReplacement(0)));
    }

    private void checkProposal(Link link, String message, long remoteSat) {
        Violation.check(link.has(Features.SPLICE), message + " without option_splice");
        Violation.check(Quiescing.isQuiescent(state, link), message + " while the channel is not quiescent");
        Violation.check(!link.quiescence().initiator(), message + " from the side that did not ask for quiescence");
        Violation.check(link.quiescence().step() instanceof SpliceStep.None,
                message + " while another splice is being negotiated");
        checkPeerBalance(remoteSat);
    }

    private void checkPeerBalance(long remoteSat) {
        Violation.check(!SpliceRules.overdraws(funded().commitments(), false, remoteSat),
                "a splice-out of " + -remoteSat + " sat is more than the sender's balance");
    }

    private Decision accept(Link link, boolean replaces, TxTerms terms, PublicKey remoteKey, SpliceMessage ack) {
        SpliceRules.obstacle(state, link, replaces, false, terms.feeratePerKw(), context).ifPresent(why -> {
            throw new NegotiationFailure(why);
        });
        NegotiationFailure.check(terms.lockTime() <= context.blockHeight() + LOCK_TIME_AHEAD,
                "locktime " + terms.lockTime() + " is ahead of block " + context.blockHeight());
        NegotiationFailure.check(link.patience().splicesAcceptedAt(context.blockHeight()) < MAX_PROPOSALS_PER_BLOCK,
                "more than " + MAX_PROPOSALS_PER_BLOCK + " splices were proposed in this block: wait for the next");
        Link counted = link.with(link.patience().acceptingSplice(context.blockHeight()));
        return Decision.of(counted.at(new SpliceStep.Building(TxNegotiation.begin(terms, Contribution.NONE), remoteKey,
                Optional.empty())), new Effect.Send(ack));
    }

    // --- both ---

    /** A replacement keeps the keys of the splice that it replaces. */
    private PublicKey remoteKey() {
        return funded().splices().unlocked().map(splice -> splice.latest().funding()).orElse(funded().funding())
                .remoteKey();
    }

    private TxTerms terms(boolean initiator, int feeratePerKw, long lockTime, PublicKey remoteKey, long localSat,
            long remoteSat) {
        ChannelParams params = funded().params();
        Funding parent = funded().funding();
        NegotiationFailure.check(!remoteKey.equals(parent.localKey()), "funding_pubkey is ours");
        // Each side adds outputs by its own dust limit.
        return new TxTerms(channelId(), initiator, feeratePerKw, lockTime,
                Math.min(params.local().dustLimitSat(), params.remote().dustLimitSat()), parent.output(),
                FundingScript.scriptPubkey(parent.localKey(), remoteKey), localSat, remoteSat);
    }

    Decision received(TxConstructionMessage message, Link link) {
        if (!(link.quiescence().step() instanceof SpliceStep.Building building)) {
            throw Violation.warn("a message of type " + message.type() + " while no transaction is being built");
        }
        return take(building.negotiation().receive(message), building.remoteKey(), building.request(), link);
    }

    private Decision take(TxNegotiation.Turn turn, PublicKey remoteKey, Optional<SpliceRequest> request, Link link) {
        DecisionDraft draft = new DecisionDraft(link.at(turn.result().isPresent() ? new SpliceStep.Signing()
                : new SpliceStep.Building(turn.next(), remoteKey, request)));
        turn.answer().ifPresent(answer -> draft.effect(new Effect.Send(answer)));
        if (turn.result().isPresent()) {
            SharedTransaction transaction = turn.result().get();
            SpliceAttempt attempt = attempt(link, turn.next().terms(), remoteKey, transaction,
                    request.map(SpliceRequest::name).orElse(Bytes32.ZEROES));
            Optional<String> objection = context.keys().objection(new SignerRequest.AddSplice(transaction,
                    attempt.funding().output(), turn.next().terms().localSat()));
            if (objection.isPresent()) {
                return SpliceAbort.send(state, link, "the splice cannot be signed now", objection.get());
            }
            draft.event(new Event.SpliceNegotiated(attempt));
            draft.effect(new Effect.PrepareSplice(transaction));
        }
        return draft.decision();
    }

    /** @throws NegotiationFailure if the transaction is not acceptable */
    private SpliceAttempt attempt(Link link, TxTerms terms, PublicKey remoteKey, SharedTransaction transaction,
            Bytes32 request) {
        Funding candidate = funded().funding().splicedTo(transaction.sharedOutPoint(), remoteKey, terms.localSat(),
                terms.remoteSat());
        funded().splices().unlocked().ifPresent(splice -> {
            NegotiationFailure.check(splice.confirmed().isEmpty(), "the splice has confirmed");
            NegotiationFailure.check(splice.attempt(candidate.txid()).isEmpty(), "the replacement changes nothing");
        });
        NegotiationFailure.check(!funded().splices().hasUsed(candidate.txid()), "a commitment was already signed for "
                + candidate.txid().reversed() + ": use another locktime");
        SpliceRules.check(state, link, terms, transaction, candidate, context);
        return new SpliceAttempt(candidate, SpliceAttempt.Stage.NEGOTIATED, terms.initiator(),
                signsFirst(transaction, terms.initiator()), terms.feeratePerKw(), transaction.feeSat(), request,
                transaction.inputsOf(Owner.LOCAL).stream().map(SharedTransaction.Input::outPoint).toList(),
                funded().commitments().remote().number(), Optional.of(transaction), List.of(), Optional.empty());
    }

    /** The side whose inputs are worth less; the funding input counts for the initiator (BOLT 2, tx_signatures). */
    private boolean signsFirst(SharedTransaction transaction, boolean initiator) {
        long sharedSat = transaction.inputSat(Owner.SHARED);
        int order = Long.compare(transaction.inputSat(Owner.LOCAL) + (initiator ? sharedSat : 0),
                transaction.inputSat(Owner.REMOTE) + (initiator ? 0 : sharedSat));
        return (order != 0 ? order : funded().params().localNodeId().compareTo(funded().params().remoteNodeId())) < 0;
    }
}
