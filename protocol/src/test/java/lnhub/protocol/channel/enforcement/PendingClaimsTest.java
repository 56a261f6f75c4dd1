package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import lnhub.protocol.channel.Balances;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.CurrentCommitments;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.enforcement.PendingClaim.WaitsFor;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** What the operator is told of a claim, beside what the sweeper really does. The hub is Alice. */
@Tag("ci")
class PendingClaimsTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 30;
    private static final int UPSTREAM_EXPIRY = EXPIRY + 80;
    private static final long HTLC_SAT = 250_000;
    private static final int PER_KW = 250;
    private static final int NO_DEADLINE = 0;

    private record Row(String name, UnaryOperator<Close> story, WaitsFor waitsFor, int deadline) {
        @Override
        public String toString() {
            return name;
        }
    }

    static final List<Row> HTLCS = List.of(
            new Row("our payment before its expiry", c -> c.payment().peerCloses().mine(2),
                    WaitsFor.MATURITY, NO_DEADLINE),
            new Row("our payment on our commitment", c -> c.payment().hubCloses().mine(2),
                    WaitsFor.MATURITY, NO_DEADLINE),
            new Row("a forward before its expiry", c -> c.forward().peerCloses().mine(2),
                    WaitsFor.MATURITY, UPSTREAM_EXPIRY - 18),
            new Row("an incoming HTLC with its preimage", c -> c.incoming().peerCloses().mine(1),
                    WaitsFor.CONFIRMATION, EXPIRY + 1),
            new Row("our payment at 100 sat/vB", c -> c.payment().peerCloses().expireAt(100),
                    WaitsFor.CONFIRMATION, NO_DEADLINE),
            new Row("our payment at 150 sat/vB", c -> c.payment().peerCloses().expireAt(150),
                    WaitsFor.LOWER_FEES, NO_DEADLINE),
            new Row("the same on our commitment", c -> c.payment().hubCloses().expireAt(150),
                    WaitsFor.LOWER_FEES, NO_DEADLINE),
            new Row("the same once fees have fallen", c -> c.payment().peerCloses().expireAt(150).fees(20).mine(1),
                    WaitsFor.CONFIRMATION, NO_DEADLINE),
            new Row("a forward at 150 sat/vB", c -> c.forward().peerCloses().expireAt(150),
                    WaitsFor.CONFIRMATION, UPSTREAM_EXPIRY - 18),
            new Row("a forward that would cost over half", c -> c.forward().peerCloses().expireAt(2_000),
                    WaitsFor.LOWER_FEES, UPSTREAM_EXPIRY - 18),
            new Row("a timeout that the wallet does not pay for",
                    c -> c.payment().hubCloses().withoutWallet().expireAt(20), WaitsFor.FEE, NO_DEADLINE));

    static final List<Row> COMMITMENTS = List.of(
            new Row("ours", c -> c.payment().hubCloses(), WaitsFor.CONFIRMATION, NO_DEADLINE),
            new Row("the peer's", c -> c.payment().peerCloses().hubCloses(), WaitsFor.CONFIRMATION, NO_DEADLINE),
            new Row("the peer's with our child", c -> c.forward().peerCloses().hubCloses().fees(20).mine(4),
                    WaitsFor.CONFIRMATION, UPSTREAM_EXPIRY - 20),
            new Row("the peer's with a child that the wallet does not pay for",
                    c -> c.forward().peerCloses().hubCloses().withoutWallet().fees(20).mine(1),
                    WaitsFor.FEE, UPSTREAM_EXPIRY - 20),
            new Row("the peer's with a child that would cost too much",
                    c -> c.forward().peerCloses().hubCloses().fees(2_000).mine(1),
                    WaitsFor.LOWER_FEES, UPSTREAM_EXPIRY - 20));

    @ParameterizedTest(name = "{0}")
    @FieldSource("HTLCS")
    void anHtlc(Row row) {
        Close close = row.story.apply(new Close());

        assertThat(close.claims()).filteredOn(claim -> claim.amountSat() == HTLC_SAT).singleElement()
                .satisfies(claim -> check(row, close, claim));
    }

    @ParameterizedTest(name = "{0}")
    @FieldSource("COMMITMENTS")
    void anUnconfirmedCommitment(Row row) {
        Close close = row.story.apply(new Close());

        assertThat(close.claims()).singleElement().satisfies(claim -> check(row, close, claim));
    }

    private static void check(Row row, Close close, PendingClaim claim) {
        assertThat(claim.waitsFor(close.ledger.height(), 253)).isEqualTo(row.waitsFor);
        assertThat(claim.deadline().orElse(NO_DEADLINE)).isEqualTo(row.deadline);
        claim.published().ifPresent(shown -> assertThat(close.ledger.mempool(Set.copyOf(shown.outputs())))
                .singleElement().satisfies(waiting -> {
                    assertThat(waiting.txid()).isEqualTo(shown.txid());
                    assertThat(waiting.feeSat()).isEqualTo(shown.feeSat());
                }));
    }

    @Test
    void theOutputOfAnHtlcTransactionIsStillAnHtlcWithHalfOfItAsBudget() {
        Close close = new Close().payment().hubCloses().mine(EXPIRY + 3 - HEIGHT);

        assertThat(close.claims()).filteredOn(claim -> claim.amountSat() == HTLC_SAT).map(PendingClaim::sweep)
                .containsExactly(Optional.of(
                        new PendingClaim.Sweep(Claim.Kind.DELAYED, Resolution.Type.OUTGOING_HTLC, HTLC_SAT / 2)));
    }

    @Test
    void theChildInTheMempoolIsShownAndNotTheOneThatWasReplaced() {
        Close close = new Close().forward().fees(8).hubCloses();
        close.ledger.crash();
        close.peerCloses().fees(20).mine(1);

        List<PublishedClaim> recorded = close.state().claims();
        assertThat(recorded).hasSize(2);
        assertThat(close.claims().getFirst().published()).contains(recorded.getLast());
    }

    @Test
    void theCommitmentsAreThoseThatEachSidePublishes() {
        Close close = new Close().payment().peerCloses().hubCloses();

        CurrentCommitments shown = CurrentCommitments.of(close.state(), close.context().keys()).orElseThrow();
        assertThat(shown.local().txid())
                .isEqualTo(ChainTransaction.parse(close.state().transaction().orElseThrow()).txid());
        assertThat(shown.remote().txid()).isEqualTo(close.mempool().close(close.state()).orElseThrow().txid());
        assertThat(shown.remote().feeSat()).isEqualTo(Balances.of(close.state()).commitFeeSat());
        assertThat(shown.remotePending()).isEmpty();
    }

    /** A channel with one HTLC, on its way to the chain. */
    private static final class Close {
        final SimLedger ledger = new SimLedger(HEIGHT);
        private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);
        private final Pair pair = chained.pair;
        private final ChainEnd hub = chained.alice;

        Close payment() {
            return holding(() -> pair.pay(pair.alice, 1, HTLC_SAT * 1000, EXPIRY));
        }

        Close forward() {
            return holding(() -> pair.forward(pair.alice, 1, HTLC_SAT * 1000, EXPIRY, UPSTREAM_EXPIRY));
        }

        Close incoming() {
            holding(() -> pair.pay(pair.bob, 1, HTLC_SAT * 1000, EXPIRY));
            hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
            return this;
        }

        private Close holding(Runnable add) {
            pair.hold = true;
            add.run();
            pair.exchange();
            pair.disconnect();
            return this;
        }

        Close peerCloses() {
            chained.bob.tell(new Command.ForceClose("test"));
            chained.bob.mute = true;
            hub.tell(new Command.OutputSpentUnconfirmed(pair.funding,
                    ledger.waitingSpends(List.of(pair.funding)).getFirst().raw()));
            return this;
        }

        Close hubCloses() {
            hub.tell(new Command.ForceClose("test"));
            return this;
        }

        Close withoutWallet() {
            hub.deafToWallet = true;
            return this;
        }

        /** The estimate, in sat/vB. No block takes anything from now on. */
        Close fees(int rate) {
            pair.alice.node.feeratePerKw = rate * PER_KW;
            ledger.fullBelowPerKw = Integer.MAX_VALUE;
            return this;
        }

        Close expireAt(int rate) {
            return mine(EXPIRY - 1 - ledger.height()).fees(rate).mine(1);
        }

        Close mine(int blocks) {
            chained.mine(blocks);
            return this;
        }

        OnChain state() {
            return (OnChain) pair.alice.state();
        }

        Context context() {
            return pair.alice.node.context(pair.alice.ref);
        }

        MempoolSpends mempool() {
            List<OutPoint> outputs = MempoolSpends.toAskFor(state()).toList();
            return MempoolSpends.of(ledger.waitingSpends(outputs));
        }

        List<PendingClaim> claims() {
            return PendingClaims.of(state(), mempool(), context());
        }
    }
}
