package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A record drops a claim that has coins, and its process dies before the wallet hears of that. */
@Tag("found")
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
