package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A channel has ended in calm days with two HTLCs. In a storm the hub learns the preimage of the small one, whose claim
 * asks for coins first: half of it would pay for a claim with one large coin, but not with those that the wallet has.
 * They do pay for taking back the large one. The hub is Bob.
 */
class ClaimTooDearForItsCoinsTest {
    private static final long WALLET_SAT = 300_000;
    private static final long LARGE_SAT = 4_000_000;
    private static final int EXPIRY = TestNode.HEIGHT + 40;
    private static final int UPSTREAM_GIVEN_UP = EXPIRY + 80 - ChannelPolicy.DEFAULT.failUpstreamBlocks();

    private final SimChain chain = new SimChain();
    private final TestNode hub = new TestNode(2);
    private final Pair pair = new Pair(new TestNode(0), hub, 0);

    @ParameterizedTest
    @CsvSource({"6, 100000, 0", "6, 100000, 260000", "6, 100000, 320000", "3, 95000, 0", "3, 95000, 236000"})
    void leavesThemToALargerOne(int coins, int stormPerKw, long smallSat) {
        chain.earn(hub, coins, WALLET_SAT / coins);
        closeWith(smallSat);
        hub.feeratePerKw = stormPerKw;
        chain.ledger.fullBelowPerKw = stormPerKw * 19L / 20;
        for (Htlc.Received htlc : state().funded().commitments().received().htlcs()) {
            tell(new Command.Settle(htlc.id(),
                    new Settlement.Fulfilled(pair.preimage(htlc.paymentHash()).orElseThrow()), Optional.empty()));
        }
        mineUntil(UPSTREAM_GIVEN_UP);
        assertThat(state().facts().taken().values())
                .as("what was taken before the HTLC is failed upstream; waiting: %s", state().claims().stream()
                        .map(claim -> claim.coins().size() + " coins at " + claim.feeratePerKw()).toList())
                .anyMatch(taken -> taken.created().filter(output -> output.amountSat() == LARGE_SAT).isPresent());
    }

    private void closeWith(long smallSat) {
        pair.announced = false;
        pair.checksTransactions = false;
        pair.opened(CommitmentFormat.ANCHORS, 10_000_000, 5_000_000_000L);
        chain.open((Live) pair.bob.state());
        pair.hold = true;
        pair.pay(pair.bob, 1, LARGE_SAT * 1000, EXPIRY);
        if (smallSat > 0) {
            pair.pay(pair.alice, 2, smallSat * 1000, EXPIRY + 50);
        }
        pair.exchange();
        pair.disconnect();
        pair.bob.effects.clear();
        tell(new Command.PayDebts());
        tell(new Command.PeerError("bye"));
        mineUntil(EXPIRY - 5);
        assertThat(state().facts().spend()).isPresent();
    }

    private OnChain state() {
        return (OnChain) pair.bob.state();
    }

    private void tell(Command command) {
        for (Queue<Command> mail = new ArrayDeque<>(List.of(command)); !mail.isEmpty();) {
            pair.bob.tell(mail.remove());
            List<Effect> effects = List.copyOf(pair.bob.effects);
            pair.bob.effects.clear();
            effects.forEach(effect -> chain.run(hub, pair.bob.ref, effect).forEach(mail::add));
        }
    }

    private void mineUntil(int height) {
        while (chain.ledger.height() < height) {
            List<Bytes> mined = chain.ledger.mine();
            hub.height = chain.ledger.height();
            chain.book.mined(hub.height, mined);
            chain.mined(pair.bob.ref, hub.height, mined);
            chain.news(pair.bob.ref, false).forEach(this::tell);
            tell(new Command.PayDebts());
        }
    }
}
