package lnhub.protocol.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.protocol.books.Movement.Kind;
import lnhub.protocol.books.TransactionEntries.InWallet;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class TransactionEntriesTest {
    private static final ChannelRef ONE = new ChannelRef(Bytes32.fromHex("11".repeat(32)));
    private static final ChannelRef TWO = new ChannelRef(Bytes32.fromHex("22".repeat(32)));
    private static final Bytes32 TXID = Bytes32.fromHex("aa".repeat(32));
    private static final Bytes32 PARENT = Bytes32.fromHex("bb".repeat(32));
    private static final int HEIGHT = 100;

    private static Movement movement(Kind kind, ChannelRef channel, int output, long transferMsat) {
        return new Movement(kind, channel, new OutPoint(PARENT, output), TXID, HEIGHT, transferMsat, 0);
    }

    private static InWallet wallet(long changeMsat, long feeMsat) {
        return new InWallet(HEIGHT, changeMsat, feeMsat, false, List.of(), new BitSet(), List.of());
    }

    /** @param witnessSizes of its inputs, which spend the parent's outputs in their order */
    private static InWallet claim(long changeMsat, List<Movement> parents, int... witnessSizes) {
        return new InWallet(HEIGHT, changeMsat, 0, true, IntStream.range(0, witnessSizes.length)
                .mapToObj(index -> new ChainTransaction.Input(new OutPoint(PARENT, index), 0,
                        List.of(Bytes.wrap(new byte[witnessSizes[index]])))).toList(), new BitSet(), parents);
    }

    static Stream<Arguments> transactions() {
        Movement commitment = new Movement(Kind.CLOSING, ONE, new OutPoint(TXID, 0), PARENT, HEIGHT, 0, 0);
        return Stream.of(
                arguments("a deposit", List.of(), wallet(5_000, 0), List.of("DEPOSIT 5000 wallet")),
                arguments("a withdrawal", List.of(), wallet(-5_300, 300),
                        List.of("WALLET_FEE 300 wallet", "WITHDRAWAL 5000 wallet")),
                arguments("two openings share an odd fee",
                        List.of(movement(Kind.OPENING, ONE, 0, 7_000), movement(Kind.OPENING, TWO, 1, 9_000)),
                        wallet(-16_301, 301),
                        List.of("OPENING 7000 11", "OPENING 9000 22", "OPENING_FEE 150 11", "OPENING_FEE 151 22")),
                arguments("an input of 400 WU pays twice what one of 200 WU does",
                        List.of(movement(Kind.SWEEP, ONE, 0, -7_000), movement(Kind.SWEEP, TWO, 1, -9_000)),
                        claim(15_100, List.of(), 34, 234),
                        List.of("SWEEP 7000 11", "SWEEP 9000 22", "SWEEP_FEE 300 11", "SWEEP_FEE 600 22")),
                arguments("a CPFP is its channel's cost", List.of(), claim(-4_000, List.of(commitment), 70),
                        List.of("ANCHOR 4000 11")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("transactions")
    void hasItsEntries(String name, List<Movement> movements, InWallet wallet, List<String> expected) {
        List<Entry> entries = TransactionEntries.of(TXID, 0, movements, Optional.of(wallet));

        assertThat(entries).map(entry -> entry.kind() + " " + entry.msat() + " "
                + entry.about().toString().replaceAll("^(\\d\\d)\\d+$", "$1")).isEqualTo(expected);
        assertThat(entries.stream().mapToLong(entry -> entry.to().equals(Account.WALLET) ? entry.msat()
                : entry.from().equals(Account.WALLET) ? -entry.msat() : 0).sum()).isEqualTo(wallet.changeMsat());
    }
}
