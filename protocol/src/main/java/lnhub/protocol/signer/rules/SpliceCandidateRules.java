package lnhub.protocol.signer.rules;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.interactivetx.Owner;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes32;

/** Which splices of a channel are signed (BOLT 2, "Channel Splicing"). */
record SpliceCandidateRules(Draft draft, ChannelDraft channel) {
    /** Well above what the hub allows between two locks, aborted ones included. */
    private static final int MAX_FUNDINGS = 1_000;

    /**
     * Charges what leaves our balance and wallet. The wallet may sign its inputs from now on: the splice cannot
     * confirm without our signature of the funding input, which waits for the peer's of our commitment.
     */
    void add(SignerRequest.AddSplice request) {
        SharedTransaction splice = request.splice();
        UnsignedTransaction transaction = splice.unsigned();
        SignedFunding parent = channel.funding();
        List<OutPoint> walletInputs = outPoints(splice, Owner.LOCAL);
        SignedFunding candidate = new SignedFunding(request.funding(), Optional.of(parent.outPoint()),
                Math.addExact(parent.splicedSat(), request.localSat()), walletInputs, SignedFunding.Stage.ADDED, -1,
                Optional.empty(), 0, 0);
        if (channel.fundings.stream().anyMatch(known -> known.output().equals(candidate.output())
                && known.splicedSat() == candidate.splicedSat() && known.walletInputs().equals(walletInputs))) {
            return;
        }
        draft.require(Rule.FINAL_CLOSE, channel.spend.isEmpty(), "the channel is closed on chain");
        // Else it could be an output of the peer's alone, and the wallet's signatures all that the splice needs.
        draft.require(Rule.BURIED_FUNDING, parent.isBuried()
                && outPoints(splice, Owner.SHARED).equals(List.of(parent.outPoint())),
                "the splice does not spend a funding that it has seen buried");
        draft.require(Rule.KNOWN_CHANNEL, candidate.outPoint().equals(splice.sharedOutPoint())
                && candidate.isAmong(transaction.outputs())
                && candidate.output().localKey().equals(parent.output().localKey()),
                "the splice does not pay the new funding output");
        new OpeningRules(draft).checkFunding(candidate.output());
        // Two splices in one transaction would each count the same outputs as theirs.
        draft.require(Rule.ONE_FUNDING, outPoints(splice, Owner.REMOTE).stream().noneMatch(this::isFunding),
                "the splice spends the funding of another channel");
        channel.fundings.removeIf(known -> known.stage() == SignedFunding.Stage.ADDED);
        // Of two outputs of one transaction, only one would be watched.
        draft.require(Rule.ONE_FUNDING, channel.fundings.stream()
                .noneMatch(known -> known.outPoint().txid().equals(candidate.outPoint().txid())),
                "the splice has another funding output of the channel");
        if (channel.fundings.size() >= MAX_FUNDINGS) {
            throw new IllegalArgumentException("the channel has " + MAX_FUNDINGS + " candidates of a splice");
        }
        channel.fundings.add(candidate);
        channel.terms(Side.LOCAL, channel.versions(Side.LOCAL).getLast(), candidate);

        SpendingRules spending = new SpendingRules(draft);
        outPoints(splice, Owner.REMOTE).forEach(input -> spending.requireSegwit(input, Optional.empty()));
        walletInputs.forEach(input -> spending.requireSegwit(input, Optional.empty()));
        long inputSat = splice.inputsOf(Owner.LOCAL).stream().mapToLong(input -> spending.valueSat(input.outPoint(),
                Optional.empty(), input.spent().amountSat())).sum();
        draft.charge(Stream.concat(Stream.of(parent.outPoint()), walletInputs.stream()).toList(),
                inputSat - request.localSat() - spending.returnedSat(transaction.outputs()), splice.feeSat(), 0);
    }

    private static List<OutPoint> outPoints(SharedTransaction splice, Owner owner) {
        return splice.inputsOf(owner).stream().map(SharedTransaction.Input::outPoint).toList();
    }

    private boolean isFunding(OutPoint input) {
        return draft.state.channelsOf(input.txid()).stream().flatMap(other -> other.fundings().stream())
                .anyMatch(funding -> funding.isBuried() && funding.outPoint().equals(input));
    }

    void sign(SignerRequest.SignSplice request) {
        SignedFunding candidate = channel.funding(request.splice().sharedOutPoint());
        SignedFunding parent = channel.funding(candidate.parent().orElseThrow(
                () -> new Draft.Refusal(Rule.KNOWN_CHANNEL, "the channel's first funding is no splice")));
        draft.require(Rule.KNOWN_CHANNEL, request.funding().equals(parent.output()),
                "the splice spends another funding");
        if (candidate.stage() != SignedFunding.Stage.SIGNED) {
            draft.require(Rule.COMMITMENT_FIRST,
                    candidate.validated() >= channel.versions(Side.LOCAL).getFirst().number(),
                    "the peer has not signed our commitment on the splice");
            channel.put(candidate.signed());
        }
    }

    /** Until then {@link CommitmentRules#revokeLocal} wants the peer's signatures on the rivals too. */
    void lock(Bytes32 txid) {
        draft.require(Rule.BURIED_FUNDING, channel.funding().outPoint().txid().equals(txid),
                "it has not seen splice %s buried", txid.reversed());
    }
}
