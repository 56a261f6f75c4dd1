package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A peer opens a channel of 20,000 sat, gives the hub 1,000 of them and sends an error: the hub closes, and the only
 * coin of its wallet pays for that commitment, though too little for any block. With another channel the same peer then
 * keeps an HTLC until there is no time left upstream. The hub is Bob.
 */
@Tag("proof")
class CoinHeldByAWorthlessChannelTest {
    private static final long COIN_SAT = 150_000;
    private static final long HTLC_SAT = 4_000_000;
    private static final int EXPIRY = TestNode.HEIGHT + 40;
    /** cltv_expiry_delta of the hub, less what is left when it gives up upstream. */
    private static final int UPSTREAM_GIVEN_UP = EXPIRY + 80 - ChannelPolicy.DEFAULT.failUpstreamBlocks();
    private static final int BLOCKS_ASK_PER_KW = 3_000;

    private final SimChain chain = new SimChain();
    private final TestNode hub = new TestNode(2);
    private final List<Pair> pairs = new ArrayList<>();
    private final Map<End, Queue<Command>> mail = new HashMap<>();

    private Pair open(long capacitySat, long pushSat) {
        Pair pair = new Pair(new TestNode(pairs.size()), hub, pairs.size());
        pair.announced = false;
        pair.checksTransactions = false;
        pair.alice.node.feeratePerKw = 253;
        pair.opened(CommitmentFormat.ANCHORS, capacitySat, pushSat * 1000);
        chain.open((Live) pair.bob.state());
        pairs.add(pair);
        return pair;
    }

    private void tell(End end, Command command) {
        mail.computeIfAbsent(end, e -> new ArrayDeque<>()).add(command);
        for (Pair pair : pairs) {
            for (Queue<Command> own = mail.getOrDefault(pair.bob, new ArrayDeque<>()); !own.isEmpty();) {
                pair.bob.tell(own.remove());
                List<Effect> effects = List.copyOf(pair.bob.effects);
                pair.bob.effects.clear();
                effects.forEach(effect -> chain.run(hub, pair.bob.ref, effect).forEach(own::add));
            }
        }
    }

    private void mineUntil(int height) {
        while (chain.ledger.height() < height) {
            List<Bytes> mined = chain.ledger.mine();
            hub.height = chain.ledger.height();
            chain.book.mined(hub.height, mined);
            for (Pair pair : pairs) {
                chain.mined(pair.bob.ref, hub.height, mined);
                chain.news(pair.bob.ref, false).forEach(news -> tell(pair.bob, news));
            }
        }
    }

    /** @param calmPerKw the estimate when the worthless channels close; blocks ask for more from then on */
    @ParameterizedTest
    @CsvSource({"0, 1, 3000", "1, 1, 3000", "3, 3, 3000", "1, 1, 500"})
    void anHtlcIsTakenBackInTime(int worthless, int coins, int calmPerKw) {
        chain.earn(hub, coins, COIN_SAT);
        hub.feeratePerKw = BLOCKS_ASK_PER_KW;
        Pair carrier = open(10_000_000, 5_000_000);
        List<Pair> bait = new ArrayList<>();
        for (int i = 0; i < worthless; i++) {
            bait.add(open(20_000, 1_000));
        }
        carrier.hold = true;
        carrier.pay(carrier.bob, 1, HTLC_SAT * 1000, EXPIRY);
        carrier.exchange();
        carrier.disconnect();
        pairs.forEach(pair -> pair.bob.effects.clear());
        pairs.forEach(pair -> tell(pair.bob, new Command.PayDebts()));
        chain.ledger.fullBelowPerKw = BLOCKS_ASK_PER_KW * 9 / 10;
        hub.feeratePerKw = calmPerKw;
        bait.forEach(pair -> tell(pair.bob, new Command.PeerError("bye")));
        hub.feeratePerKw = BLOCKS_ASK_PER_KW;
        mineUntil(UPSTREAM_GIVEN_UP);
        OnChain state = (OnChain) carrier.bob.state();
        assertThat(state.facts().taken()).as("what was taken of the commitment %s in time; refused: %s",
                state.facts().spend().map(ChainFacts.Spend::height), chain.book.refused()).isNotEmpty();
    }

