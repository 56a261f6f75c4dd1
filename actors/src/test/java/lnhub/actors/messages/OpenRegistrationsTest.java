package lnhub.actors.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.serialization.SerializationExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.OptionalInt;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OpenLimits;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Before cluster version 3 is committed, an opening is sent as the previous release sends it. */
class OpenRegistrationsTest {
    private static final ActorSystem<Void> SYSTEM = ActorSystem.create(Behaviors.empty(), "golden",
            ActorSystemSetup.create(AkkaKryoSerializer.setup(NodeRegistry.create(new ClusterVersion(2)))));

    private final AkkaKryoSerializer serializer = (AkkaKryoSerializer)
            SerializationExtension.get(SYSTEM).serializerByIdentity().apply(AkkaKryoSerializer.IDENTIFIER);

    @AfterAll
    static void stop() {
        SYSTEM.terminate();
    }

    @ParameterizedTest
    @ValueSource(strings = {"615-Open-v3", "668-Open-v3", "847-OpenUnfunded-v1-2", "851-OpenUnfunded-v1-2",
        "891-OpenFrom-v1-2", "892-OpenFrom-v1-2"})
    void itsMessagesKeepTheirBytes(String golden) throws IOException {
        assertThat(Files.readAllLines(Path.of("src/test/resources/golden", golden + ".txt")).stream()
                .filter(line -> line.startsWith("bytes: "))
                .map(line -> HexFormat.of().parseHex(line.substring("bytes: ".length()))))
                .isNotEmpty().allSatisfy(bytes -> assertThat(serializer.toBinary(
                        serializer.fromBinary(bytes, golden.substring(0, 3) + "."))).isEqualTo(bytes));
    }

    @Test
    void limitsAreNeverDropped() {
        Command open = new Command.Open(TestStates.ref(1), TestStates.PEER, TestStates.bytes32(1), new OpenRequest(
                100_000, 0, true, OptionalInt.empty(), false, false, new OpenLimits(0, 0, 0, 0, 144)),
                CommitmentFormat.ANCHORS, TestStates.CLOSE_SCRIPT);

        assertThatThrownBy(() -> serializer.toBinary(open)).hasMessageContaining("before cluster version 3");
    }
}
