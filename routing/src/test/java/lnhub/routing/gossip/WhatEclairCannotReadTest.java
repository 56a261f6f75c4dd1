package lnhub.routing.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.graph.Graph;
import org.junit.jupiter.api.Test;

/**
 * Eclair since March 2026 (fde8de65f) ends the connection over which a message comes that it cannot decode, gossip too
 * (TransportHandler.decodeAndSendToListener). It reads less than lnd, and asks for it again at the next connection.
 */
class WhatEclairCannotReadTest {
    private static final Party A = Party.of(2);
    private static final Party B = Party.of(3);
    private static final ShortChannelId ID = ShortChannelId.of(Party.HEIGHT - 10, 7, 1);
    /** TlvCodecs.validateUnknownTlv: no even type below 65536. */
    private static final Bytes EVEN = Bytes.fromHex("0200");
    private static final Bytes ODD = Bytes.fromHex("0300");

    private ChannelAnnouncement channel = announced(ODD);
    private ChannelUpdate update = WhatLndCannotReadTest.update(1, ODD);
    private NodeAnnouncement node = WhatLndCannotReadTest.node("0501612607", ODD);

    @Test
    void oddRecordsGoOn() {
        assertThat(passedOn()).contains(channel, update, node);
    }

    @Test
    void aChannelWithAnEvenRecord() {
        channel = announced(EVEN);
        assertThat(passedOn()).doesNotContain(channel);
    }

    @Test
    void anUpdateWithAnEvenRecord() {
        update = WhatLndCannotReadTest.update(1, EVEN);
        assertThat(passedOn()).doesNotContain(update);
    }

    @Test
    void aNodeWithAnEvenRecord() {
        node = WhatLndCannotReadTest.node("", EVEN);
        assertThat(passedOn()).doesNotContain(node);
    }

    /** RoutingTlv.scala: record 1339 is a list of rates and a bit field. */
    @Test
    void aNodeWithRatesForLiquidityThatAreNone() {
        node = WhatLndCannotReadTest.node("", Bytes.fromHex("fd053b00"));
        assertThat(passedOn()).doesNotContain(node);
    }

    @Test
    void trueRatesAndAPortWithItsHighBitGoOn() {
        node = WhatLndCannotReadTest.node("050161ffff", Bytes.fromHex("fd053b190001" + "07".repeat(20) + "000101"));
        assertThat(passedOn()).contains(node);
    }

    /** CommonCodecs.nodeaddress */
    @Test
    void aHostnameThatIsNotAscii() {
        node = WhatLndCannotReadTest.node("0502c3a42607", Bytes.EMPTY);
        assertThat(passedOn()).doesNotContain(node);
    }

    /** CommonCodecs.zeropaddedstring, which decodes all 32 bytes. This one is cut off within a character. */
    @Test
    void anAliasThatIsNotUtf8() {
        node = LocalGossip.nodeAnnouncement(A.signer(), Features.EMPTY, node.rgbColor(),
                Bytes32.fromHex("78".repeat(30) + "e29a"), Bytes.EMPTY, Party.NOW);
        assertThat(passedOn()).doesNotContain(node);
    }

    /** At once, or to a peer that comes later. */
    private List<GossipMessage> passedOn() {
        NetworkView view = NetworkView.of(GossipRules.standard(Party.CHAIN, Party.of(1).id()), Graph.EMPTY);
        List<GossipMessage> told = new ArrayList<>();
        if (view.receive(channel, Party.HEIGHT) instanceof Outcome.NeedsFunding asked) {
            view = after(view, asked.view().fundingAnswered(ID, Optional.of(A.funds(B)), Party.NOW), told);
        }
        view = after(view, view.receive(update, Party.NOW), told);
        view = after(view, view.receive(node, Party.NOW), told);
        new GossipAnswers(Party.CHAIN, view::graph).backlog(new GossipFilter(0, 0xFFFF_FFFFL))
                .forEachRemaining(told::add);
        return told;
    }

    private static NetworkView after(NetworkView before, Outcome outcome, List<GossipMessage> told) {
        if (outcome instanceof Outcome.Accepted accepted) {
            told.addAll(accepted.relay());
            return accepted.view();
        }
        return before;
    }

    private static ChannelAnnouncement announced(Bytes extra) {
        ChannelAnnouncement m = A.announces(ID, B);
        ChannelAnnouncement unsigned = new ChannelAnnouncement(m.nodeSignature1(), m.nodeSignature2(),
                m.bitcoinSignature1(), m.bitcoinSignature2(), m.features(), m.chainHash(), ID, m.nodeId1(),
                m.nodeId2(), m.bitcoinKey1(), m.bitcoinKey2(), extra);
        return LocalGossip.assemble(unsigned, A.id(),
                LocalGossip.sign(unsigned, Bytes32.ZEROES, A.signer(), A.fundingKey()),
                LocalGossip.sign(unsigned, Bytes32.ZEROES, B.signer(), B.fundingKey()));
    }
}