    /**
     * The same with an HTLC of 4,000 sat that the peer neither takes nor fails, in a channel that closed in calm days:
     * when fees have risen, half of it is too little for any block, and still takes the coin.
     *
     * @param dayPerKw the estimate for a day then; 0 for the same as for the next blocks
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 500})
    void aSmallHtlcDoesNotHoldTheOnlyCoin(int dayPerKw) {
        chain.earn(hub, 1, COIN_SAT);
        Pair carrier = open(10_000_000, 5_000_000);
        Pair bait = open(100_000, 50_000);
        List.of(carrier, bait).forEach(pair -> {
            pair.hold = true;
            pair.pay(pair.bob, pair == bait ? 2 : 1, (pair == bait ? 4_000 : HTLC_SAT) * 1000,
                    pair == bait ? EXPIRY - 20 : EXPIRY);
            pair.exchange();
            pair.disconnect();
            pair.bob.effects.clear();
        });
        pairs.forEach(pair -> tell(pair.bob, new Command.PayDebts()));
        hub.feeratePerKw = 253;
        tell(bait.bob, new Command.PeerError("bye"));
        mineUntil(EXPIRY - 25);
        assertThat(((OnChain) bait.bob.state()).facts().spend()).isPresent();
        hub.feeratePerKw = BLOCKS_ASK_PER_KW;
        hub.dayPerKw = dayPerKw;
        chain.ledger.fullBelowPerKw = BLOCKS_ASK_PER_KW * 9 / 10;
        mineUntil(UPSTREAM_GIVEN_UP);
        OnChain state = (OnChain) carrier.bob.state();
        assertThat(state.facts().taken()).as("what was taken of the commitment %s in time; refused: %s",
                state.facts().spend().map(ChainFacts.Spend::height), chain.book.refused()).isNotEmpty();
    }

    /** The same where the small one was being claimed already when fees rose, and its transaction still waits. */
    @Test
    void aClaimThatHasFallenBehindDoesNotHoldTheOnlyCoin() {
        chain.earn(hub, 1, COIN_SAT);
        Pair carrier = open(10_000_000, 5_000_000);
        Pair bait = open(100_000, 50_000);
        List.of(carrier, bait).forEach(pair -> {
            pair.hold = true;
            pair.pay(pair.bob, pair == bait ? 2 : 1, (pair == bait ? 4_000 : HTLC_SAT) * 1000,
                    pair == bait ? EXPIRY - 20 : EXPIRY);
            pair.exchange();
            pair.disconnect();
            pair.bob.effects.clear();
        });
        pairs.forEach(pair -> tell(pair.bob, new Command.PayDebts()));
        hub.feeratePerKw = 253;
        tell(bait.bob, new Command.PeerError("bye"));
        mineUntil(EXPIRY - 20);
        assertThat(((OnChain) bait.bob.state()).claims()).anyMatch(claim -> !claim.coins().isEmpty());
        hub.feeratePerKw = 2 * BLOCKS_ASK_PER_KW;
        chain.ledger.fullBelowPerKw = 2 * BLOCKS_ASK_PER_KW * 9 / 10;
        mineUntil(UPSTREAM_GIVEN_UP);
        OnChain state = (OnChain) carrier.bob.state();
        assertThat(state.facts().taken()).as("what was taken of the commitment %s in time; refused: %s",
                state.facts().spend().map(ChainFacts.Spend::height), chain.book.refused()).isNotEmpty();
    }

