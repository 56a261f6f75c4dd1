package lnhub.protocol.channel.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Ledgerbook;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.TestLedger;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.sweep.MempoolTx;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;

/**
 * What the sweeper does for a hub with one UTXO, on a chain whose blocks take nothing below
 * {@link #BLOCK_SAT_PER_VBYTE}. It is in this package for the channel fixtures.
 */
public enum SweeperCase {
    CPFP_OF_OUR_COMMITMENT(Run::ourCommitment),
    CPFP_OF_THE_PEERS_COMMITMENT(Run::peersCommitment),
    HTLC_SUCCESS_BUMPED_BY_RBF(Run::bumpedSuccess),
    HTLC_TIMEOUTS_WITH_TWO_LOCK_TIMES(Run::twoLockTimes),
    PENALTY(Run::penalty),
    URGENT_CLAIM_REPLACES_A_STUCK_ONE(Run::eviction);

    /** Five times what the commitments pay. */
    public static final int BLOCK_SAT_PER_VBYTE = 20;

    private final Consumer<Run> steps;

    SweeperCase(Consumer<Run> steps) {
        this.steps = steps;
    }

    public void runOn(TestLedger ledger) {
        steps.accept(new Run(ledger));
    }

    /** The hub is Alice, and the peer is silent. */
    private static final class Run {
        private static final int ENOUGH_PER_KW = 250 * (BLOCK_SAT_PER_VBYTE + 4);
        private static final int TOO_LOW_PER_KW = 250 * BLOCK_SAT_PER_VBYTE / 4;
        private static final long UTXO_SAT = 90_000;
        private static final long HTLC_SAT = 1_000_000;
        private static final long SMALL_HTLC_SAT = 6_000;

        private final TestLedger ledger;
        private final ChainedPair chained;
        private final ChainEnd hub;
        private final ChainEnd peer;
        private final int expiry;

        Run(TestLedger ledger) {
            this.ledger = ledger;
            this.chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(1, UTXO_SAT, true),
                    ChannelPolicy.DEFAULT);
            this.hub = chained.alice;
            this.peer = chained.bob;
            this.expiry = ledger.height() + 30;
            chained.pair.hold = true;
            peer.mute = true;
        }

        void ourCommitment() {
            receive(1, HTLC_SAT);
            part();
            fulfill(1);
            hub.tell(new Command.ForceClose("test"));
            confirmsWithAChild(((OnChain) hub.end.state()).transaction().orElseThrow());
        }

