package lnhub.protocol.signer.rules;

import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * What transactions other than commitments cost us. Each is charged all that it spends, less what it returns to us.
 * So it does not matter which key signs which input, nor in how many requests.
 */
record SpendingRules(Draft draft) {

    void signWallet(WalletRequest.SignTransaction request) {
        UnsignedTransaction transaction = request.transaction();
        List<OutPoint> own = request.own().stream().map(input -> transaction.inputs().get(input.index()).outPoint())
                .toList();
        Bytes32 txid = transaction.txid();
        for (SignedChannel channel : draft.state.channelsOf(txid)) {
            for (SignedFunding splice : channel.fundings()) {
                if (splice.outPoint().txid().equals(txid) && splice.parent().isPresent()
                        && splice.walletInputs().containsAll(own)) {
                    // It was charged when it was added. It must not come back with these inputs as the peer's.
                    draft.edit(channel).put(splice.committed(0));
                    return;
                }
            }
        }
        charge(transaction, request.parent(), index -> Stream.concat(
                request.own().stream().filter(input -> input.index() == index).map(WalletRequest.OwnInput::amountSat),
                request.spent().stream().skip(index).limit(1).map(TransactionOutput::amountSat))
                .reduce(0L, Math::max), 0);
    }

    void reserve(WalletRequest.Reserve request) {
        long paidSat = request.payments().stream().mapToLong(TransactionOutput::amountSat).reduce(0, Math::addExact);
        draft.charge(List.of(request.input()),
                Math.addExact(request.feeSat(), paidSat - returnedSat(request.payments())), request.feeSat(), 0);
    }

    /** A claim may have a deadline, so its fee may use both budgets, and then the channel's allowance. */
    void signClaim(ChannelRef ref, SignerRequest.SignClaim request) {
        Optional<ChannelDraft> channel = draft.state.channel(ref).map(draft::edit);
        long roomSat = draft.roomSat();
        long spilledSat = charge(request.transaction(), request.parent(),
                index -> index < request.claims().size() ? request.claims().get(index).amountSat() : 0,
                roomSat + channel.map(this::allowanceSat).orElse(0L));
        channel.ifPresent(known -> overdraw(known, known.closes.mutual(), Math.max(0, spilledSat - roomSat)));
    }

    /** Nothing is charged: there is one for each revoked commitment, and at most one confirms. */
    void signJustice(SignerRequest.SignJustice request) {
        draft.require(Rule.DAILY_BUDGET, draft.isOurs(request.sweepScript()),
                "a justice transaction must pay the wallet or an allowed address");
        draft.requireFeerate(request.feeratePerKw());
    }

    /** Charges the HTLCs too: they may end in our favour, and the close must not be refused then. */
    void approveDelivery(ChannelDraft channel, Bytes script) {
        SignedFunding funding = channel.funding();
        long htlcsMsat = channel.htlcs().stream().mapToLong(TrackedHtlc::amountMsat).reduce(0, Math::addExact);
        draft.charge(List.of(funding.outPoint()),
                draft.isOurs(script) ? 0 : channel.balanceSat(funding) + Math.ceilDiv(htlcsMsat, 1000), 0, 0);
    }

    /** HTLCs that the channel still has stay in the accounts, and are lost if the close confirms. */
    void signClose(ChannelDraft channel, SignerRequest.SignClosing request) {
        UnsignedTransaction close = request.transaction();
        SignedFunding funding = channel.funding(request.funding().outPoint());
        draft.require(Rule.KNOWN_CHANNEL, request.funding().equals(funding.output())
                && inputs(close).equals(List.of(funding.outPoint())), "the close must spend the funding output alone");
        channel.put(funding.committed(0));
        overdraw(channel, true, draft.charge(inputs(close), channel.balanceSat(funding) - returnedSat(close.outputs()),
                funding.output().capacitySat() - close.outputSat(), allowanceSat(channel)));
    }

    /**
     * What the end of a channel may still cost beyond the budgets: a fixed amount, and half of its HTLCs. A peer can
     * open any number of channels, so all of them together get no more than max-in-flight-sat.
     */
    private long allowanceSat(ChannelDraft channel) {
        long ownSat = draft.policy.maxCloseFeeSat() + channel.stakeMsat(channel.htlcs()) / 2000
                - channel.closes.overdraftSat();
        long sharedSat = draft.policy.maxInFlightSat() - draft.state.exposure().overdraftSat();
        return channel.funding().isBuried() ? Math.max(0, Math.min(ownSat, sharedSat)) : 0;
    }

