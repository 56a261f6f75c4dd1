package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * When the chain did not take the hub's funding transaction, or lost it, and the channel is closed then, the hub
 * publishes what spends it for ever, but not the funding itself, and keeps the coins locked.
 */
class FundingNeverPublishedTest {
    private final Pair pair = new Pair();

    @BeforeEach
    void fund() {
        pair.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0, message -> message);
        pair.exchange();
        pair.fund();
        pair.exchange();
        assertThat(pair.alice.state()).isInstanceOf(AwaitingReady.class);
    }

    @Test
    void aFundingTransactionIsPublishedAgainAfterAMutualClose() {
        pair.alice.tell(new Command.Close());
        pair.deliver(pair.alice);
        pair.deliver(pair.bob);
        assertThat(pair.alice.state()).isInstanceOf(NegotiatingClose.class);
        assertThat(publishedAgain()).contains(Pair.FUNDING_TX);
        pair.exchange();
        assertThat(pair.alice.state()).isInstanceOf(Closing.class);
        assertThat(publishedAgain()).as("what comes first").startsWith(Pair.FUNDING_TX).hasSize(2);
    }

    private List<Bytes> publishedAgain() {
        return publishedAgain(pair, new Command.PayDebts());
    }

    private static List<Bytes> publishedAgain(Pair of, Command command) {
        of.alice.effects.clear();
        of.alice.tell(command);
        return of.alice.effects(Effect.PublishAgain.class).stream().map(Effect.PublishAgain::transaction).toList();
    }

    /** The channel opens three blocks deep, and the wallet keeps the coins for it up to six. */
    @Test
    void oneThatAReorganisationHasUndoneIsPublishedUntilItIsDeepAgain() {
        Pair open = Pair.open();
        Command block = new Command.NewBlock(open.alice.node.height);
        assertThat(publishedAgain(open, block)).isEmpty();
        assertThat(publishedAgain(open, new Command.FundingUnconfirmed())).containsExactly(Pair.FUNDING_TX);
        open.disconnect();
        assertThat(publishedAgain(open, block)).containsExactly(Pair.FUNDING_TX);
        open.alice.tell(new Command.FundingDeep(((Live) open.alice.state()).funded().shortChannelId().orElseThrow()));
        assertThat(publishedAgain(open, block)).isEmpty();
    }

    @Test
    void soIsOneWhoseChannelIsClosedByForce() {
        Pair open = Pair.open();
        open.alice.tell(new Command.ForceClose("the operator"));
        assertThat(publishedAgain(open, new Command.PayDebts())).doesNotContain(Pair.FUNDING_TX);
        open.alice.tell(new Command.FundingUnconfirmed());
        assertThat(publishedAgain(open, new Command.PayDebts())).startsWith(Pair.FUNDING_TX);
    }

    /** Its output may be missing because a close has spent it: only a reorganisation frees the coins. */
    @Test
    void oneWhoseChannelHasLostItsDataIsReleasedInstead() {
        Pair open = Pair.open();
        open.alice.tell(new Command.DeclareLost("a backup was restored"));
        open.alice.tell(new Command.FundingFound(false));
        assertThat(open.alice.effects(Effect.ReleaseFunding.class)).isEmpty();
        assertThat(publishedAgain(open, new Command.FundingUnconfirmed())).isEmpty();
        assertThat(publishedAgain(open, new Command.PayDebts())).isEmpty();
        assertThat(open.alice.effects(Effect.FindFunding.class)).isNotEmpty();
        open.alice.tell(new Command.FundingFound(false));
        assertThat(open.alice.effects(Effect.ReleaseFunding.class)).hasSize(1);
    }

    @Test
    void aFundingTransactionIsPublishedAgainAfterAForceClose() {
        pair.alice.tell(new Command.PeerError("no"));
        assertThat(pair.alice.state()).isInstanceOf(OnChain.class);
        pair.alice.effects.clear();
        for (int i = 0; i < 1_000; i++) {
            pair.alice.node.height++;
            pair.alice.tell(new Command.NewBlock(pair.alice.node.height));
            pair.alice.tell(new Command.PayDebts());
        }
        List<Effect.PublishAgain> again = pair.alice.effects(Effect.PublishAgain.class);
        boolean released = !pair.alice.effects(Effect.ReleaseFunding.class).isEmpty();
        assertThat(released || again.stream().anyMatch(publish -> publish.transaction().equals(Pair.FUNDING_TX)))
                .as("the funding transaction is published again, or its coins are free, within 1,000 blocks").isTrue();
    }

    /** Its peer may have forgotten the channel, and only he could close it: so it is not published either. */
    @Test
    void theCoinsOfAFundingThatIsNowhereAreFreeAfterDataWasLost() {
        loseDataAndWait(false);
        assertThat(pair.alice.effects(Effect.ReleaseFunding.class)).extracting(Effect.ReleaseFunding::transaction)
                .contains(Pair.FUNDING_TX);
        assertThat(pair.alice.effects(Effect.PublishAgain.class)).isEmpty();
        assertThat(pair.alice.state()).as("somebody else may publish it").isInstanceOf(DataLost.class);
    }

    @Test
    void thoseOfOneThatIsPublishedAreNot() {
        loseDataAndWait(true);
        assertThat(pair.alice.effects(Effect.ReleaseFunding.class)).isEmpty();
    }

    /** From that block on the wallet would publish it with a child, for a claim that lacks its change. */
    @Test
    void theyAreFreeBeforeTheNextBlock() {
        pair.disconnect();
        pair.alice.tell(new Command.DeclareLost("a backup was restored"));
        pair.alice.tell(new Command.FundingUnconfirmed());
        pair.alice.tell(new Command.CaughtUp(pair.alice.node.height));
        assertThat(pair.alice.tell(new Command.PayDebts()).effects()).hasAtLeastOneElementOfType(
                Effect.FindFunding.class);
        pair.alice.tell(new Command.FundingFound(false));
        assertThat(pair.alice.effects(Effect.ReleaseFunding.class))
                .containsExactly(new Effect.ReleaseFunding(Pair.FUNDING_TX));
    }

    private void loseDataAndWait(boolean published) {
        pair.disconnect();
        pair.alice.tell(new Command.DeclareLost("a backup was restored"));
        pair.alice.tell(new Command.CaughtUp(pair.alice.node.height));
        pair.alice.effects.clear();
        for (int i = 0; i < 3_000; i++) {
            pair.alice.node.height++;
            for (Command command : List.of(new Command.NewBlock(pair.alice.node.height), new Command.PayDebts())) {
                if (pair.alice.tell(command).effects().stream().anyMatch(Effect.FindFunding.class::isInstance)) {
                    pair.alice.tell(new Command.FundingFound(published));
                }
            }
        }
    }
}
