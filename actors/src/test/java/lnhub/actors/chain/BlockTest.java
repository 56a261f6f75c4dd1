package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Stream;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Miners may put into a block what no mempool takes. One that cannot be read would end all watching of the chain. */
@Tag("ci")
class BlockTest {
    private static final String HEADER = "ff".repeat(80);
    private static final String INPUT = "11".repeat(32) + "ffffffff" + "00" + "ffffffff";
    private static final String OUTPUT = "00".repeat(8) + "00";

    static Stream<Named<String>> oddTransactions() {
        return Stream.of(
                Named.of("a witness of very many items", withWitness(count(3_900_000) + "00".repeat(3_900_000))),
                Named.of("a witness of one huge item", withWitness("01" + count(3_900_000) + "51".repeat(3_900_000))),
                Named.of("a witness of one empty item", withWitness("0100")),
                Named.of("a witness for one of two inputs", "02000000" + "0001" + "02" + INPUT + INPUT + "01" + OUTPUT
                        + "00" + "0100" + "00000000"),
                Named.of("all bits in version and lock time", "ffffffff" + "01" + INPUT + "01" + OUTPUT + "ffffffff"),
                Named.of("very many outputs", plain(count(100_000) + OUTPUT.repeat(100_000))),
                Named.of("a script that ends amid a push", plain("01" + "00".repeat(8) + "034effff")),
                Named.of("a huge script", plain("01" + "00".repeat(8) + count(900_000) + "6a".repeat(900_000))));
    }

    @ParameterizedTest
    @MethodSource("oddTransactions")
    void whateverConsensusAllowsIsReadAsItIs(String transaction) {
        Block block = Block.parse(1, Bytes.fromHex(HEADER + "01" + transaction));
        assertThat(block.transactions()).extracting(ChainTransaction::raw).containsExactly(Bytes.fromHex(transaction));
    }

    @Test
    void oneThatEndsEarlyIsRefused() {
        assertThatThrownBy(() -> Block.parse(1, Bytes.fromHex(HEADER + "02" + plain("01" + OUTPUT))))
                .isInstanceOf(IllegalArgumentException.class).hasMessageStartingWith("not a block");
    }

    private static String plain(String outputs) {
        return "02000000" + "01" + INPUT + outputs + "00000000";
    }

    private static String withWitness(String witness) {
        return "02000000" + "0001" + "01" + INPUT + "01" + OUTPUT + witness + "00000000";
    }

    /** As a CompactSize, above 65,535. */
    private static String count(int items) {
        return "fe%08x".formatted(Integer.reverseBytes(items));
    }
}
