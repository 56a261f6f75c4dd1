package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.wire.ChannelUpdate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A stranger announces our private channel with keys of his own, to its other end. That is honest but asks no chain,
 * as LDK without a UtxoLookup, and passes it on to us.
 */
@Tag("ci")
class ForgeryThatOurPeerPassesOnTest extends GossipFixture {
    private static final Party FORGER = Party.of(5);
    private static final Party ACCOMPLICE = Party.of(6);
    private static final ChannelUpdate TERMS = A.updates(ID, US, NOW, false);

    private final TestNode node = node(US);
    private final RawPeer alice = peer(node, A);
    private final RawPeer witness = new RawPeer(kit, node, C, false);

    @BeforeEach
    void open() {
        onChain(ID, US, A);
        node.has(ID, A, false, true, Party.POLICY, Optional.of(alice.connection()));
        eventually(() -> assertThat(node.graph.ownUpdate(ID, US.id())).isPresent());
        alice.sends(TERMS);
        eventually(() -> assertThat(node.graph.peerUpdate(ID)).contains(TERMS));
    }

    @ParameterizedTest
    @ValueSource(longs = {-1_000, 80_000})
    void isNotTakenForHerTerms(long secondsAhead) {
        CompletableFuture<Void> answer = new CompletableFuture<>();
        chain.slow = Optional.of(answer);
        alice.sends(FORGER.announces(ID, ACCOMPLICE));
        passesOnUpdates(NOW + secondsAhead);
        answer.complete(null);
        flushed(witness);

        assertThat(node.graph().channel(ID)).isEmpty();
        assertThat(node.graph.peerUpdate(ID)).as("what invoices name").contains(TERMS);
    }

    @Test
    void doesNotCostHerTheConnectionOnceTheChainHasAnswered() {
        alice.sends(FORGER.announces(ID, ACCOMPLICE));
        flushed(witness);
        passesOnUpdates(NOW + 1);

        alice.connection().tell(new ConnectionCommand.Close("the test is over"));
        assertThat(alice.awaitsClose()).isEqualTo("the test is over");
    }

    /** The forger chooses the flags, and LDK has long passed on what says dont_forward. */
    @Test
    void norIfItSaysThatItIsForUsAlone() {
        alice.sends(FORGER.updates(ID, ACCOMPLICE, NOW + 1, false));
        alice.sends(ACCOMPLICE.updates(ID, FORGER, NOW + 1, false));
        flushed(witness);

        alice.connection().tell(new ConnectionCommand.Close("the test is over"));
        assertThat(alice.awaitsClose()).isEqualTo("the test is over");
        assertThat(node.graph.peerUpdate(ID)).contains(TERMS);
    }

    /** One of them is of her direction. Who is sent away gets no answers, so the witness waits. */
    private void passesOnUpdates(long timestamp) {
        alice.sends(FORGER.updates(ID, ACCOMPLICE, timestamp));
        alice.sends(ACCOMPLICE.updates(ID, FORGER, timestamp));
        witness.settled();
    }
}
