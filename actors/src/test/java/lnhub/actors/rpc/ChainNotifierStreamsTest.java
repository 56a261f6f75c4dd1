package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Refused.Code;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.Unspent;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that wait for transactions: missed, to come, and taken back. */
class ChainNotifierStreamsTest {
    private static final int TIP = FakeChain.HEIGHT;
    private static final OutPoint SPENT = new OutPoint(TestStates.bytes32(40), 1);
    private static final Bytes KEY = Bytes.fromHex("02" + "11".repeat(32));
    private static final Bytes SCRIPT = Bytes.fromHex("0014" + Bytes.wrap(Hashes.hash160(KEY.toArray())).toHex());
    private static final ChainTransaction OTHER = new ChainTransaction(TestStates.bytes32(41), 2, List.of(), List.of(),
            0, Bytes.EMPTY);
    private static final ChainTransaction WANTED = new ChainTransaction(TestStates.bytes32(42), 2,
            List.of(new ChainTransaction.Input(new OutPoint(TestStates.bytes32(40), 0), 0, List.of()),
                    new ChainTransaction.Input(SPENT, 0, List.of(Bytes.EMPTY, KEY))),
            List.of(new TransactionOutput(1_000, SCRIPT)), 0, Bytes.EMPTY);

    @TempDir
    Path folder;
    private TestHub hub;
    private ChainNotifier events;
    private final RecordedUpdates<Optional<ChainNotifier.Place>> heard = new RecordedUpdates<>();

    @BeforeEach
    void start() throws SQLException {
        hub = new TestHub(folder);
        events = hub.chainEvents;
    }

    @AfterEach
    void stop() {
        hub.close();
    }

    private static Block block(int height, int hash, ChainTransaction... transactions) {
        return new Block(height, TestStates.bytes32(hash), TestStates.bytes32(1), 0, List.of(transactions));
    }

    private static Optional<ChainNotifier.Place> place(int input, int height, Bytes32 block, int index) {
        return Optional.of(new ChainNotifier.Place(WANTED, input, height, block, index));
    }

    @Test
    void aTransactionIsToldWhenItIsDeepEnoughAndAnewAfterAReorganisation() throws Exception {
        hub.chain.with(TIP - 1, OTHER, WANTED);
        events.confirmed(Optional.of(WANTED.txid()), Bytes.EMPTY, 3, TIP - 5, heard);
        assertThat(heard.isQuiet()).isTrue();
        Block next = block(TIP + 1, 50);
        hub.chain.follower.connected(next);
        Bytes32 first = FakeChain.tipAt(TIP - 1).hash();
        heard.expect(place(0, TIP - 1, first, 1));
        hub.chain.follower.disconnected(next);
        hub.chain.follower.disconnected(block(TIP, 51));
        assertThat(heard.isQuiet()).isTrue();
        hub.chain.follower.disconnected(new Block(TIP - 1, first, TestStates.bytes32(1), 0, List.of(WANTED)));
        heard.expect(Optional.empty());
        hub.chain.follower.connected(block(TIP - 1, 52));
        hub.chain.follower.connected(block(TIP, 53, WANTED));
        hub.chain.follower.connected(block(TIP + 1, 54));
        assertThat(heard.isQuiet()).isTrue();
        hub.chain.follower.connected(block(TIP + 2, 55));
        heard.expect(place(0, TIP, TestStates.bytes32(53), 0));
    }

    @Test
    void aSpendIsFoundByItsOutputOrByItsScript() throws Exception {
        hub.chain.with(TIP - 2, WANTED);
        Optional<ChainNotifier.Place> there = place(1, TIP - 2, FakeChain.tipAt(TIP - 2).hash(), 0);
        events.spent(Optional.of(SPENT), Bytes.EMPTY, TIP - 9, heard);
        heard.expect(there);
        events.spent(Optional.empty(), SCRIPT, TIP - 9, heard);
        heard.expect(there);
        events.confirmed(Optional.empty(), SCRIPT, 1, TIP - 9, heard);
        heard.expect(place(0, TIP - 2, FakeChain.tipAt(TIP - 2).hash(), 0));
    }

    /** However long ago it was made: nothing was missed. */
    @Test
    void anUnspentOutputIsWaitedFor() throws Exception {
        hub.chain.unspent.put(SPENT, new Unspent(SPENT, 1_000, SCRIPT, 1, TIP));
        events.spent(Optional.of(SPENT), Bytes.EMPTY, 1, heard);
        hub.chain.follower.connected(block(TIP + 1, 50, WANTED));
        heard.expect(place(1, TIP + 1, TestStates.bytes32(50), 0));
        for (int i = 2; i <= ChainNotifier.FINAL_DEPTH; i++) {
            hub.chain.follower.connected(block(TIP + i, 51));
        }
        heard.expect(RecordedUpdates.END);
    }

    @Test
    void whoHasLeftIsNotTold() {
        events.spent(Optional.of(SPENT), Bytes.EMPTY, TIP, heard).cancel();
        hub.chain.follower.connected(block(TIP + 1, 50, WANTED));
        assertThat(heard.isQuiet()).isTrue();
    }

    @Test
    void aChainThatDoesNotAnswerEndsTheStream() throws Exception {
        hub.chain.reachable = false;
        events.spent(Optional.of(SPENT), Bytes.EMPTY, 1, heard);
        heard.expectRefused(Code.UNAVAILABLE, "the chain cannot be asked");
        events.confirmed(Optional.of(WANTED.txid()), Bytes.EMPTY, 1, 1, heard);
        heard.expectRefused(Code.UNAVAILABLE, "the chain cannot be asked");
    }

    @Test
    void aRequestThatSaysTooLittleIsRefused() {
        assertThatThrownBy(() -> events.confirmed(Optional.empty(), Bytes.EMPTY, 1, 5, heard))
                .isInstanceOf(Refused.class).hasMessageContaining("output script");
        assertThatThrownBy(() -> events.confirmed(Optional.of(WANTED.txid()), Bytes.EMPTY, 0, 5, heard))
                .isInstanceOf(Refused.class).hasMessageContaining("must be 1 to 144, got 0");
        assertThatThrownBy(() -> events.confirmed(Optional.of(WANTED.txid()), Bytes.EMPTY, 1, 0, heard))
                .isInstanceOf(Refused.class).hasMessageContaining("height hint");
        assertThatThrownBy(() -> events.spent(Optional.empty(), Bytes.fromHex("5120" + "11".repeat(32)), 5, heard))
                .isInstanceOf(Refused.class).hasMessageContaining("an outpoint must be provided");
    }
}