    /**
     * The hub knows the preimage of an HTLC of 4,000 sat that has a week left, and the peer sends an error: the claim
     * pays what a block takes within a day, and keeps the coin until then. Another peer is silent, whose large HTLC the
     * hub has paid on and must take within 18 blocks.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClaimThatHasAWeekDoesNotHoldTheOnlyCoin(boolean distant) {
        chain.earn(hub, 1, COIN_SAT);
        Pair carrier = open(10_000_000, 5_000_000);
        Pair bait = open(1_000_000, 500_000);
        for (Pair pair : pairs) {
            pair.hold = true;
            if (pair == carrier) {
                pair.pay(pair.alice, 1, HTLC_SAT * 1000, EXPIRY);
            } else if (distant) {
                pair.pay(pair.alice, 2, 4_000_000, EXPIRY + 1_000);
            }
            pair.exchange();
            pair.disconnect();
            pair.bob.effects.clear();
        }
        hub.feeratePerKw = BLOCKS_ASK_PER_KW;
        hub.dayPerKw = 500;
        chain.ledger.fullBelowPerKw = BLOCKS_ASK_PER_KW * 9 / 10;
        for (Pair pair : pairs) {
            tell(pair.bob, new Command.PayDebts());
            for (Htlc.Received htlc : pair.bob.commitments().received().htlcs()) {
                tell(pair.bob, new Command.Settle(htlc.id(),
                        new Settlement.Fulfilled(pair.preimage(htlc.paymentHash()).orElseThrow()), Optional.empty()));
            }
        }
        tell(bait.bob, new Command.PeerError("bye"));
        mineUntil(EXPIRY);
        OnChain state = (OnChain) carrier.bob.state();
        assertThat(state.facts().taken()).as("what was taken of the commitment %s before the peer can; refused: %s",
                state.facts().spend().map(ChainFacts.Spend::height), chain.book.refused()).isNotEmpty();
    }

    /**
     * Fees have risen to 100 sat/vB within two hours, and a day's estimate has not: they will fall. Peers close
     * channels that carry nothing, as LDK does in such hours. To have those balances some blocks sooner costs the
     * wallet 47,000 sat for each, and leaves nothing for the HTLC of another channel.
     */
    @Test
    void balancesAloneWaitForTheEndOfAStorm() {
        int stormPerKw = 25_000;
        chain.earn(hub, 4, 60_000);
        Pair carrier = open(10_000_000, 5_000_000);
        List<Pair> quiet = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            quiet.add(open(10_000_000, 5_000_000));
        }
        carrier.hold = true;
        carrier.pay(carrier.bob, 1, HTLC_SAT * 1000, EXPIRY);
        carrier.exchange();
        carrier.disconnect();
        pairs.forEach(pair -> pair.bob.effects.clear());
        pairs.forEach(pair -> tell(pair.bob, new Command.PayDebts()));
        hub.feeratePerKw = stormPerKw;
        hub.dayPerKw = 2_500;
        chain.ledger.fullBelowPerKw = stormPerKw * 9 / 10;
        quiet.forEach(pair -> tell(pair.bob, new Command.PeerError("bye")));
        mineUntil(UPSTREAM_GIVEN_UP);
        assertThat(quiet).as("what was paid to have a mere balance sooner")
                .allMatch(pair -> ((OnChain) pair.bob.state()).claims().isEmpty());
        OnChain state = (OnChain) carrier.bob.state();
        assertThat(state.facts().taken()).as("what was taken of the commitment %s in time; refused: %s",
                state.facts().spend().map(ChainFacts.Spend::height), chain.book.refused()).isNotEmpty();
    }

    /**
     * The next blocks ask for 30 sat/vB and a day for 12, and so it stays: that is no storm, but a busy month. The peer
     * had opened the channel at about 1 sat/vB. The balance of 5,000,000 sat is worth the 12,000 that a child costs.
     */
    @Test
    void aBalanceDoesNotWaitForEverWhereFeesStayAsTheyAre() {
        chain.earn(hub, 1, COIN_SAT);
        Pair quiet = open(10_000_000, 5_000_000);
        quiet.bob.effects.clear();
        tell(quiet.bob, new Command.PayDebts());
        hub.feeratePerKw = 7_500;
        hub.dayPerKw = 3_000;
        chain.ledger.fullBelowPerKw = 2_700;
        tell(quiet.bob, new Command.PeerError("bye"));
        mineUntil(TestNode.HEIGHT + 2 * 144);
        assertThat(quiet.bob.state() instanceof OnChain waiting && waiting.facts().spend().isEmpty())
                .as("two days later no block has the commitment").isFalse();
    }
}
