package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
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
    private static final FeeInput ONE = FeeCoinSelection.of(new OutPoint(Bytes32.fromHex("01".repeat(32)), 7), 1_000);
    private static final FeeInput TWO = FeeCoinSelection.of(new OutPoint(Bytes32.fromHex("02".repeat(32)), 0), 2_000);

    private final MemoryWalletStore kept = new MemoryWalletStore();
    private ReservedCoins reservedCoins;

    @BeforeEach
    void open() {
        WalletState state = new WalletState(kept.store(), Bytes.fromHex("aa"));
        reservedCoins = new ReservedCoins(state, state.take(), () -> WalletState.Own.NEW);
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
        reservedCoins.keepForFees(List.of(TWO, ONE));
        open();
        assertThat(reservedCoins.fees()).containsExactly(TWO, ONE);
        assertThat(reservedCoins.keepForFees(List.of())).containsExactly(TWO, ONE);
        open();
        assertThat(reservedCoins.feeCoins()).isEmpty();
    }

    @Test
    void whatIsNotKeptIsNotSo() {
        reservedCoins.keepForFees(List.of(ONE));
        kept.refuse(true);
        assertThatThrownBy(() -> reservedCoins.keepForFees(List.of(TWO))).isInstanceOf(UncheckedIOException.class);
        assertThatThrownBy(() -> reservedCoins.keepForFees(List.of()))
                .isInstanceOf(UncheckedIOException.class);
        assertThat(reservedCoins.fees()).containsExactly(ONE);
    }

    @Test
    void whatIsOfBeforeThereWereAnyIsRead() {
        kept.put("{\"version\":1,\"account\":\"aa\",\"nextExternal\":3,\"nextInternal\":0,\"funded\":[]}");
        open();
        assertThat(reservedCoins.feeCoins()).isEmpty();
        reservedCoins.keepForFees(List.of(ONE));
        open();
        assertThat(reservedCoins.fees()).containsExactly(ONE);
    }
}
