package lnhub.protocol.channel.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.ChainFault;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.CommitmentFormat;

/** What peers, fees and slow processes once took from a hub; each case names what it may cost now. */
public final class LossCases {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    private static final int MOST_BLOCKS = 90;
    private static final long HALF_SAT = ChainedPair.CAPACITY_SAT / 2;
    private static final int FULL_MEMPOOL_PER_KW = 5_000;
    private static final long HTLC_SAT = 100_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainFault fault;

    /** @param fault of both nodes */
    public LossCases(ChainFault fault) {
        this.fault = fault;
    }

    private ChainedPair open(CommitmentFormat format, ChannelPolicy policy) {
        return planted(ChainedPair.open(format, ledger, TestWallet.AMPLE, policy));
    }

    private ChainedPair planted(ChainedPair chained) {
        chained.ends().forEach(end -> end.fault = fault);
        chained.pair.hold = true;
        return chained;
    }

    /**
     * Two processes of one node, each with its own eyes on the chain: the one with the incoming channel has seen all
     * blocks, the one with the outgoing channel, Alice here, is some blocks behind. One of those has the preimage.
     */
    public void anHtlcIsGivenUpByWhoHasSeenMoreBlocks(CommitmentFormat format) {
        ChainedPair chained = open(format, TestNode.shortDelay());
        chained.pair.pay(chained.pair.alice, 1, 100_000_000, EXPIRY);
        chained.pair.exchange();
        Origin origin = chained.pair.alice.commitments().offered().htlcs().getFirst().origin();
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(2);
        chained.alice.asleepUntil = HEIGHT + 10;
        fulfill(chained, 0);
        chained.mine(4);
        assertThat(chained.book.chain()).as("the commitment, and Bob's claim with the preimage").hasSizeGreaterThan(1);
        chained.alice.tell(new Command.UpstreamExpiring(origin, ledger.height()));
        chained.mine(10);
        assertThat(chained.alice.outcomes.get(origin)).as("what upstream was told")
                .isEqualTo(new Settlement.Fulfilled(Onions.preimage(1)));
    }

    private static void fulfill(ChainedPair chained, long htlc) {
        chained.bob.tell(new Command.Settle(htlc, new Settlement.Fulfilled(Onions.preimage(htlc + 1)),
                Optional.empty()));
    }

    /** Alice pays the commitment's fee, and raises it until none of the HTLCs that Bob can fulfil has an output. */
    public void aPeerRaisesTheFeeRateAboveAllHtlcs() {
        int htlcs = 20;
        long htlcSat = 60_000;
        ChannelPolicy policy = TestNode.shortDelay();
        ChainedPair chained = open(CommitmentFormat.STATIC_REMOTE_KEY, fault == ChainFault.ANY_RATE
                ? Records.with(policy, "maxDustExposureMsat", ChainedPair.CAPACITY_SAT * 1000) : policy);
        for (int payment = 1; payment <= htlcs; payment++) {
            chained.pair.pay(chained.pair.alice, payment, htlcSat * 1000, EXPIRY);
        }
        chained.pair.exchange();
        assertThat(chained.pair.bob.commitments().received().htlcs()).hasSize(htlcs);
        chained.pair.alice.propose(new Update.Fee(policy.maxFeeratePerKw()));
        chained.pair.exchange();
        chained.pair.disconnect();
        for (int htlc = 0; htlc < htlcs; htlc++) {
            fulfill(chained, htlc);
        }
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mineUntilClosed(chained.bob, MOST_BLOCKS);
        assertThat(HALF_SAT + htlcs * htlcSat - chained.gainedSat(chained.bob)).as("what went to miners")
                .isLessThanOrEqualTo(policy.maxDustExposureMsat() / 1000);
    }

    /** Estimates are low, but the mempool is full and stays so. */
    public void aCloseIsAgreedOnWhileTheMempoolIsFull() {
        ChainedPair chained = open(CommitmentFormat.ANCHORS, TestNode.shortDelay());
        ledger.spike(FULL_MEMPOOL_PER_KW);
        chained.ends().forEach(end -> {
            end.end.node.feeratePerKw = 253;
            end.end.node.mempoolMinimum = fault == ChainFault.NO_MINIMUM ? 253 : FULL_MEMPOOL_PER_KW;
        });
        chained.alice.tell(new Command.Close());
        chained.pair.exchange();
        chained.mineUntilClosed(chained.bob, MOST_BLOCKS);
        assertThat(chained.gainedSat(chained.bob)).isEqualTo(HALF_SAT);
    }

    /** Nobody closes by force: only a child can pay what is missing. */
    public void feesRiseAfterACloseIsAgreedOn() {
        ChainedPair chained = agreedBeforeTheMempoolFills();
        chained.bob.tell(new Command.PayDebts());
        chained.mineUntilClosed(chained.bob, MOST_BLOCKS);
        assertThat(chained.pair.bob.journal.has(Event.ForceCloseStarted.class)).isFalse();
    }

    /** The operator does not wait for the blocks after which a child would pay. */
    public void anAgreedCloseIsClosedByForce() {
        ChainedPair chained = agreedBeforeTheMempoolFills();
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(2);
        assertThat(chained.spender()).as("what has ended the channel").isPresent();
    }

