package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/**
 * Each of many claims asks the wallet for coins. If each answer had all of them planned anew, they would all be
 * published, and ask, again: 110,000 publications were counted for one channel.
 */
class OneReservationTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 30;
    private static final int HTLCS = 20;
    private static final long COIN_SAT = 200_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);
    private final End hub = chained.pair.alice;

    @Test
    void itPublishesTheClaimThatItIsForAndAsksForNothing() {
        answerEach(answer -> kinds(hub.tell(answer)));
    }

    /** The planted fault: with each answer the channel looks at all that it owes. */
    @Test
    void whoPlansEverythingAnewIsNoticed() {
        assertThatThrownBy(() -> answerEach(answer -> Stream.of(answer, new Command.PayDebts()).map(hub::tell)
                .flatMap(decision -> kinds(decision).stream()).toList()))
                .isInstanceOf(AssertionError.class).hasMessageContaining("while the others wait for coins");
    }

    /** @param told gives the kinds of effects that an answer of the wallet has */
    private void answerEach(Function<Command, List<Class<?>>> told) {
        expireMany();
        List<Command> answers = hub.tell(new Command.PayDebts()).effects().stream()
                .filter(Effect.ReserveCoins.class::isInstance).map(Effect.ReserveCoins.class::cast)
                .map(this::answer).toList();
        assertThat(answers).as("claims that want a coin").hasSize(HTLCS);
        for (Command answer : answers) {
            assertThat(told.apply(answer)).as("while the others wait for coins")
                    .containsExactly(Effect.PublishClaim.class);
        }
        for (Command answer : answers) {
            assertThat(told.apply(answer)).as("while the others wait for a block")
                    .containsExactly(Effect.PublishClaimAgain.class);
        }
    }

    /** HTLCs that expire in different blocks cannot share a transaction. The wallet has answered for none so far. */
    private void expireMany() {
        chained.pair.hold = true;
        for (int payment = 1; payment <= HTLCS; payment++) {
            chained.pair.pay(hub, payment, 100_000_000, EXPIRY + payment);
        }
        chained.pair.exchange();
        chained.bob.mute = true;
        chained.alice.walletIsBusy = true;
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(EXPIRY + HTLCS - ledger.height());
    }

    private Command answer(Effect.ReserveCoins request) {
        return new Command.CoinsReserved(request.purpose(), List.of(new FeeInput(
                ledger.pay(hub.node.coinScript(), COIN_SAT, 1).getFirst(), COIN_SAT, FeeInput.P2WPKH_WITNESS_SIZE)));
    }

    private static List<Class<?>> kinds(Decision decision) {
        return decision.effects().stream().<Class<?>>map(Effect::getClass).toList();
    }
}
