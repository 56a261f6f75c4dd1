package lnhub.protocol.onionmessage;

import static lnhub.protocol.BoltVectors.bytes;
import static lnhub.protocol.BoltVectors.key;
import static lnhub.protocol.BoltVectors.point;
import static lnhub.protocol.BoltVectors.secret;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.BoltVectors;
import lnhub.protocol.blinding.BlindedPath;
import lnhub.protocol.blinding.RecipientData;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.OnionBuilder;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.MessageCodec;
import lnhub.protocol.wire.OnionMessage;
import lnhub.protocol.wire.TlvBuilder;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.WireReader;
import lnhub.protocol.wire.WireWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** By BOLT 4's vector, and by its rules for readers. */
class MessageOnionTest {
    private static final PrivateKey NODE = key(1);
    private static final PublicKey NEXT = key(2).publicKey();

    @Test
    void theVectorIsBuiltAndEachHopPassesOnWhatTheNextOneGets() throws MalformedMessage {
        List<RouteBlinding.BlindedHop> blinded = new ArrayList<>();
        vector().at("/route/hops").forEach(hop -> blinded.add(new RouteBlinding.BlindedHop(
                point(hop.get("blinded_node_id")), bytes(hop.get("encrypted_recipient_data")))));
        RouteBlinding.BlindedRoute daves = new RouteBlinding.BlindedRoute(
                point(vector().at("/generate/hops/0/tlvs/next_node_id")), point(vector().at("/generate/hops/1/E")),
                blinded.subList(1, blinded.size()));
        RouteBlinding.BlindedRoute path = MessageOnion.prefixed(secret(vector().at("/generate/hops/0/path_key_secret")),
                List.of(point(vector().at("/route/first_node_id"))), daves);
        OnionMessage message = MessageOnion.build(secret(vector().at("/generate/session_key")), path,
                new TlvStream.Tlv(1, bytes(vector().at("/onionmessage/unknown_tag_1"))), Optional.empty());

        for (JsonNode hop : vector().at("/decrypt/hops")) {
            assertThat(message).isEqualTo(MessageCodec.decode(bytes(hop.get("onion_message"))));
            PeeledMessage peeled = MessageOnion.peel(secret(hop.get("privkey")), message).orElseThrow();
            if (hop.has("next_node_id")) {
                PeeledMessage.Relayed on = (PeeledMessage.Relayed) peeled;
                assertThat(on.next()).isEqualTo(new RecipientData.NextNode.Id(point(hop.get("next_node_id"))));
                message = on.message();
            } else {
                assertThat(((PeeledMessage.Arrived) peeled).pathId())
                        .contains(bytes(vector().at("/generate/hops/3/tlvs/path_id")));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"100, 1366", "5000, 32834"})
    void aMessageHasOneOfTwoSizesAndArrivesWithItsReplyPath(int contentBytes, int packetBytes) {
        TlvStream.Tlv content = new TlvStream.Tlv(MessageOnion.INVOICE, Bytes.wrap(new byte[contentBytes]));
        Optional<BlindedPath> back = Optional.of(BlindedPath.of(
                MessageOnion.path(key(5), List.of(NEXT), Optional.empty())));
        OnionMessage first = MessageOnion.build(key(3),
                MessageOnion.path(key(4), List.of(NODE.publicKey(), NEXT), Optional.empty()), content, back);

        OnionMessage second = ((PeeledMessage.Relayed) MessageOnion.peel(NODE, first).orElseThrow()).message();

        assertThat(second.packet().length()).isEqualTo(packetBytes);
        assertThat(MessageOnion.peel(key(2), second))
                .contains(new PeeledMessage.Arrived(second.pathKey(), Optional.empty(), back, Optional.of(content)));
    }

    @ParameterizedTest
    @CsvSource({
        "relayed, false, 02080000000000000001, '', true",
        "no next node, false, '', '', false",
        "a path_id between, false, 02080000000000000001060101, '', false",
        "an odd record between, false, 02080000000000000001, 4100, false",
        "an allowed feature, false, 020800000000000000010e0101, '', false",
        "an odd record at the end, true, '', 4100, true",
        "an even record at the end, true, '', 4600, false",
        "two payloads, true, '', 40004200, false"})
    void theReadersRules(String name, boolean last, String data, String beside, boolean read) {
        assertThat(peel(last, Bytes.fromHex(data), Bytes.fromHex(beside)).isPresent()).as(name).isEqualTo(read);
    }

    static Stream<byte[]> seeds() {
        WireWriter path = new WireWriter(1);
        BlindedPath.of(MessageOnion.path(key(5), List.of(NEXT), Optional.empty())).write(path);
        return Stream.of(new byte[0], new byte[67], new byte[99], Bytes.fromHex("4000").toArray(), path.toArray(),
                bytes(vector().at("/onionmessage/onion_message_packet")).toArray());
    }

    @EnabledIf(BoltVectors.EXPECTED)
    @MethodSource("seeds")
    @FuzzTest
    void anyPacketPayloadOrPathIsReadOrIgnored(byte[] bytes) {
        if (bytes != null) {
            Bytes any = Bytes.wrap(Arrays.copyOf(bytes, Math.min(bytes.length, 10_000)));
            assertThat(MessageOnion.peel(NODE, new OnionMessage(NEXT, any))).isEmpty();
            peel(true, Bytes.EMPTY, any).ifPresent(it -> assertThat(it).isInstanceOf(PeeledMessage.Arrived.class));
            peel(false, any, Bytes.EMPTY).ifPresent(it -> assertThat(it).isInstanceOf(PeeledMessage.Relayed.class));
            try {
                WireWriter again = new WireWriter(1);
                BlindedPath.read(WireReader.of(any)).write(again);
                assertThat(any.toArray()).startsWith(again.toArray());
            } catch (MalformedMessage noPath) {
                assertThat(noPath).hasMessageNotContaining("null");
            }
        }
    }

    private static Optional<PeeledMessage> peel(boolean last, Bytes data, Bytes beside) {
        int hops = last ? 1 : 2;
        RouteBlinding.BlindedRoute path = RouteBlinding.create(key(4), List.of(NODE.publicKey(), NEXT).subList(0, hops),
                Collections.nCopies(hops, data));
        Bytes payload = Bytes.fromHex(new TlvBuilder().put(4, path.hops().getFirst().encryptedRecipientData()).encode()
                .toHex() + beside.toHex());
        return MessageOnion.peel(NODE, new OnionMessage(path.firstPathKey(), OnionBuilder.message(key(3),
                path.hops().stream().map(RouteBlinding.BlindedHop::blindedNodeId).toList(),
                Collections.nCopies(hops, payload))));
    }

    private static JsonNode vector() {
        return BoltVectors.read("bolt04/blinded-onion-message-onion-test.json");
    }
}
