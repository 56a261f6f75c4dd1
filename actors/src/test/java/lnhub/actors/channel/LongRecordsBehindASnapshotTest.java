package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.kryo.KryoRegistry;
import lnhub.persistence.kryo.Registrations;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.LongOutcomes;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All records behind a snapshot are in the heap at once when a channel is read, also of HTLCs that are long gone. */
@Tag("ci")
class LongRecordsBehindASnapshotTest extends ChannelEntityFixture {
    private static final KryoCodec CODEC = new KryoCodec(KryoRegistry.builder().with(Registrations::protocol).build());
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int SLOTS = 240;
    private static final int ROUNDS = 15;

    private final LocalChannelSigner peer = new LocalChannelSigner(
            ChannelKeys.derive(SEED, Bytes.wrap(new byte[ChannelKeys.PATH_SIZE])));
    @TempDir
    private Path folder;

    @Override
    Config database() throws Exception {
        Config config = JournalConfig.h2(folder);
        try (HikariDataSource tables = JournalConfig.dataSource(config, 1)) {
            Schema.migrate(tables);
        }
        return config;
    }

    @Test
    void aChannelWithoutHtlcsLeavesLittleToBeRead() {
        journal(TestStates.normalEvents(1));
        for (int round = 0; round < ROUNDS; round++) {
            journal(addedAndFailed(round));
        }
        assertLittleIsLeft();
    }

    /** Each commitment has a signature for every HTLC that stays. The HTLCs themselves are left out here. */
    @Test
    void signaturesCountToo() {
        journal(TestStates.normalEvents(1));
        for (int round = 0; round < 3; round++) {
            journal(addedAndFailed(round));
        }
        Signature any = Signature.wrap(new byte[64]);
        List<Signature> ofHtlcs = List.copyOf(Collections.nCopies(2 * SLOTS, any));
        for (int commitment = 0; commitment < 70; commitment++) {
            journal(List.of(new Event.CommitmentReceived(List.of(), any, ofHtlcs, 0)));
        }
        assertLittleIsLeft();
    }

    private void assertLittleIsLeft() {
        ActorRef<ChannelCommand> channel = spawned(REF);
        // It stands for whatever is recorded.
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(view.height())));
        TestProbe<ChannelCommand.Snapshot> answered = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(answered.ref()));
        assertThat(answered.receiveMessage(PATIENCE).state().name()).isEqualTo("Normal");
        kit.stop(channel, PATIENCE);

        assertThat(bytesBehindTheSnapshot()).isLessThan(5_000_000);
    }

    /** Six records where a peer does it: all rounds together are still fewer than a hundred. */
    private List<Event> addedAndFailed(long round) {
        List<Long> ids = LongStream.range(round * SLOTS, (round + 1) * SLOTS).boxed().toList();
        List<Update> adds = ids.stream().<Update>map(id -> new Update.Add(id, 1_000, TestStates.bytes32(1), 800,
                Bytes.wrap(new byte[1_366]), Optional.empty())).toList();
        Settlement failed = new Settlement.Failed(Bytes.wrap(new byte[LongOutcomes.USUAL_SIZE]));
        List<Update> fails = ids.stream().<Update>map(id -> new Update.Remove(id, failed)).toList();
        Signature any = Signature.wrap(new byte[64]);
        return List.of(new Event.CommitmentReceived(adds, any, List.of(), 0),
                new Event.CommitmentSent(List.of(), Map.of()), revoked(2 * round),
                new Event.CommitmentSent(fails, Map.of()), revoked(2 * round + 1),
                new Event.CommitmentReceived(List.of(), any, List.of(), 0));
    }

    private Event revoked(long number) {
        return new Event.RevocationReceived(peer.commitmentSecret(number), peer.commitmentPoint(number + 2));
    }

    private long bytesBehindTheSnapshot() {
        TestProbe<Long> read = kit.createTestProbe();
        ActorRef<Boolean> reader = kit.spawn(new EventSourcedBehavior<Boolean, Event.Recorded, ChannelState>(
                PersistenceId.ofUniqueId(ChannelEntity.persistenceId(REF))) {
            private long bytes;

            @Override
            public ChannelState emptyState() {
                return ChannelState.NEW;
            }

            @Override
            public CommandHandler<Boolean, Event.Recorded, ChannelState> commandHandler() {
                return (state, command) -> Effect().none().thenRun(() -> read.ref().tell(bytes));
            }

            @Override
            public EventHandler<ChannelState, Event.Recorded> eventHandler() {
                return (state, record) -> {
                    bytes += CODEC.encode(record).length;
                    return state;
                };
            }
        });
        reader.tell(true);
        return read.receiveMessage(PATIENCE);
    }
}
