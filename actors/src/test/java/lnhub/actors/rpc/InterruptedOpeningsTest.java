package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.actors.channel.ChannelEntity;
import lnhub.actors.directory.AllMembers;
import lnhub.actors.funding.InterruptedOpenings;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class InterruptedOpeningsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @TempDir
    Path folder;

    private static ActorTestKit kit() {
        return ActorTestKit.create("interrupted", ManualTime.config().withFallback(
                ConfigFactory.parseString("akka.actor.provider = local, akka.log-dead-letters = off"))
                .withFallback(ConfigFactory.load()));
    }

    private static void release(TestHub hub) {
        InterruptedOpenings.release(hub.kit.system(), hub.tables, AllMembers.alone(hub.channels, hub.connections),
                hub.wallet, PATIENCE);
    }

    private static FundedTransaction funding(FakeWallet wallet, OutPoint output) {
        FundedTransaction funding = new FundedTransaction(Bytes.EMPTY, output.txid(), output.index(), 1);
        wallet.held.add(funding.txid());
        wallet.unseen.add(funding);
        return funding;
    }

    /**
     * Of three channels one is recorded, one was being funded when we looked first, one nobody knows. The second comes
     * to nothing too: its peer has agreed, and hung up while the wallet made the funding transaction.
     */
    @Test
    void onlyCoinsThatNoChannelKnowsOfAreFreeAgain() throws Exception {
        ActorTestKit kit = kit();
        ManualTime time = ManualTime.get(kit.system());
        try (TestHub hub = new TestHub(folder, kit, AllMembers::alone)) {
            FundedTransaction recorded = funding(hub.wallet, TestStates.funding(1));
            FundedTransaction forgotten = funding(hub.wallet, TestStates.funding(4));
            hub.tables.directory().put(new ChannelDirectory.Listing(TestStates.ref(1).toHex(), 1,
                    TestStates.params(1).channelId(), TestStates.PEER, Optional.empty(), 1_000, "AwaitingReady",
                    false));
            release(hub);
            TestProbe<Object> waiting = kit.createTestProbe();
            time.timePasses(PATIENCE);
            waiting.awaitAssert(() -> assertThat(hub.wallet.looks).hasValue(1));
            FundedTransaction fresh = funding(hub.wallet, TestStates.funding(5));
            waiting.awaitAssert(() -> {
                time.timePasses(PATIENCE);
                return assertThat(hub.wallet.held).containsExactly(recorded.txid());
            });
            assertThat(hub.wallet.freeAfter).as("each after the second look that found it")
                    .containsOnly(Map.entry(forgotten.txid(), 2), Map.entry(fresh.txid(), 3));
        }
    }

    /** The database went away behind a channel's first record, and has just come back. */
    @ParameterizedTest(name = "read again: {0}")
    @ValueSource(booleans = {false, true})
    void aChannelWithoutItsRowKeepsItsCoins(boolean shown) throws Exception {
        ActorTestKit kit = kit();
        try (TestHub hub = new TestHub(folder, kit, AllMembers::alone);
                Connection connection = hub.database.getConnection(); Statement sql = connection.createStatement()) {
            FundedTransaction ours = funding(hub.wallet, TestStates.funding(1));
            sql.execute("""
                    INSERT INTO "event_journal" ("persistence_id", "sequence_number", "writer", "write_timestamp",
                    "adapter_manifest", "event_payload", "event_ser_id", "event_ser_manifest")
                    VALUES ('%s', 1, '', 0, '', X'', 0, '')
                    """.formatted(ChannelEntity.persistenceId(TestStates.ref(1))));
            if (shown) {
                hub.show(1, TestStates.awaitingSignature(1));
            }
            release(hub);
            kit.createTestProbe().awaitAssert(PATIENCE, () -> {
                ManualTime.get(kit.system()).timePasses(PATIENCE);
                return assertThat(hub.wallet.looks).hasValueGreaterThan(2);
            });
            assertThat(hub.wallet.held).containsExactly(ours.txid());
        }
    }

    /**
     * A peer that was asked to sign knows the transaction. He opens a channel that names its output and never funds it:
     * that is kept for two weeks, and then he opens the next. No claim would have these coins meanwhile.
     */
    @Test
    void aChannelThatAPeerOpensKeepsNoCoins() throws Exception {
        ActorTestKit kit = kit();
        ManualTime time = ManualTime.get(kit.system());
        try (TestHub hub = new TestHub(folder, kit, AllMembers::alone)) {
            FundedTransaction ours = funding(hub.wallet, TestStates.funding(1));
            funding(hub.wallet, TestStates.funding(4));
            hub.startLog();
            hub.show(1, TestStates.awaitingSignature(1));
            hub.show(4, TestStates.accepted(4));
            hub.awaitLogged(1, 1);
            hub.awaitLogged(4, 2);
            release(hub);
            kit.createTestProbe().awaitAssert(() -> {
                time.timePasses(PATIENCE);
                return assertThat(hub.wallet.held).as("after %s looks", hub.wallet.looks).containsExactly(ours.txid());
            });
        }
    }
}
