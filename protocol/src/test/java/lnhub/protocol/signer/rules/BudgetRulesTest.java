package lnhub.protocol.signer.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What counts against the budgets and for how long, and what a signer that has stopped still signs. */
class BudgetRulesTest extends RulesFixture {
    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 60 * MINUTE_MS;

    private Rule withdraw(long amountSat, long feeSat) {
        return refusal(hub.pay(AttackChain.FOREIGN, amountSat, feeSat));
    }

    @ParameterizedTest(name = "spent at minute {0}, after {1} minutes: {2}")
    @CsvSource({"0, 1499, false", "0, 1500, true", "59, 1440, false", "59, 1441, true"})
    void spendingCountsFor24To25Hours(int minute, int laterMinutes, boolean free) {
        signer.nowMs = Math.ceilDiv(signer.nowMs, HOUR_MS) * HOUR_MS + minute * MINUTE_MS;
        assertThat(withdraw(BUDGET_SAT, FEE_BUDGET_SAT)).isNull();
        signer.nowMs += laterMinutes * MINUTE_MS;
        assertThat(withdraw(1_000, 0)).isEqualTo(free ? null : Rule.DAILY_BUDGET);
        assertThat(withdraw(0, 1)).isEqualTo(free ? null : Rule.DAILY_FEE_BUDGET);
    }

    @Test
    void anApprovalRaisesOneBudgetOnce() {
        signer.commit(signer.rules().approve(false, 1_000_000));
        assertThat(withdraw(0, FEE_BUDGET_SAT + 1)).isEqualTo(Rule.DAILY_FEE_BUDGET);
        assertThat(withdraw(1_000_000, 0)).isNull();
        assertThat(withdraw(BUDGET_SAT + 1, 0)).isEqualTo(Rule.DAILY_BUDGET);
        assertThat(withdraw(BUDGET_SAT, 0)).isNull();
        signer.commit(signer.rules().approve(true, 1));
        assertThat(withdraw(0, FEE_BUDGET_SAT + 1)).isNull();
    }

