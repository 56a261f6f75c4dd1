package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The wallet keeps its reserve as coins of 50,000 sat, and at 500 sat/vB each costs 34,000 to spend. Half of an HTLC
 * may pay for a claim with one large coin, and not for one with several of these. The hub is Bob.
 */
@Tag("proof")
class ClaimOfManySmallCoinsTest {
    private static final long SMALL_SAT = 50_000;
    private static final long LARGE_SAT = 1_000_000;
    private static final int STORM_PER_KW = 125_000;
    private static final int EXPIRY = TestNode.HEIGHT + 40;
    private static final int UPSTREAM_GIVEN_UP = EXPIRY + 80 - ChannelPolicy.DEFAULT.failUpstreamBlocks();

    private final SimChain chain = new SimChain();
    private final TestNode hub = new TestNode(2);
    private final Pair pair = new Pair(new TestNode(0), hub, 0);

    /** The large coin is on its way: in the claim of another channel, or from an operator who has read the log. */
    @Test
    void isNotBegunWhereItWouldKeepOutWhatALargeCoinPaysFor() {
        chain.earn(hub, 12, SMALL_SAT);
        closeWith(500_000);
        blocksAsk(STORM_PER_KW);
        mineUntil(EXPIRY + 2);
        chain.earn(hub, 1, LARGE_SAT);
        assertTakenInTime();
    }

    /** The wallet gives the smallest coins that do, and has the large one all the time. */
    @Test
    void isNotGivenUpForTheCoinsThatItGotWhileFeesRose() {
        chain.earn(hub, 12, SMALL_SAT);
        chain.earn(hub, 1, LARGE_SAT);
        closeWith(330_000);
        mineUntil(EXPIRY - 1);
        blocksAsk(25_000);
        mineUntil(EXPIRY);
        blocksAsk(50_000);
        mineUntil(EXPIRY + 1);
        assertThat(state().claims()).anyMatch(claim -> claim.coins().size() == 2);
        blocksAsk(STORM_PER_KW);
        assertTakenInTime();
    }

    /** It has given them back in the storm, and still spends them: they are its own again whenever it asks. */
    @ParameterizedTest
    @CsvSource({"310000, 80918, 53565, 113970", "400000, 113327, 111731, 159616", "170000, 38208, 35439, 55374"})
    void getsTheLargeCoinBesideThoseThatItStillSpends(long htlcSat, long coinSat, int risingPerKw, int stormPerKw) {
        chain.earn(hub, 12, coinSat);
        chain.earn(hub, 1, LARGE_SAT);
        closeWith(htlcSat);
        mineUntil(EXPIRY - 1);
        blocksAsk(risingPerKw / 2);
        mineUntil(EXPIRY);
        blocksAsk(risingPerKw);
        mineUntil(EXPIRY + 1);
        blocksAsk(stormPerKw);
        assertTakenInTime();
    }

    /**
     * What has waited for long asks for nearly its highest rate, and gets most coins for that. The estimate is paid
     * with three of them, and less than half of the HTLC.
     */
    @ParameterizedTest
    @CsvSource({"90000, 70000", "125000, 75000"})
    void isRaisedWithAsManyAsPayBestWhenTheStormAbates(int stormPerKw, int laterPerKw) {
        chain.earn(hub, 6, SMALL_SAT);
        closeWith(300_000);
        mineUntil(EXPIRY - 1);
        blocksAsk(25_000);
        mineUntil(EXPIRY);
        blocksAsk(stormPerKw);
        mineUntil(EXPIRY + 30);
        blocksAsk(laterPerKw);
        assertTakenInTime();
    }

    /**
     * Anybody can send the wallet crumbs, and a claim gets them while the real coin pays for another channel's. Each
     * costs far more than it is at what blocks ask for: with them no coin that comes later brings the claim that far.
     */
    @ParameterizedTest
    @CsvSource({"330, 25000", "1000, 15000"})
    void isNotHeldBackByTheCrumbsThatItBeganWith(long crumbSat, int stormPerKw) {
        chain.earn(hub, 100, crumbSat);
        closeWith(4_000_000);
        blocksAsk(stormPerKw);
        mineUntil(EXPIRY + 1);
        chain.earn(hub, 1, 300_000);
        assertTakenInTime();
    }

    /**
     * The coin that comes is too little for the worst of the storm, and enough for the rest of it. Had it been spent
     * together with the crumbs, it could not outbid that alone.
     */
    @Test
    void doesNotSpendACoinThatIsTooSmallTogetherWithCrumbs() {
        chain.earn(hub, 20, 330);
        closeWith(4_000_000);
        blocksAsk(55_000);
        mineUntil(EXPIRY + 1);
        chain.earn(hub, 1, SMALL_SAT);
        mineUntil(EXPIRY + 3);
        blocksAsk(12_500);
        assertTakenInTime();
    }

    private void closeWith(long htlcSat) {
        pair.announced = false;
        pair.checksTransactions = false;
        pair.opened(CommitmentFormat.ANCHORS, 10_000_000, 5_000_000_000L);
        chain.open((Live) pair.bob.state());
        pair.hold = true;
        pair.pay(pair.bob, 1, htlcSat * 1000, EXPIRY);
        pair.exchange();
        pair.disconnect();
        pair.bob.effects.clear();
        tell(new Command.PayDebts());
        tell(new Command.PeerError("bye"));
        mineUntil(EXPIRY - 5);
        assertThat(state().facts().spend()).isPresent();
    }

    private void blocksAsk(int perKw) {
        hub.feeratePerKw = perKw;
        chain.ledger.fullBelowPerKw = perKw * 19L / 20;
    }

    private void assertTakenInTime() {
        mineUntil(UPSTREAM_GIVEN_UP);
        assertThat(state().facts().taken()).as("what was taken before the HTLC is failed upstream; waiting: %s",
                state().claims().stream().map(claim -> claim.coins().size() + " coins, " + claim.feeSat() + " sat")
                        .toList()).isNotEmpty();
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
