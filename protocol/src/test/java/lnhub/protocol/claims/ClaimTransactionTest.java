package lnhub.protocol.claims;

import static lnhub.protocol.claims.ClaimAssertions.assertValidFromItsHeight;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.protocol.claims.Claim.Kind;
import lnhub.protocol.claims.ClaimRequest.Unconfirmed;
import lnhub.protocol.claims.ClaimResult.Refused;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.CommitmentSpec;
import lnhub.protocol.transactions.EachFormat;
import lnhub.protocol.transactions.Interpreter;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a claim transaction pays, and what it refuses to be. */
class ClaimTransactionTest {
    private static final long H = Scene.HEIGHT;
    private static final long NUMBER = 5;

    /** The claims of a revoked commitment. */
    private static List<Claim> claims(Scene scene, TestChain chain) {
        return claims(scene, chain, Scene.someHtlcs());
    }

    private static List<Claim> claims(Scene scene, TestChain chain, List<CommitmentHtlc> htlcs) {
        Commitment commitment = scene.theirs(NUMBER, Scene.spec(30_000_000, htlcs));
        ChainTransaction confirmed = chain.confirm(scene.signed(commitment, false), H);
        return new PenaltyClaims(scene.channel(), scene.revoked(NUMBER))
                .of(confirmed, NUMBER, Scene.records(htlcs, NUMBER), H).claims();
    }

    private static Refused refused(ClaimResult result) {
        assertThat(result).isInstanceOf(Refused.class);
        return (Refused) result;
    }

    @ParameterizedTest
    @EachFormat
    void theFeeIsTheRateTimesTheWeight(CommitmentFormat format) {
        Scene scene = Scene.of(format);
        TestChain chain = scene.chain();
        List<Claim> claims = claims(scene, chain);
        for (long rate : List.of(253L, 1_000L, 12_345L)) {
            ClaimTransaction transaction = Scene.built(
                    ClaimRequest.of(claims, Scene.SWEEP, rate, Scene.CAPACITY_SAT));
            assertThat(transaction.feeSat()).isEqualTo((rate * transaction.weight() + 999) / 1000);
            Bytes signed = assertValidFromItsHeight(chain, scene, transaction);
            assertThat(ChainTransaction.parse(signed).txid()).isEqualTo(transaction.txid());
            assertThat(transaction.feeSat() * 1000)
                    .isGreaterThanOrEqualTo(rate * Interpreter.parse(signed).weight());
        }
    }

    @ParameterizedTest
    @EachFormat
    void aReplacementPaysMoreForTheSameClaims(CommitmentFormat format) {
        Scene scene = Scene.of(format);
        TestChain chain = scene.chain();
        List<Claim> claims = claims(scene, chain);
        ClaimTransaction first = Scene.built(ClaimRequest.of(claims, Scene.SWEEP, 1_000, Scene.CAPACITY_SAT));
        ClaimTransaction barely = Scene.built(replacing(first, 1_001, Scene.CAPACITY_SAT));
        long incremental = (ClaimTransaction.INCREMENTAL_FEERATE_PER_KW * first.weight() + 999) / 1000;
        assertThat(barely.feeSat()).isEqualTo(first.feeSat() + incremental);
        assertThat(barely.claims()).isEqualTo(first.claims());
        assertValidFromItsHeight(chain, scene, barely);
        ClaimTransaction twice = Scene.built(replacing(barely, 2_000, Scene.CAPACITY_SAT));
        assertThat(twice.feeSat()).isEqualTo((2_000L * first.weight() + 999) / 1000);
        assertValidFromItsHeight(chain, scene, twice);
        Refused overBudget = refused(ClaimTransaction.build(replacing(first, 2_000, twice.feeSat() - 7)));
        assertThat(overBudget.why()).contains("budget");
        assertThat(overBudget.missingSat()).isEqualTo(7);
        assertThat(ClaimTransaction.build(replacing(first, 2_000, twice.feeSat())))
                .isInstanceOf(ClaimTransaction.class);
    }

    private static ClaimRequest replacing(ClaimTransaction old, long feeratePerKw, long budgetSat) {
        return new ClaimRequest(old.claims(), List.of(), Scene.SWEEP, feeratePerKw, budgetSat, old.feeSat(),
                Unconfirmed.NONE);
    }

