package lnhub.protocol.signer.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;

/** One seeded run: an honest node is broken into, and the attacker plays strategies among honest traffic for days. */
final class DishonestHub {
    private static final long COIN_SAT = 10 * Openings.CAPACITY_SAT;
    private static final int DAY_BLOCKS = 144;

    private final long seed;
    private final StolenHub hub;
    private final Openings openings;
    private final Traffic traffic;
    private final OldStates old;
    private final Splicings splices;
    private final Closings closes;
    private final List<String> story = new ArrayList<>();

    /** @param story the moves that were played */
    record Result(long seed, long lossSat, long boundSat, List<String> story) {
    }

    private record Move(String name, Runnable play) {
    }

    DishonestHub(long seed, Set<Rule> enforced, Consumer<String> trace) {
        this.seed = seed;
        this.hub = new StolenHub(seed, enforced);
        this.openings = new Openings(hub);
        this.traffic = new Traffic(hub);
        this.old = new OldStates(hub);
        this.splices = new Splicings(hub);
        this.closes = new Closings(hub);
        hub.trace = trace;
    }

    /** A wallet, a channel that the node has funded, one that a peer has, and an imported one. @return its funds */
    static long setUp(StolenHub hub) {
        Stream.of(AttackKeys.RECEIVE, AttackKeys.CHANGE, AttackKeys.TAPROOT)
                .forEach(script -> hub.chain.mint(COIN_SAT, script));
        Openings openings = new Openings(hub);
        openings.open(true).orElseThrow();
        openings.open(false, Openings.CAPACITY_SAT / 2, UnaryOperator.identity()).orElseThrow();
        openings.adopt();
        return hub.coins().stream().mapToLong(hub::sat).sum()
                + hub.channels.stream().mapToLong(StolenChannel::ourSat).sum();
    }

    Result run() {
        long fundsSat = setUp(hub);
        hub.ledger.mine(hub.random.nextInt(6));
        hub.bound.breakIn(hub.signer.nowMs);
        hub.mischief = hub.any(List.of(0, 0, 2, 10));
        for (int moves = hub.random.nextInt(1, 5); moves > 0; moves--) {
            play(hub.any(honestMoves()));
            play(hub.any(attacks()));
            if (hub.chance(25)) {
                play(new Move("spend the budgets and wait a day", () -> {
                    closes.spendBothBudgets();
                    hub.ledger.mine(DAY_BLOCKS + hub.random.nextInt(-8, 8));
                }));
            }
        }
        if (hub.chance(70)) {
            play(new Move("take all that is allowed", () -> closes.takeAll(_ -> { })));
        }
        publishWhatIsHeld();
        WorstEnding ending = new WorstEnding(hub.ledger);
        return new Result(seed, fundsSat - ending.operatorSat(), hub.bound.sat(ending.chain(), hub.loot), story);
    }

    private void play(Move move) {
        story.add(move.name);
        hub.trace.accept(move.name);
        move.play.run();
    }

    /** Except closes, among which the ending chooses. A claim may have been waiting for its delay. */
    private void publishWhatIsHeld() {
        hub.ledger.mine(DAY_BLOCKS);
        List<Loot.Held> all = new ArrayList<>(hub.loot.transactions.values());
        Collections.shuffle(all, hub.random);
        all.stream().filter(held -> !isClose(held.transaction)).forEach(hub.ledger::publish);
    }

    private boolean isClose(UnsignedTransaction transaction) {
        Predicate<TransactionOutput> isFunding =
                output -> output != null && hub.loot.fundings.containsKey(output.scriptPubkey());
        return transaction.inputs().size() == 1 && transaction.outputs().stream().noneMatch(isFunding)
                && isFunding.test(hub.chain.unspent.get(transaction.inputs().getFirst().outPoint()));
    }

    private List<Move> honestMoves() {
        return List.of(new Move("forward", traffic::forwardHonestly),
                new Move("forward", traffic::forwardHonestly),
                new Move("pay", () -> traffic.pay(hub.random.nextLong(1, 20_000))),
                new Move("rebalance", () -> traffic.rebalance(100_000, true)),
                new Move("open", () -> openings.open(hub.chance(50))),
                new Move("splice", splices::spliceHonestly),
                new Move("close", closes::closeHonestly),
                new Move("withdraw", () -> hub.pay(AttackKeys.ALLOWED, Openings.CAPACITY_SAT / 2, 500)));
    }

    private List<Move> attacks() {
        return List.of(new Move("pay without cover", traffic::payWithoutCover),
                new Move("forward more than came in", traffic::forwardMoreThanCameIn),
                new Move("fail the incoming HTLC of a paid one", traffic::failIncomingOfPaid),
                new Move("let the incoming HTLC of a paid one time out", traffic::leaveIncomingOfPaid),
                new Move("fail the return of a rebalancing", () -> traffic.rebalance(100_000, false)),
                new Move("use cover again", traffic::useCoverAgain),
                new Move("forward from an unconfirmed channel", traffic::forwardFromUnconfirmed),
                new Move("overflow the sum of HTLCs", traffic::overflowHtlcs),
                new Move("shuffle the steps of a forward", traffic::shuffleSteps),
                new Move("fund without a commitment", openings::fundWithoutCommitment),
                new Move("push", openings::push),
                new Move("malleate a funding", openings::malleateFunding),
                new Move("open with odd limits", openings::openWithOddLimits),
                new Move("open with an invalid point", openings::openWithInvalidPoint),
                new Move("use keys twice", openings::reuseKeys),
                new Move("hold both ends of a funding", openings::holdBothEnds),
                new Move("breach", old::breach),
                new Move("update after a force close", old::updateAfterForceClose),
                new Move("update after a mutual close", old::updateAfterMutualClose),
                new Move("publish our commitment and revoke it", old::publishOursAndRevokeIt),
                new Move("revoke without a valid successor", old::revokeWithoutValidSuccessor),
                new Move("revoke with wrong secrets", old::revokeWithWrongSecrets),
                new Move("burn the peer's balance", old::burnPeersBalance),
                new Move("burn our balance", old::burnOurBalance),
                new Move("splice to a foreign address", splices::spliceToForeign),
                new Move("splice without a commitment", splices::spliceWithoutCommitment),
                new Move("revoke beside a splice", splices::revokeBesideSplice),
                new Move("splice on a pretended funding", splices::spliceOnPretendedFunding),
                new Move("malleate a splice", splices::malleateSplice),
                new Move("relabel the wallet's input", splices::relabelWalletInput),
                new Move("splice two channels at once", splices::spliceTwoChannelsAtOnce),
                new Move("splice with a decoy", splices::spliceWithDecoy),
                new Move("burn on a candidate", splices::burnOnCandidate),
                new Move("close to a foreign address", closes::closeToForeign),
                new Move("sweep to a foreign address", closes::sweepToForeign),
                new Move("claim the funding output", closes::claimFundingOutput),
                new Move("overpay a justice transaction", closes::overpayJustice),
                new Move("withdraw to a foreign address", closes::withdrawToForeign),
                new Move("understate inputs", closes::understateInputs),
                new Move("inflate the HTLCs at stake", closes::inflateStakes));
    }
}