    @Test
    void anApprovalEndsAfter24Hours() {
        signer.commit(signer.rules().approve(false, 1_000_000));
        signer.nowMs += 24 * HOUR_MS - 1;
        assertThat(accounts().budget().limitSat()).isEqualTo(BUDGET_SAT + 1_000_000);
        signer.nowMs++;
        assertThat(withdraw(BUDGET_SAT + 1, 0)).isEqualTo(Rule.DAILY_BUDGET);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -1, Long.MAX_VALUE})
    void anApprovalIsOfAPlausibleAmount(long sat) {
        assertThatThrownBy(() -> signer.rules().approve(false, sat)).hasMessageContaining("not " + sat);
    }

    @Test
    void whatGoesToAnAllowedAddressIsFree() {
        assertThat(hub.pay(AttackKeys.ALLOWED, 10 * BUDGET_SAT, 0)).isTrue();
        Splicings splices = new Splicings(hub);
        assertThat(splices.complete(splices.spliceOut(funded, 10 * BUDGET_SAT, AttackKeys.ALLOWED))).isTrue();
        assertThat(funded.signClose(funded.close(AttackKeys.ALLOWED, funded.ourSat(), 0))).isTrue();
        assertThat(accounts().budget().usedSat()).isZero();
    }

    static Stream<Named<Function<BudgetRulesTest, BooleanSupplier>>> requestsThatSpend10000() {
        return Stream.of(
                Named.of("a withdrawal", it -> () -> it.hub.signWallet(it.hub.payment(AttackChain.FOREIGN, 10_000, 0))),
                Named.of("its reservation", it -> () -> it.hub.ask(new WalletRequest.Reserve(it.hub.coins().getFirst(),
                        0, List.of(new TransactionOutput(10_000, AttackChain.FOREIGN))))),
                Named.of("a push", it -> it.openings.draft(true, 10_000, UnaryOperator.identity()).channel()::register),
                Named.of("an HTLC", it -> () -> it.funded.reserve(
                        List.of(new CommitmentHtlc(true, 0, 10_000_000, Bytes32.ZEROES, 2_000)))),
                Named.of("a splice", it -> () -> new Splicings(it.hub)
                        .add(new Splicings(it.hub).spliceOut(it.funded, 10_000, AttackChain.FOREIGN))),
                Named.of("a close", it -> () -> it.funded
                        .signClose(it.funded.close(AttackKeys.RECEIVE, it.funded.ourSat() - 10_000, 0))));
    }

    @ParameterizedTest
    @MethodSource("requestsThatSpend10000")
    void aRepeatedRequestIsChargedOnce(Function<BudgetRulesTest, BooleanSupplier> prepare) {
        BooleanSupplier request = prepare.apply(this);
        for (int round = 0; round < 2; round++) {
            assertThat(refusal(request.getAsBoolean())).isNull();
            assertThat(accounts().budget().usedSat()).isEqualTo(10_000);
            signer.restart();
        }
    }

    @Test
    void aReplacementIsChargedWhatItCostsMore() {
        assertThat(hub.signWallet(hub.payment(AttackChain.FOREIGN, BUDGET_SAT, 1_000))).isTrue();
        assertThat(hub.signWallet(hub.payment(AttackChain.FOREIGN, BUDGET_SAT, 3_000))).isTrue();
        assertThat(accounts().budget().usedSat()).isEqualTo(BUDGET_SAT);
        assertThat(accounts().feeBudget().usedSat()).isEqualTo(3_000);
    }

    @ParameterizedTest(name = "{0} sat come back, paid: {1}")
    @CsvSource({"0, false, 0", "0, true, 100000", "99900, true, 100", "99900, false, 0"})
    void aPaymentCostsWhatDoesNotComeBack(long returnedSat, boolean paid, long spentSat) {
        Bytes32 hash = hub.newPaymentHash();
        List<CommitmentHtlc> out = List.of(funded.htlc(true, 100_000_000, hash));
        List<CommitmentHtlc> in = List.of(accepted.htlc(false, returnedSat * 1000, hash));
        assertThat(funded.add(out)).isTrue();
        assertThat(accounts().budget().usedSat()).isEqualTo(100_000);
        assertThat(returnedSat == 0 || accepted.add(in) && accepted.remove(in, paid)).isTrue();
        assertThat(funded.remove(out, paid)).isTrue();
        assertThat(accounts().budget().usedSat()).isEqualTo(spentSat);
        assertThat(accounts().inFlight().usedSat()).isZero();
        assertThat(signer.state.all(Account.class)).isEmpty();
    }

    @Test
    void aStoppedSignerSignsWhatWasReservedAndWhatBringsFundsHome() {
        Traffic.Forward lost = forward(2 * BUDGET_SAT);
        Traffic.Forward underWay = forward(10_000);
        Bytes32 hash = hub.newPaymentHash();
        List<CommitmentHtlc> in = List.of(accepted.htlc(false, 20_000_000, hash));
        List<CommitmentHtlc> reserved = List.of(funded.htlc(true, 10_000_000, hash));
        assertThat(accepted.add(in) && funded.reserve(reserved) && accepted.remove(lost.in(), false)).isTrue();
        assertThat(signer.state.stopped()).contains("losses have exceeded daily-budget-sat by 150000 sat");

        assertThat(funded.add(reserved)).isTrue();
        assertThat(refusal(funded.reserve(List.of(funded.htlc(true, 10_000_000, hash))))).isEqualTo(Rule.STOPPED);
        assertThat(refusal(openings.open(true).isPresent())).isEqualTo(Rule.STOPPED);
        assertThat(underWay.end(true) && funded.remove(reserved, false) && funded.remove(lost.out(), true)).isTrue();
        assertThat(funded.signClose(funded.close(AttackKeys.RECEIVE, funded.ourSat() - 500, 500))).isTrue();
        assertThat(hub.pay(AttackKeys.ALLOWED, 10 * BUDGET_SAT, 500)).isTrue();
    }

    /** An attacker can open any number of channels for a few hundred satoshi each. */
    @Test
    void claimsHaveAnAllowanceForEachChannelAndMaxInFlightForAll() {
        long fixedSat = AttackedSigner.POLICY.maxCloseFeeSat();
        long inFlightSat = AttackedSigner.POLICY.maxInFlightSat();
        Closings closings = new Closings(hub);
        forward(inFlightSat);
        assertThat(closings.payAsClaim(funded, FEE_BUDGET_SAT + BUDGET_SAT + fixedSat + inFlightSat / 2)).isTrue();
        assertThat(refusal(closings.payAsClaim(funded, 1))).isEqualTo(Rule.DAILY_FEE_BUDGET);
        assertThat(closings.payAsClaim(accepted, inFlightSat / 2 - fixedSat)).isTrue();
        assertThat(refusal(closings.payAsClaim(hub.channels.get(2), 1))).isEqualTo(Rule.DAILY_FEE_BUDGET);
    }

    @Test
    void onlyTheOperatorEndsAStop() {
        assertThat(withdraw(1_000, 0)).isNull();
        assertThat(signer.rules().resume().rows()).as("resuming a signer that runs").isEmpty();
        Traffic.Forward lost = forward(2 * BUDGET_SAT);
        assertThat(funded.remove(lost.out(), true) && accepted.remove(lost.in(), false)).isTrue();
        AttackedSigner later = signer.copy();
        later.nowMs += 1_000 * HOUR_MS;
        assertThat(later.decide(new WalletRequest.Reserve(hub.coins().getFirst(), 0,
                List.of(new TransactionOutput(1, AttackChain.FOREIGN)))).refusal())
                .map(SignerAnswer.Refused::rule).contains(Rule.STOPPED);

        signer.commit(signer.rules().resume());
        assertThat(withdraw(BUDGET_SAT, 0)).isNull();
    }
}