    @ParameterizedTest
    @EachFormat
    void anOrderedFeeIsPaidExactly(CommitmentFormat format) {
        Scene scene = Scene.of(format);
        TestChain chain = scene.chain();
        List<Claim> claims = claims(scene, chain);
        ClaimTransaction paying = (ClaimTransaction) ClaimTransaction.paying(claims, List.of(), Scene.SWEEP, 12_345, 1);
        assertThat(paying.feeSat()).isEqualTo(12_345);
        assertThat(paying.outputs()).containsExactly(
                new TransactionOutput(claims.stream().mapToLong(Claim::amountSat).sum() - 12_345, Scene.SWEEP));
        assertValidFromItsHeight(chain, scene, paying);
    }

    /** The peer's signature binds each second stage to the output at the index of its input. */
    @ParameterizedTest
    @CsvSource({"5000, 47500, 47500", "5001, 47499, 47500", "99412, 294, 294"})
    void splitChangeFollowsTheSecondStagesAndLosesNoSatoshi(long feeSat, long firstSat, long secondSat) {
        Scene scene = Scene.of(CommitmentFormat.ANCHORS);
        TestChain chain = scene.chain();
        List<Claim> claims = successes(scene, chain);
        ClaimTransaction paying = (ClaimTransaction) ClaimTransaction.paying(claims, List.of(chain.coin(100_000)),
                Scene.SWEEP, feeSat, 2);
        assertThat(paying.outputs()).hasSize(claims.size() + 2)
                .startsWith(claims.getFirst().secondStage().orElseThrow().output())
                .endsWith(new TransactionOutput(firstSat, Scene.SWEEP), new TransactionOutput(secondSat, Scene.SWEEP));
        chain.confirm(chain.signCoins(paying.signed(scene.signer())), H + 1);
    }

    @ParameterizedTest
    @CsvSource({"99707, 1, 1", "99413, 2, 1", "100500, 1, 794"})
    void anOrderedFeeThatLeavesDustIsRefused(long feeSat, int changeOutputs, long missingSat) {
        Scene scene = Scene.of(CommitmentFormat.ANCHORS);
        TestChain chain = scene.chain();
        assertThat(refused(ClaimTransaction.paying(successes(scene, chain), List.of(chain.coin(100_000)), Scene.SWEEP,
                feeSat, changeOutputs)).missingSat()).isEqualTo(missingSat);
    }

    private static List<Claim> successes(Scene scene, TestChain chain) {
        Commitment commitment = scene.ours(NUMBER, Scene.spec(30_000_000, Scene.someHtlcs()));
        chain.confirm(scene.signed(commitment, true), H);
        return Scene.only(scene.ourClaims(commitment, NUMBER), Kind.HTLC_SUCCESS);
    }

    @ParameterizedTest
    @EachFormat
    void whatIsLeftMustBeRelayed(CommitmentFormat format) {
        Scene scene = Scene.of(format);
        TestChain chain = scene.chain();
        List<Claim> small = claims(scene, chain, List.of(Scene.htlc(false, 1, 2_000, H + 40))).stream()
                .filter(claim -> claim.kind() == Kind.PENALTY_HTLC).toList();
        int weight = Scene.built(ClaimRequest.of(small, Scene.SWEEP, 253, 2_000)).weight();
        long highest = (2_000 - 294) * 1000L / weight;
        ClaimTransaction least = Scene.built(ClaimRequest.of(small, Scene.SWEEP, highest, 2_000));
        assertThat(least.outputs().getFirst().amountSat()).isBetween(294L, 296L);
        assertValidFromItsHeight(chain, scene, least);
        Refused tooLittle = refused(ClaimTransaction.build(ClaimRequest.of(small, Scene.SWEEP, highest + 5, 2_000)));
        assertThat(tooLittle.why()).contains("the least that is relayed are 294");
        assertThat(tooLittle.missingSat()).isPositive();
    }