    private static void overdraw(ChannelDraft channel, boolean mutual, long sat) {
        channel.closes = new SignedChannel.Closes(mutual, channel.closes.published(),
                channel.closes.overdraftSat() + sat);
    }

    // --- the cost of a transaction ---

    static List<OutPoint> inputs(UnsignedTransaction transaction) {
        return transaction.inputs().stream().map(UnsignedTransaction.Input::outPoint).toList();
    }

    /** @param statedSat the value that the request signs an input for, by its index */
    private long charge(UnsignedTransaction transaction, Optional<Bytes> parent, IntToLongFunction statedSat,
            long spillSat) {
        List<OutPoint> inputs = inputs(transaction);
        Optional<ChainTransaction> parsed = parent.map(ChainTransaction::parse);
        List<TransactionOutput> outputs = transaction.outputs();
        long[] returnedSat = outputs.stream().mapToLong(output -> returnedSat(List.of(output))).toArray();
        long inputSat = 0;
        for (int index = 0; index < inputs.size(); index++) {
            long valueSat = inputs.size() == 1 ? statedSat.applyAsLong(0)
                    : valueSat(inputs.get(index), parsed, statedSat.applyAsLong(index));
            inputSat = Math.addExact(inputSat, valueSat);
            if (index < outputs.size() && isSecondStage(inputs.get(index), outputs.get(index))) {
                returnedSat[index] = Math.min(valueSat, outputs.get(index).amountSat());
            }
        }
        for (SignedChannel channel : draft.state.channelsOf(transaction.txid())) {
            SignedFunding funding = channel.fundings().getFirst();
            if (channel.params().funder() && funding.parent().isEmpty()
                    && funding.outPoint().txid().equals(transaction.txid()) && funding.isAmong(outputs)) {
                draft.require(Rule.COMMITMENT_FIRST, funding.validated() >= 0,
                        "the peer has not signed our first commitment of channel %s", channel.params().ref());
                if (inputs.size() > 1) {
                    inputs.forEach(input -> requireSegwit(input, parsed));
                }
                // A push was charged with the channel.
                returnedSat[funding.outPoint().index()] = funding.output().capacitySat();
            }
        }
        return draft.charge(inputs, inputSat - LongStream.of(returnedSat).sum(), inputSat - transaction.outputSat(),
                spillSat);
    }

    /**
     * The value of one of several inputs. BIP 143 signs only that of the input itself, so two requests that each
     * understate the other input would make one transaction with a huge fee (CVE-2020-14199).
     */
    long valueSat(OutPoint input, Optional<ChainTransaction> parent, long statedSat) {
        return draft.enforces(Rule.KNOWN_INPUTS) ? spent(input, parent).amountSat() : statedSat;
    }

    /** Any other input lets its owner change the txid, and no commitment would spend the funding output. */
    void requireSegwit(OutPoint input, Optional<ChainTransaction> parent) {
        draft.require(Rule.COMMITMENT_FIRST, spent(input, parent).isSegwit(),
                "the input %s:%d of a funding does not spend a segwit output", input.txid().reversed(), input.index());
    }

    private TransactionOutput spent(OutPoint input, Optional<ChainTransaction> parent) {
        return parent.filter(transaction -> transaction.txid().equals(input.txid()))
                .map(transaction -> transaction.outputs().get(input.index())).or(() -> draft.context.output(input))
                .orElseThrow(() -> new Draft.Refusal(Rule.KNOWN_INPUTS, "its bitcoind does not have the output "
                        + input.txid().reversed() + ":" + input.index()));
    }

    long returnedSat(List<TransactionOutput> outputs) {
        return outputs.stream().filter(output -> draft.isOurs(output.scriptPubkey()))
                .mapToLong(TransactionOutput::amountSat).reduce(0, Math::addExact);
    }

    /** Only of a commitment that is never revoked: the peer could take the output of any other. */
    private boolean isSecondStage(OutPoint input, TransactionOutput output) {
        return draft.state.channelsOf(input.txid()).stream().flatMap(channel -> channel.closes().published().stream())
                .anyMatch(ours -> ours.txid().equals(input.txid())
                        && ours.delayedScript().equals(output.scriptPubkey()));
    }
}
