package lnhub.protocol.books;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the books get of a channel that ends on chain. Alice is the upstream peer of the hub. */
class ChannelAccountTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int UPSTREAM_EXPIRY = EXPIRY + 80;
    private static final long FEE_MSAT = 1_000;

    private final ChainedPair up = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(TestNode.HEIGHT));
    private final ChainedPair down = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(TestNode.HEIGHT));
    private final ChainEnd hub = up.bob;
    private final Rogue alice = new Rogue(up.alice.end.node, up.alice.end.ref);

    @Test
    void dustThatIsFulfilledLongAfterTheCloseIsLost() {
        forward(100_000);
        publishAlices();
        up.mine(40);

        fulfill();
        Live last = (Live) hub.end.state();
        up.mineUntilClosed(hub, 1);

        assertThat(lostOnOutgoingMsat(last)).isEqualTo(100_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void thePeersTimeoutIsALossAtItsBlockWhateverItsWitness(boolean withPreimage) {
        forward(2_000_000_000);
        publishAlices();
        int closedAt = up.ledger.height();
        up.mine(UPSTREAM_EXPIRY - closedAt);
        ChainTransaction timeout = alice.claims(alice.kept().getLast(), closedAt, UPSTREAM_EXPIRY, up.book,
                        _ -> Optional.empty()).stream().map(ChainTransaction::parse)
                .filter(claim -> claim.inputs().getFirst().witness().size() == 5).findFirst().orElseThrow();
        List<Bytes> usual = timeout.inputs().getFirst().witness();
        List<Bytes> witness = !withPreimage ? usual
                : List.of(usual.get(1), Bytes.wrap(Onions.preimage(1).toArray()), usual.getLast());
        assertThat(up.ledger.publish(List.of(timeout.unsigned()
                .signed(List.of(witness, timeout.inputs().getLast().witness()))))).as("refused").isEmpty();
        up.mine(1);

        fulfill();
        Live last = (Live) hub.end.state();
        up.mineUntilClosed(hub, 40);

        assertThat(hub.end.journal.has(Event.ForwardsEarned.class)).isFalse();
        assertThat(lostOnOutgoingMsat(last)).isEqualTo(2_000_000_000);
        assertThat(account(last).movements()).noneMatch(movement -> movement.txid().equals(timeout.txid()));
        assertThat(account(last).remainder().orElseThrow().height()).isEqualTo(UPSTREAM_EXPIRY + 1);
    }

    @Test
    void aPenaltyHasTheHeightOfItsTransaction() {
        alice.keep(up.alice.end.ref, up.alice.end.state());
        up.pair.pay(up.pair.alice, 1, 100_000_000);
        up.pair.exchange();
        up.pair.disconnect();
        publishAlices();
        int breachAt = up.ledger.height();
        up.mine(2);

        assertThat(account((OnChain) hub.end.state()).remainder().orElseThrow())
                .returns(EntryKind.PENALTY, Remainder::kind).returns(breachAt + 1, Remainder::height);
    }

    private void forward(long msat) {
        hub.end.node.relay = TestNode.always(down.alice.end.ref);
        up.pair.offer(up.pair.alice, 1, msat + FEE_MSAT, UPSTREAM_EXPIRY, Onions.build(1, List.of(
                Onions.between(hub.end.node, down.pair.scid, msat, EXPIRY),
                Onions.last(down.bob.end.node, msat, EXPIRY, 1))).onion());
        up.pair.exchange();
        up.pair.disconnect();
        alice.keep(up.alice.end.ref, up.alice.end.state());
    }

    private void publishAlices() {
        alice.earn(1, up.ledger, up.book);
        up.catchUp();
        up.alice.publish(List.of(alice.kept().getLast().transaction()));
        up.alice.mute = true;
        up.mine(1);
    }

    private void fulfill() {
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.of(down.alice.end.ref)));
        assertThat(hub.end.state()).as("the books read the state before the end").isNotInstanceOf(Closed.class);
    }

    private ChannelAccount account(Live state) {
        return ChannelAccount.of(state, hub.end.node.signer(hub.end.ref));
    }

    private long lostOnOutgoingMsat(Live last) {
        return account(last).remainder().orElseThrow().entries(hub.end.ref, true, Set.of(), 0).stream()
                .filter(entry -> entry.kind() == EntryKind.LOST && entry.htlc().isPresent()
                        && entry.from().equals(Account.of(down.alice.end.ref))).mapToLong(Entry::msat).sum();
    }
}