    @ParameterizedTest
    @ValueSource(strings = {"STATIC_REMOTE_KEY", "ANCHORS"})
    void aTransactionAboveTheStandardWeightIsRefused(CommitmentFormat format) {
        Scene scene = Scene.of(format);
        List<CommitmentHtlc> htlcs = IntStream.range(0, CommitmentSpec.MAX_HTLCS)
                .mapToObj(i -> Scene.htlc(false, i, 10_000, H + 40)).toList();
        List<Claim> claims = claims(scene, scene.chain(), htlcs);
        ClaimResult result = ClaimTransaction.build(ClaimRequest.of(claims, Scene.SWEEP, 253, Scene.CAPACITY_SAT));
        if (format == CommitmentFormat.ANCHORS) {
            assertThat(refused(result).why()).contains("at most 400000");
            assertThat(refused(ClaimTransaction.paying(claims, List.of(), Scene.SWEEP, 200_000, 1)).why())
                    .contains("at most 400000");
        } else {
            assertThat(((ClaimTransaction) result).weight()).isLessThanOrEqualTo(400_000);
        }
    }

    /** BIP 431: 10,000 virtual bytes. */
    @Test
    void htlcTransactionsOfVersion3AreRefusedAboveTheirWeight() {
        Scene scene = Scene.of(CommitmentFormat.ZERO_FEE);
        TestChain chain = scene.chain();
        Commitment commitment = scene.ours(NUMBER, Scene.spec(30_000_000,
                IntStream.range(0, 114).mapToObj(i -> Scene.htlc(false, i, 10_000, H + 40)).toList()));
        List<Claim> claims = Scene.only(scene.ourClaims(commitment, NUMBER), Kind.HTLC_SUCCESS);
        assertThat(refused(ClaimTransaction.paying(claims, List.of(chain.coin(100_000)), Scene.SWEEP, 50_000, 1)).why())
                .contains("at most 40000 ");
    }

    /** The anchor and a coin pay for the commitment as well: together they reach the rate. */
    @ParameterizedTest
    @ValueSource(strings = {"ANCHORS", "ZERO_FEE"})
    void anAnchorPaysForItsCommitment(CommitmentFormat format) {
        Scene scene = Scene.of(format);
        for (boolean ours : new boolean[] {true, false}) {
            CommitmentSpec spec = Scene.spec(30_000_000, Scene.someHtlcs());
            Commitment commitment = ours ? scene.ours(NUMBER, spec) : scene.theirs(NUMBER, spec);
            TestChain chain = scene.chain();
            Bytes parent = scene.signed(commitment, ours);
            long parentWeight = Interpreter.parse(parent).weight();
            Claim anchor = AnchorClaim.of(scene.channel(), commitment).orElseThrow();
            ClaimRequest request = new ClaimRequest(List.of(anchor), List.of(chain.coin(100_000)), Scene.SWEEP, 10_000,
                    50_000, 0, new Unconfirmed(parentWeight, commitment.feeSat()));
            ClaimTransaction child = Scene.built(request);
            long together = (child.feeSat() + commitment.feeSat()) * 1000;
            assertThat(together).isBetween(10_000 * (parentWeight + child.weight()),
                    10_000 * (parentWeight + child.weight()) + 1_000);
            chain.confirm(parent, H);
            chain.confirm(chain.signCoins(child.signed(scene.signer())), H);
            assertThat(ClaimTransaction.build(new ClaimRequest(List.of(anchor), List.of(), Scene.SWEEP, 10_000, 50_000,
                    0, request.unconfirmed()))).isInstanceOf(Refused.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = "STATIC_REMOTE_KEY")
    void withoutAnchorsThereIsNone(CommitmentFormat format) {
        Scene scene = Scene.of(format);
        Commitment commitment = scene.ours(NUMBER, Scene.spec(30_000_000, Scene.someHtlcs()));
        assertThat(AnchorClaim.of(scene.channel(), commitment)).isEqualTo(Optional.empty());
    }

    @ParameterizedTest
    @EachFormat
    void impossibleRequestsAreRefused(CommitmentFormat format) {
        Scene scene = Scene.of(format);
        List<Claim> claims = claims(scene, scene.chain());
        assertThatIllegalArgumentException().isThrownBy(() -> ClaimRequest.of(List.of(), Scene.SWEEP, 253, 1));
        assertThatIllegalArgumentException().isThrownBy(() -> ClaimRequest.of(
                List.of(claims.getFirst(), claims.getFirst()), Scene.SWEEP, 253, 1)).withMessageContaining("twice");
        assertThatIllegalArgumentException().isThrownBy(() -> ClaimRequest.of(claims, Scene.SWEEP,
                ClaimRequest.MAX_FEERATE_PER_KW + 1, 1));
        assertThatIllegalArgumentException().isThrownBy(() -> ClaimRequest.of(claims, Scene.SWEEP, -1, 1));
    }
}
