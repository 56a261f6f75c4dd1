package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A record drops a claim that has coins, and its process dies before the wallet hears of that. */
class ReleaseNotRepeatedTest {
    private static final int EXPIRY = TestNode.HEIGHT + 30;

    private final HubWithOneWallet node = new HubWithOneWallet();
    private final Pair pair = node.open(5_000_000);

    @BeforeEach
    void aChildPaysForTheCommitment() {
        pair.pay(pair.alice, 1, 2_000_000_000L, EXPIRY);
        pair.exchange();
        node.earn(1, 3_000_000);
        node.blocksAsk(12_000);
        node.comesBackToSilentPeers(EXPIRY - 7, () -> { });
    }

    @Test
    void afterDataWasFoundLost() {
        OnChain lost = HubWithOneWallet.state(pair).losing();
        node.hub.height++;
        isRepeated(lost, new Command.OutputSpent(pair.funding,
                HubWithOneWallet.state(pair).transaction().orElseThrow(), node.hub.height, Bytes32.ZEROES));
    }

    @Test
    void afterTheBlockOfTheCommitmentWasUndone() {
        node.mineUntil(node.hub.height + 1);
        OnChain mined = HubWithOneWallet.state(pair);
        isRepeated(mined, new Command.BlocksUndone(mined.facts().spend().orElseThrow().height()));
    }

    /** A release would take back the request of a claim that goes on under the same name. */
    @Test
    void afterThePeerTookPartOfABatchUnlessTheRestWantsThem() {
        HubWithOneWallet other = new HubWithOneWallet();
        Pair two = other.open(5_000_000);
        two.pay(two.alice, 1, 100_000_000L, EXPIRY);
        two.pay(two.alice, 2, 100_000_000L, EXPIRY);
        two.exchange();
        other.earn(1, 3_000_000);
        other.blocksAsk(12_000);
        other.comesBackToSilentPeers(EXPIRY - 7, () -> { });
        other.mineUntil(other.hub.height + 1);
        PublishedClaim batch = HubWithOneWallet.state(two).claims().stream()
                .filter(claim -> claim.outputs().size() == 2).findFirst().orElseThrow();
        ChannelState left = two.bob.state().apply(new Event.OutputTaken(batch.outputs().getLast(),
                new ChainFacts.Taken(Bytes32.ZEROES, ++other.hub.height, Bytes32.ZEROES, false, Optional.empty())));
        Effect release = new Effect.ReleaseCoins(ClaimBatch.purpose(batch.outputs().getFirst()));
        Command takeOver = new Command.CaughtUp(other.hub.height);

        assertThat(Channel.decide(left, takeOver, Link.DOWN, other.hub.context(two.bob.ref)).effects()
                .contains(release)).as("released though they are wanted").isFalse();
        other.blocksAsk(1_000_000);
        other.hub.mempoolMinimum = 1_000_000;
        assertThat(Channel.decide(left, takeOver, Link.DOWN, other.hub.context(two.bob.ref)).effects()
                .contains(release)).as("released where the rest is not worth its fee").isTrue();
    }

    private void isRepeated(OnChain before, Command last) {
        Effect release = new Effect.ReleaseCoins(ClaimBatch.purpose(before.claims().stream()
                .filter(claim -> !claim.coins().isEmpty()).findFirst().orElseThrow().outputs().getFirst()));
        Context context = node.hub.context(pair.bob.ref);
        Decision dying = Channel.decide(before, last, Link.DOWN, context);
        assertThat(dying.effects().contains(release)).as("released with the record").isTrue();

        ChannelState state = after(before, dying);
        Link link = Link.DOWN;
        List<Effect> effects = new ArrayList<>();
        for (Command command : List.of(new Command.PayDebts(), new Command.CaughtUp(node.hub.height),
                new Command.PayDebts())) {
            Decision decision = Channel.decide(state, command, link, context);
            effects.addAll(decision.effects());
            state = after(state, decision);
            link = decision.link();
        }
        assertThat(effects).as("what the successor does").contains(release);
    }

    private static ChannelState after(ChannelState before, Decision decision) {
        ChannelState state = before;
        for (Event event : decision.events()) {
            state = state.apply(event);
        }
        return state;
    }
}
