package lnhub.protocol.books;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.FundingChain;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.candidates.FormerFunding;
import lnhub.protocol.channel.candidates.PendingSplice;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.enforcement.OnChainProceeds;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.interactivetx.Owner;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.transactions.LndKeyPath;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/**
 * What the books need of a channel, and keep when it has ended: it changes with transactions, and not with HTLCs.
 *
 * @param movements all but those of earlier splices, which the channel has forgotten
 * @param spliced the output that a pending splice spends: what was stored for it is replaced
 * @param remainder once a block has the close
 */
public record ChannelAccount(ChannelRef ref, ChannelLabel label, List<Movement> movements, Optional<OutPoint> spliced,
        Optional<Remainder> remainder) {

    public static ChannelAccount of(Live state, ChannelPublicKeys keys) {
        Funded funded = state.funded();
        List<Movement> movements = new ArrayList<>(opening(state));
        funded.splices().pending().flatMap(splice -> splice(funded, splice)).ifPresent(movements::add);
        Optional<Remainder> remainder = Optional.empty();
        if (state instanceof OnChain onChain && onChain.spend().isPresent()) {
            ChannelClose close = new ChannelClose(onChain, OnChainProceeds.of(onChain, keys).orElseThrow());
            movements.addAll(close.movements());
            remainder = Optional.of(close.remainder());
        }
        return new ChannelAccount(funded.params().ref(), ChannelLabel.of(funded), List.copyOf(movements),
                funded.splices().pending().map(PendingSplice::parent), remainder);
    }

    /** A zero-conf channel whose funding never came has lost what HTLCs have brought it. */
    public static ChannelAccount abandoned(Live last) {
        Commitments commitments = last.funded().commitments();
        return new ChannelAccount(commitments.params().ref(), ChannelLabel.of(last.funded()), opening(last),
                Optional.empty(), Optional.of(new Remainder(EntryKind.LOST, 0,
                        commitments.receivedMsat() - commitments.sentMsat(), 0, OpenHtlc.of(commitments, Set.of()))));
    }

    /** Our balance on the funding output that the chain has, with every HTLC counted for the side that offered it. */
    public static long balanceMsat(Live state) {
        return state.funded().commitments().on(new FundingChain(state.funded()).tip()).localMsat();
    }

    /** The import enters a channel from lnd itself. Of one from a backup nothing is known but what it pays. */
    private static List<Movement> opening(Live state) {
        Funded funded = state.funded();
        ChannelRef ref = funded.params().ref();
        if (LndKeyPath.of(ref).isPresent() || state.isWithoutCommitments()) {
            return List.of();
        }
        Commitments commitments = funded.commitments();
        Funding.Spliced spliced = funded.funding().splicedSat();
        long firstMsat = commitments.localMsat() - commitments.receivedMsat() + commitments.sentMsat()
                - 1000 * spliced.localSat();
        long paidMsat = !funded.params().funder() ? 0
                : 1000 * (funded.funding().capacitySat() - spliced.localSat() - spliced.remoteSat());
        Optional<FormerFunding> first = funded.splices().former().stream().findFirst();
        Funding root = new FundingChain(funded).root();
        OutPoint output = first.map(FormerFunding::outPoint).orElse(root.outPoint());
        // A channel may be closed before its funding is deep enough to have a short channel id.
        int height = first.map(FormerFunding::shortChannelId).or(root::shortChannelId).map(ShortChannelId::blockHeight)
                .or(() -> state instanceof OnChain closed ? closed.facts().spend().map(ChainFacts.Spend::height)
                        : Optional.empty()).orElse(0);
        return Stream.of(new Movement(Movement.Kind.OPENING, ref, output, output.txid(), height, paidMsat, 0),
                        new Movement(Movement.Kind.PUSH, ref, output, output.txid(), height, firstMsat - paidMsat, 0))
                .filter(movement -> movement.transferMsat() != 0).toList();
    }

    private static Optional<Movement> splice(Funded funded, PendingSplice splice) {
        return splice.confirmed().map(block -> {
            SpliceAttempt attempt = splice.attempt(block.txid()).orElseThrow();
            long changeSat = attempt.funding().splicedSat().localSat()
                    - new FundingChain(funded).root().splicedSat().localSat();
            // A replaced candidate has dropped its transaction. We add nothing to a splice that the peer begins.
            long feeSat = attempt.transaction()
                    .map(tx -> tx.inputSat(Owner.LOCAL) - tx.outputSat(Owner.LOCAL) - changeSat)
                    .orElse(attempt.initiator() ? attempt.feeSat() : 0);
            return new Movement(Movement.Kind.SPLICE, funded.params().ref(), splice.parent(), block.txid(),
                    block.height(), 1000 * (changeSat + feeSat), 1000 * feeSat);
        });
    }
}
