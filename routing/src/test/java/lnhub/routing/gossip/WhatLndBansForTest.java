package lnhub.routing.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.GossipMessage;
import lnhub.routing.graph.Graph;
import org.junit.jupiter.api.Test;

/**
 * With feature bit 180 or 181 lnd looks for a taproot output (discovery/gossiper.go, makeFundingScript). It counts the
 * P2WSH one that it finds against whoever has told it of the channel, and at a hundred bans him for two days.
 */
class WhatLndBansForTest {
    private static final Party A = Party.of(2);
    private static final Party B = Party.of(3);
    private static final ShortChannelId ID = ShortChannelId.of(Party.HEIGHT - 10, 7, 1);

    @Test
    void aChannelThatCallsItselfTaproot() {
        assertThat(passedOn(Features.of(181))).isEmpty();
    }

    @Test
    void theSameWithTheCompulsoryBit() {
        assertThat(passedOn(Features.of(180))).isEmpty();
    }

    @Test
    void otherBitsGoOn() {
        assertThat(passedOn(Features.of(183))).isNotEmpty();
    }

    /** At once, or to a peer that comes later. */
    private static List<GossipMessage> passedOn(Features features) {
        NetworkView empty = NetworkView.of(GossipRules.standard(Party.CHAIN, Party.of(1).id()), Graph.EMPTY);
        List<GossipMessage> told = new ArrayList<>();
        if (empty.receive(announced(features), Party.HEIGHT) instanceof Outcome.NeedsFunding asked
                && asked.view().fundingAnswered(ID, Optional.of(A.funds(B)), Party.NOW) instanceof Outcome.Accepted is
                && is.view().receive(A.updates(ID, B, Party.NOW), Party.NOW) instanceof Outcome.Accepted updated) {
            told.addAll(updated.relay());
            new GossipAnswers(Party.CHAIN, updated.view()::graph).backlog(new GossipFilter(0, 0xFFFF_FFFFL))
                    .forEachRemaining(told::add);
        }
        return told;
    }

    private static ChannelAnnouncement announced(Features features) {
        ChannelAnnouncement unsigned = LocalGossip.unsigned(Party.CHAIN, ID, features, A.id(), B.id(),
                A.fundingKey().publicKey(), B.fundingKey().publicKey());
        return LocalGossip.assemble(unsigned, A.id(),
                LocalGossip.sign(unsigned, Bytes32.ZEROES, A.signer(), A.fundingKey()),
                LocalGossip.sign(unsigned, Bytes32.ZEROES, B.signer(), B.fundingKey()));
    }
}
