package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import lnhub.actors.chain.PaymentName;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a wallet remembers of the coins kept for fees. */
class ReservedCoinsTest {
    private static final Bytes32 PURPOSE = Bytes32.fromHex("a1".repeat(32));
    private static final FeeInput ONE = FeeCoinSelection.of(new OutPoint(Bytes32.fromHex("01".repeat(32)), 7), 1_000);
    private static final FeeInput TWO = FeeCoinSelection.of(new OutPoint(Bytes32.fromHex("02".repeat(32)), 0), 2_000);

    private final MemoryWalletStore kept = new MemoryWalletStore();
    private ReservedCoins reservedCoins;
    private Instant now = Instant.EPOCH;

    @BeforeEach
    void open() {
        WalletState state = new WalletState(kept.store(), Bytes.fromHex("aa"));
        reservedCoins = new ReservedCoins(state, state.take(), () -> WalletState.Own.NEW, () -> now);
    }

    /** An update may come between a payment whose answer was lost and its repetition. */
    @Test
    void whatAReleaseBeforeHasPaidIsFoundByItsId() {
        Bytes32 txid = Bytes32.fromHex("03".repeat(32));
        Bytes script = Bytes.fromHex("0014" + "c1".repeat(20));
        kept.put(kept.text().replace("\"paid\":[]", """
                "paid":[{"request":"%s","script":"%s","txid":"%s","index":1,"feeSat":9}]""".formatted(
                Hashes.sha256("rent".getBytes(StandardCharsets.UTF_8)).toHex(), script.toHex(), txid.toHex())));
        open();
        reservedCoins.save();
        open();
        assertThat(reservedCoins.paid(PaymentName.of("rent", "May"), script, new Addresses(BitcoinNetwork.REGTEST)))
                .hasValueSatisfying(first -> assertThat(first.txid()).isEqualTo(txid));
    }

    @Test
    void comeBackInTheirOrder() {
        reservedCoins.keep(PURPOSE, List.of(TWO));
        reservedCoins.keep(PURPOSE, List.of(ONE));
        open();
        assertThat(reservedCoins.fees(PURPOSE)).containsExactly(TWO, ONE);
        assertThat(reservedCoins.release(PURPOSE, coin -> true)).containsExactly(TWO, ONE);
        open();
        assertThat(reservedCoins.feeCoins()).isEmpty();
    }

    @Test
    void aCoinIsForgottenWhenItsSpendIsBuriedAndNotBefore() {
        reservedCoins.keep(PURPOSE, List.of(ONE, TWO));
        for (int height = 100; height < 105; height++) {
            reservedCoins.forgetFees(TWO.outPoint()::equals, height);
            assertThat(reservedCoins.fees(PURPOSE)).containsExactly(ONE, TWO);
        }
        reservedCoins.forgetFees(TWO.outPoint()::equals, 105);
        assertThat(reservedCoins.fees(PURPOSE)).containsExactly(TWO);
        open();
        assertThat(reservedCoins.fees(PURPOSE)).containsExactly(TWO);
    }

    @Test
    void aCoinThatABlockGaveBackIsCountedAnew() {
        reservedCoins.keep(PURPOSE, List.of(ONE));
        reservedCoins.forgetFees(coin -> false, 100);
        reservedCoins.forgetFees(coin -> true, 101);
        reservedCoins.forgetFees(coin -> false, 102);
        reservedCoins.forgetFees(coin -> false, 106);
        assertThat(reservedCoins.fees(PURPOSE)).containsExactly(ONE);
        reservedCoins.forgetFees(coin -> false, 107);
        assertThat(reservedCoins.feeCoins()).isEmpty();
    }

    /** After an outage blocks come in seconds, and the channel that needs it may still have to wake up. */
    @Test
    void whatNobodyAsksForIsFreeAfterSomeBlocksAndSomeTime() {
        reservedCoins.keep(PURPOSE, List.of(ONE));
        reservedCoins.forgetFees(coin -> true, 100);
        reservedCoins.forgetFees(coin -> true, 120);
        assertThat(reservedCoins.feeCoins()).as("many blocks at once").isNotEmpty();
        now = now.plusSeconds(3_600);
        reservedCoins.fees(PURPOSE);
        reservedCoins.forgetFees(coin -> true, 121);
        now = now.plusSeconds(3_600);
        reservedCoins.forgetFees(coin -> true, 126);
        assertThat(reservedCoins.feeCoins()).as("few blocks since it was asked for").isNotEmpty();
        reservedCoins.forgetFees(coin -> true, 127);
        assertThat(reservedCoins.feeCoins()).isEmpty();
    }

    @Test
    void whatIsNotKeptIsNotSo() {
        reservedCoins.keep(PURPOSE, List.of(ONE));
        kept.refuse(true);
        assertThatThrownBy(() -> reservedCoins.keep(PURPOSE, List.of(TWO))).isInstanceOf(UncheckedIOException.class);
        assertThatThrownBy(() -> reservedCoins.release(PURPOSE, coin -> true))
                .isInstanceOf(UncheckedIOException.class);
        assertThat(reservedCoins.fees(PURPOSE)).containsExactly(ONE);
    }

    @Test
    void whatIsOfBeforeThereWereAnyIsRead() {
        kept.put("{\"version\":1,\"account\":\"aa\",\"nextExternal\":3,\"nextInternal\":0,\"funded\":[]}");
        open();
        assertThat(reservedCoins.feeCoins()).isEmpty();
        reservedCoins.keep(PURPOSE, List.of(ONE));
        open();
        assertThat(reservedCoins.fees(PURPOSE)).containsExactly(ONE);
    }
}
