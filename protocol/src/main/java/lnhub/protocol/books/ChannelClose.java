package lnhub.protocol.books;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.enforcement.OnChainProceeds;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;

/** What a confirmed close, and our claims of its outputs, take out of a channel. */
record ChannelClose(OnChain state, OnChainProceeds proceeds) {
    List<Movement> movements() {
        return Stream.concat(close(), proceeds.claims().entrySet().stream()
                .map(claim -> sweep(claim.getKey(), claim.getValue()))
                .sorted(Comparator.comparing((Movement sweep) -> sweep.output().txid())
                        .thenComparingInt(sweep -> sweep.output().index()))).toList();
    }

    Remainder remainder() {
        EntryKind kind = state.isWithoutCommitments() ? EntryKind.IMPORT
                : spend().kind() instanceof FundingSpend.Revoked ? EntryKind.PENALTY : EntryKind.LOST;
        return new Remainder(kind, decidedAt(),
                commitments().localMsat() + movements().stream().mapToLong(Movement::changeMsat).sum(),
                1000 * proceeds.limboSat(), OpenHtlc.of(commitments(), proceeds.earned()));
    }

    /** Sweeps of what was ours anyway change nothing. */
    private int decidedAt() {
        Set<OutPoint> routine = proceeds.claims().keySet().stream()
                .filter(claim -> claim.kind() != Claim.Kind.PENALTY_DELAYED && claim.kind() != Claim.Kind.PENALTY_HTLC)
                .map(Claim::outPoint).collect(Collectors.toSet());
        return state.facts().taken().entrySet().stream().filter(taken -> !routine.contains(taken.getKey()))
                .mapToInt(taken -> taken.getValue().height()).reduce(spend().height(), Math::max);
    }

    private ChainFacts.Spend spend() {
        return state.facts().spend().orElseThrow();
    }

    private Commitments commitments() {
        return state.funded().commitments();
    }

    private Stream<Movement> close() {
        return switch (spend().kind()) {
            case FundingSpend.Ours ours when ours.age() == FundingSpend.Age.CURRENT -> commitment(View.LOCAL);
            case FundingSpend.Peers peers ->
                    commitment(peers.number() == commitments().remote().number() ? View.REMOTE : View.REMOTE_SIGNED);
            // Of a commitment that we do not have, the fee is part of the remainder.
            case FundingSpend.Ours _, FundingSpend.Revoked _, FundingSpend.PeersFuture _ ->
                    Stream.of(movement(Movement.Kind.CLOSING, 0, 0));
            case FundingSpend.MutualClose _, FundingSpend.Unknown _ -> Stream.of(mutual());
        };
    }

    private Movement mutual() {
        List<TransactionOutput> outputs = ChainTransaction.parse(spend().transaction()).outputs();
        long oursSat = outputs.stream().filter(output -> output.scriptPubkey().equals(state.funded().deliveryScript()))
                .mapToLong(TransactionOutput::amountSat).sum();
        long wholeFeeSat = state.funded().funding().capacitySat()
                - outputs.stream().mapToLong(TransactionOutput::amountSat).sum();
        long feeSat = state.isLost() ? 0 : Math.clamp(state.funded().finalMsat(true) / 1000 - oursSat, 0, wholeFeeSat);
        return movement(Movement.Kind.CLOSING, -1000 * oursSat, 1000 * feeSat);
    }

    /** The funder pays its fee and its anchors, as far as the balance goes (BOLT 3, "Fee Payment"). */
    private Stream<Movement> commitment(View view) {
        Tally tally = Tally.of(commitments(), view, List.of());
        long paidMsat = !commitments().params().funder() ? 0
                : Math.min(tally.feesMsat(1, 0), view.isLocal() ? tally.toHolderMsat() : tally.toOtherMsat());
        long anchorsMsat = Math.min(paidMsat, 1000 * commitments().params().format().anchorsSat());
        return Stream.of(movement(Movement.Kind.CLOSING, 0, paidMsat - anchorsMsat),
                movement(Movement.Kind.ANCHOR, 0, anchorsMsat));
    }

    private Movement movement(Movement.Kind kind, long transferMsat, long feeMsat) {
        return new Movement(kind, commitments().params().ref(), state.funded().funding().outPoint(), spend().txid(),
                spend().height(), transferMsat, feeMsat);
    }

    /** The output of an HTLC transaction stays in the channel's account. Without anchors it has paid the fee. */
    private Movement sweep(Claim claim, ChainFacts.Taken taken) {
        long feeSat = claim.secondStage().map(next -> claim.amountSat() - next.output().amountSat()).orElse(0L);
        return new Movement(Movement.Kind.SWEEP, commitments().params().ref(), claim.outPoint(), taken.txid(),
                taken.height(), claim.secondStage().isPresent() ? 0 : -1000 * claim.amountSat(), 1000 * feeSat);
    }
}
