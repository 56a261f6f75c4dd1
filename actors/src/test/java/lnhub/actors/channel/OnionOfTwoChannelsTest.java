package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.chain.ChainWatcher;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.onion.OnionBuilder;
import lnhub.protocol.onion.PeelResult;
import lnhub.protocol.transactions.PerCommitment;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * An onion that was sent over two channels at once is accepted by both if different processes host them. When one of
 * them moves to the other's process it has to wake up there all the same.
 */
@Timeout(60)
class OnionOfTwoChannelsTest extends ChannelEntityFixture {
    private static final Bytes32 HASH = Hashes.sha256(TestStates.bytes32(99).toArray());
    private static final Bytes ONION = OnionBuilder.build(PrivateKey.wrap(TestStates.bytes32(55).toArray()),
            List.of(SEED.nodeKey().publicKey()), List.of(new HopPayload.Final(20_000_000, 700,
                    Optional.of(TestStates.bytes32(5)), 20_000_000, Optional.empty(), Optional.empty()).encode()),
            HASH).onion();

    /** What a channel has recorded that holds an HTLC for a payee of this node. */
    private static List<Event> held() {
        List<Event> events = new ArrayList<>(TestStates.normalEvents(1));
        events.add(new Event.CommitmentReceived(List.of(new Update.Add(0, 20_000_000, HASH, 700, ONION,
                Optional.empty())), Signature.wrap(new byte[64]), List.of(), 1));
        events.add(new Event.CommitmentSent(List.of(), Map.of()));
        events.add(new Event.RevocationReceived(PerCommitment.secret(TestStates.bytes32(77), 0), TestStates.key(40)));
        events.add(new Event.ForwardAssigned(0, new Assignment.ToPayee(TestStates.bytes32(6))));
        return events;
    }

    private void assertFundingIsWatched() {
        recovered(held());
        chain.fishForMessage(SOON, "that the funding is to be watched", heard ->
                heard instanceof ChainWatcher.WatchFunding ? FishingOutcomes.complete()
                        : FishingOutcomes.continueAndIgnore());
    }

    @Test
    void aChannelWithAnHtlcForThisNodeWatchesItsFunding() {
        assertFundingIsWatched();
    }

    @Test
    void theFundingIsWatchedAlthoughAnotherHtlcHadTheSameOnion() {
        assertThat(onionKey.peel(TestStates.ref(2), 9, ONION, HASH, Optional.empty()))
                .isInstanceOf(PeelResult.Peeled.class);
        assertFundingIsWatched();
    }
}