    /** No mempool takes the close as it is, and Alice, the funder, is gone. */
    private ChainedPair agreedBeforeTheMempoolFills() {
        ChainedPair chained = planted(ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
                new TestWallet(1, 200_000, true), TestNode.shortDelay()));
        chained.alice.tell(new Command.Close());
        chained.pair.exchange();
        chained.alice.mute = true;
        ledger.crash();
        ledger.spike(FULL_MEMPOOL_PER_KW);
        chained.pair.bob.node.mempoolMinimum = FULL_MEMPOOL_PER_KW;
        chained.pair.bob.node.feeratePerKw = FULL_MEMPOOL_PER_KW + 1_000;
        return chained;
    }

    /** Bob's claim is lost with a mempool, and its coin pays for something else, a few blocks before the deadline. */
    public void aFeeCoinIsSpentElsewhere() {
        ChainedPair chained = open(CommitmentFormat.ANCHORS, TestNode.shortDelay());
        chained.payAndPart(1, HTLC_SAT * 1000, EXPIRY);
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(EXPIRY - 4 - ledger.height());
        fulfill(chained, 0);
        FeeInput coin = ((OnChain) chained.bob.end.state()).claims().stream()
                .flatMap(claim -> claim.coins().stream()).findFirst().orElseThrow();
        ledger.crash();
        assertThat(ledger.publish(List.of(chained.book.spending(coin, chained.pair.bob.node)))).isEmpty();
        isTakenInTime(chained);
    }

    /**
     * Bob's only coin is granted for his commitment when a block has that already. His HTLC needs it, and expires
     * before his delayed balance becomes another coin.
     */
    public void aCoinIsGrantedTooLate() {
        ChainedPair chained = planted(ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
                new TestWallet(1, 200_000, true), ChannelPolicy.DEFAULT));
        chained.payAndPart(1, HTLC_SAT * 1000, EXPIRY);
        fulfill(chained, 0);
        chained.bob.end.node.feeratePerKw = FULL_MEMPOOL_PER_KW;
        chained.bob.walletIsBusy = true;
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(1);
        assertThat(chained.spender()).as("the commitment, without a child").isPresent();
        chained.bob.walletCatchesUp();
        isTakenInTime(chained);
    }

    private void isTakenInTime(ChainedPair chained) {
        chained.mine(EXPIRY - ledger.height());
        assertThat(chained.alice.outcomes.values()).as("what the chain shows when the HTLC expires")
                .containsExactly(new Settlement.Fulfilled(Onions.preimage(1)));
    }

    /**
     * Alice's database is an older one, as a block with Bob's commitment shows her. That block is undone, and for a
     * while no mempool has his commitment: hers would get into the next one, and he would take all.
     */
    public void theBlockThatShowedLostDataIsUndone(CommitmentFormat format) {
        ChainedPair chained = open(format, TestNode.shortDelay());
        Journal journal = chained.pair.alice.journal;
        long kept = journal.size();
        chained.pair.hold = false;
        chained.pair.pay(chained.pair.bob, 1, HTLC_SAT * 1000, EXPIRY);
        chained.pair.exchange();
        chained.pair.disconnect();
        while (journal.size() > kept) {
            journal.forgetLast();
        }
        chained.alice.restart();
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(1);
        chained.alice.restart();
        chained.bob.mute = true;
        chained.undo(1);
        ledger.crash();
        chained.alice.restart();
        chained.mine(1);
        chained.bob.mute = false;
        chained.mineUntilClosed(chained.alice, MOST_BLOCKS);
        assertThat(chained.gainedSat(chained.alice)).as("what is left of her balance")
                .isEqualTo(HALF_SAT + HTLC_SAT - chained.commitmentFeeSat());
    }

    /** No mempool has the funding transaction any more, and the wallet keeps its coins for it. */
    public void aChannelIsClosedBeforeItsFundingIsInABlock(CommitmentFormat format) {
        ChainedPair chained = planted(ChainedPair.unconfirmed(format, ledger));
        chained.pair.disconnect();
        chained.alice.tell(new Command.ForceClose("test"));
        ledger.crash();
        if (!format.funderPaysFee()) {
            // Its child waits until the funding is deep.
            chained.mine(1 + chained.pair.alice.node.policy.minimumDepth());
            if (ledger.isKnown(chained.pair.funding.txid())) {
                chained.alice.tell(new Command.FundingDeep(chained.pair.scid));
            }
        }
        chained.mineUntilClosed(chained.alice, MOST_BLOCKS);
        assertThat(chained.gainedSat(chained.alice)).isEqualTo(ChainedPair.CAPACITY_SAT - chained.commitmentFeeSat());
    }

    /**
     * Alice's operator is told that Bob has not agreed, and will try again. Bob agrees then, and would get what is
     * pushed twice.
     *
     * @param funded whether it is funding_signed that comes too late, or accept_channel already
     */
    public void aPeerAgreesToAnOpeningThatWasGivenUp(boolean funded) {
        Pair pair = new Pair();
        pair.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 300_000_000, UnaryOperator.identity());
        if (funded) {
            pair.deliver(pair.bob);
            pair.fund();
            pair.deliver(pair.alice);
        }
        if (fault != ChainFault.OPENS_ANYWAY) {
            pair.alice.tell(new Command.GiveUpOpening("the peer has not agreed"));
        }
        pair.deliver(pair.bob);
        if (!funded && pair.alice.last(Effect.FundChannel.class).isPresent()) {
            pair.fund();
        }
        pair.exchange();
        assertThat(pair.alice.effects(Effect.PublishTx.class)).as("what is published after the no").isEmpty();
    }
}
