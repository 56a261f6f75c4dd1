package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.GossipSigning;
import lnhub.protocol.wire.NodeAnnouncement;
import org.junit.jupiter.api.Test;

/** What a stranger has signed, and an honest peer passes on, must not cost that peer the connection of its channels. */
class BlamedForOthersTest extends GossipFixture {
    private final TestNode node = node(US);
    private final RawPeer honest = peer(node, C);
    private final RawPeer witness = new RawPeer(kit, node, Party.of(5), false);

    @Test
    void anAliasThatLndHasTrimmed() {
        tellsOfAb(honest);
        eventually(() -> assertKnown(node, ID));

        honest.sends(asLndTellsIt());

        assertStays();
    }

    /** As in the answer to a query after a start. */
    @Test
    void theSameWhileItsChannelIsLookedUp() {
        chain.slow = Optional.of(new CompletableFuture<>());
        tellsOfAb(honest);
        honest.settled();

        honest.sends(asLndTellsIt());

        assertStays();
    }

    /** Core Lightning reads no further than type 0, lnd before 0.20 no further than type 5: both pass this on. */
    @Test
    void addressesThatOthersDoNotRead() {
        tellsOfAb(honest);
        eventually(() -> assertKnown(node, ID));

        for (int i = 0; i < 10; i++) {
            honest.sends(signed(NOW + i, Bytes32.ZEROES, Bytes.fromHex(i % 2 == 0 ? "000101" : "05ff")));
        }

        assertStays();
    }

    /** It stores an alias without zeros at either end (NodeAlias.String), and makes the message anew from that. */
    private static NodeAnnouncement asLndTellsIt() {
        NodeAnnouncement m = signed(NOW, Bytes32.fromHex("0078" + "00".repeat(30)), Bytes.EMPTY);
        return new NodeAnnouncement(m.signature(), m.features(), m.timestamp(), m.nodeId(), m.rgbColor(),
                Bytes32.fromHex("78" + "00".repeat(31)), m.addresses(), m.extra());
    }

    private static NodeAnnouncement signed(long timestamp, Bytes32 alias, Bytes addresses) {
        NodeAnnouncement m = A.announcesItself(timestamp);
        NodeAnnouncement unsigned = new NodeAnnouncement(m.signature(), m.features(), timestamp, m.nodeId(),
                m.rgbColor(), alias, addresses, m.extra());
        return new NodeAnnouncement(Secp256k1.sign(GossipSigning.signedHash(unsigned), A.nodeKey()), m.features(),
                timestamp, m.nodeId(), m.rgbColor(), alias, addresses, m.extra());
    }

    /** Who is sent away gets no answers, so the witness waits first. */
    private void assertStays() {
        witness.settled();
        honest.connection().tell(new ConnectionCommand.Close("the test is over"));
        assertThat(honest.awaitsClose()).isEqualTo("the test is over");
    }
}