        void peersCommitment() {
            receive(1, HTLC_SAT);
            part();
            Bytes theirs = peersCommitmentNow();
            assertThat(ledger.publish(List.of(theirs))).isEmpty();
            chained.mine(1);
            assertThat(chained.spender()).as("without a child").isEmpty();
            hub.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, theirs));
            fulfill(1);
            hub.tell(new Command.ForceClose("test"));
            confirmsWithAChild(theirs);
        }

        private void confirmsWithAChild(Bytes commitment) {
            assertThat(chained.mine(1)).as("the commitment and its child").hasSize(2).startsWith(commitment);
            chained.mine(1);
            assertThat(spend(HTLC_SAT)).as("the HTLC's claim in the next block").isPresent();
        }

        /** The estimate stays at a quarter of what blocks ask for. */
        void bumpedSuccess() {
            receive(1, HTLC_SAT);
            closeByForce();
            hub.end.node.feeratePerKw = TOO_LOW_PER_KW;
            fulfill(1);
            MempoolTx first = waiting(HTLC_SAT).orElseThrow();
            ChainTransaction last = mineUntilSpent(HTLC_SAT, expiry);
            assertThat(last.inputs()).extracting(ChainTransaction.Input::outPoint).isEqualTo(first.inputs());
            assertThat(chained.book.feeSat(last)).isBetween(4 * first.feeSat() * 9 / 10, 8 * first.feeSat());
            assertThat(chained.book.refused()).as("replacements that break a rule of BIP 125").isEmpty();
        }

        /** The peer's signatures fix the lock times, so the second waits for the change of the first. */
        void twoLockTimes() {
            int upstreamExpiry = expiry + 80;
            chained.pair.forward(hub.end, 1, HTLC_SAT * 1000, expiry - 1, upstreamExpiry);
            chained.pair.forward(hub.end, 2, 2 * HTLC_SAT * 1000, expiry, upstreamExpiry);
            chained.pair.exchange();
            part();
            chained.mine(expiry - 4 - ledger.height());
            hub.mute = true;
            hub.tell(new Command.ForceClose("test"));
            chained.mine(4);
            hub.mute = false;
            hub.tell(new Command.PayDebts());
            chained.mine(1);
            assertThat(waiting(HTLC_SAT).isPresent()).as("the one UTXO is for one of them")
                    .isNotEqualTo(waiting(2 * HTLC_SAT).isPresent());
            assertThat(mineUntilSpent(HTLC_SAT, expiry + 3).lockTime()).isEqualTo(expiry - 1);
            assertThat(mineUntilSpent(2 * HTLC_SAT, expiry + 3).lockTime()).isEqualTo(expiry);
        }

        void penalty() {
            receive(1, HTLC_SAT);
            Bytes revoked = peersCommitmentNow();
            fulfill(1);
            chained.pair.exchange();
            part();
            assertThat(ledger.publish(List.of(revoked))).isEmpty();
            hub.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, revoked));
            hub.tell(new Command.ForceClose("test"));
            chained.mineUntilClosed(hub, 30);
            assertThat(chained.spender()).hasValue(ChainTransaction.parse(revoked));
            assertThat(chained.gainedSat(hub)).isEqualTo(ChainedPair.CAPACITY_SAT - chained.commitmentFeeSat());
        }

        /** The small HTLC's budget is less than blocks ask for, and its claim has the only UTXO. */
        void eviction() {
            receive(1, SMALL_HTLC_SAT);
            receive(2, HTLC_SAT);
            closeByForce();
            hub.end.node.feeratePerKw = TOO_LOW_PER_KW;
            fulfill(1);
            chained.mine(expiry - 4 - ledger.height());
            MempoolTx stuck = waiting(SMALL_HTLC_SAT).orElseThrow();
            fulfill(2);
            assertThat(waiting(HTLC_SAT).orElseThrow().inputs()).contains(stuck.inputs().getLast());
            assertThat(waiting(SMALL_HTLC_SAT)).isEmpty();
            mineUntilSpent(HTLC_SAT, ledger.height() + 1);
        }

        private void receive(int payment, long amountSat) {
            chained.pair.pay(peer.end, payment, amountSat * 1000, expiry);
            chained.pair.exchange();
        }

        private void fulfill(int payment) {
            hub.tell(new Command.Settle(payment - 1, new Settlement.Fulfilled(Onions.preimage(payment)),
                    Optional.empty()));
        }

        private void part() {
            chained.pair.disconnect();
            hub.end.node.feeratePerKw = ENOUGH_PER_KW;
        }

        private void closeByForce() {
            part();
            hub.tell(new Command.ForceClose("test"));
            chained.mine(1);
            assertThat(chained.spender()).isPresent();
        }

        private Bytes peersCommitmentNow() {
            Rogue rogue = new Rogue(peer.end.node, peer.end.ref);
            rogue.keep(peer.end.ref, peer.end.state());
            return rogue.kept().getLast().transaction();
        }

        private OutPoint htlc(long amountSat) {
            ChainTransaction commitment = chained.spender().orElseThrow();
            return commitment.outPoint(commitment.outputs().stream().map(TransactionOutput::amountSat).toList()
                    .indexOf(amountSat));
        }

        private Optional<MempoolTx> waiting(long htlcSat) {
            return ledger.mempool(Set.of(htlc(htlcSat))).stream().findFirst();
        }

        private Optional<ChainTransaction> spend(long htlcSat) {
            return chained.book.spends(Set.of(htlc(htlcSat))).values().stream().findFirst()
                    .map(Ledgerbook.Mined::transaction);
        }

        private ChainTransaction mineUntilSpent(long htlcSat, int lastHeight) {
            while (spend(htlcSat).isEmpty() && ledger.height() < lastHeight) {
                chained.mine(1);
            }
            assertThat(spend(htlcSat)).as("by block %d; refused: %s", lastHeight, chained.book.refused()).isPresent();
            return spend(htlcSat).orElseThrow();
        }
    }
}
