package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A payment of the hub, Alice, has crossed the peer's shutdown. Her database has both shutdowns, but has lost that the
 * HTLC was signed and fulfilled, and the negotiation. The payment repeats its offer: refused, it would pay once more.
 */
class PaymentBeforeAForgottenCloseTest {
    private static final long AMOUNT = 100_000_000;
    private static final long EXPIRY = TestNode.HEIGHT + 200;

    private final Pair pair = Pair.open();
    private Command offer;
    private End old;
    private Bytes close;

    @BeforeEach
    void payCloseAndForget() {
        Bytes onion = Onions.build(1, List.of(Onions.last(pair.bob.node, AMOUNT, EXPIRY, 1))).onion();
        pair.offer(pair.alice, 1, AMOUNT, EXPIRY, onion);
        offer = new Command.OfferHtlc(
                new Offer(new Origin.Local(Onions.hash(1), 0), 0, AMOUNT, Onions.hash(1), EXPIRY, onion));
        assertThat(pair.alice.tell(offer).effects()).as("it is the same offer").isEmpty();
        pair.bob.tell(new Command.Close());
        pair.deliver(pair.bob);
        Journal older = pair.alice.journal.copy(pair.alice.node);
        pair.exchange();
        assertThat(pair.outcomes.get(1L).isFulfilled()).isTrue();
        close = ((Closing) pair.bob.state()).transaction();
        pair.disconnect();
        old = new End(pair.alice.node, older, pair.bob.node);
    }

    @Test
    void isNotRefusedBeforeTheCloseIsSeen() {
        assertThat(old.tell(offer).effects()).isEmpty();
    }

    @Test
    void norWhileTheCloseIsInTheMempool() {
        old.tell(new Command.OutputSpentUnconfirmed(pair.funding, close));

        assertThat(old.tell(offer).effects()).isEmpty();
    }

    @Test
    void norOnceABlockHasIt() {
        old.tell(new Command.OutputSpent(pair.funding, close, TestNode.HEIGHT, Onions.hash(9)));

        assertThat(old.tell(offer).effects()).isEmpty();
    }

    /** The channel ends long before the offer expires. */
    @Test
    void norOnceThatIsBuried() {
        old.tell(new Command.OutputSpent(pair.funding, close, TestNode.HEIGHT, Onions.hash(9)));
        old.node.height = TestNode.HEIGHT + old.node.policy.buriedDepth();
        old.tell(new Command.CaughtUp(old.node.height));
        old.tell(new Command.NewBlock(old.node.height));

        assertThat(old.tell(offer).effects()).isEmpty();
    }

    @Test
    void alsoWhereTheMempoolHadItFirst() {
        old.tell(new Command.OutputSpentUnconfirmed(pair.funding, close));
        old.crash();

        norOnceThatIsBuried();

        assertThat(old.state()).isInstanceOf(Closed.class);
    }

    @Test
    void butWhenItHasExpired() {
        old.tell(new Command.OutputSpentUnconfirmed(pair.funding, close));
        old.node.height = (int) EXPIRY;

        assertThat(old.tell(offer).effects()).hasExactlyElementsOfTypes(Effect.TellRefused.class);
    }
}
