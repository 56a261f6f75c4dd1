package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ReturnTransaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Expired HTLCs of the hub, Bob, are pinned where only the miners see it. Its own mempool has their claims, which have
 * risen to half of their worth: the wallet gets a coin back only by outbidding one, and that is really paid.
 */
@Tag("proof")
class WayBackFromUnseenPinsTest extends PinnedHtlcsFixture {
    private static final int PREIMAGE = FIRST_EXPIRY + 30;
    private static final int EXPIRY = PREIMAGE + 40;
    private static final int COINS = 5;
    private static final int PINNED = 6;
    private static final long PINNED_SAT = 150_000;
    /** More than any claim may pay. */
    private static final long PIN_SAT = 100_000;

    @ParameterizedTest
    @ValueSource(longs = {1_000_000, 140_000})
    void theWalletCanTakeACoinBackForALargeHtlc(long coinSat) {
        closeWith(coinSat, 3_000_000);
        pin();

        List<PublishedClaim> held = holdingCoins();
        long heldSat = held.stream().flatMap(claim -> claim.coins().stream()).mapToLong(coin -> coin.amountSat()).sum();
        assertThat(heldSat).as("all of the wallet").isGreaterThan(COINS * coinSat - 20_000);
        assertThat(held.stream().filter(claim -> ReturnTransaction.ofPinned(claim.coins(), claim.feeSat(),
                hub.end.node.coinScript(), PER_KW).isPresent()).count())
                .as("claims that the wallet would replace, of those that pay %s",
                        held.stream().map(PublishedClaim::feeSat).toList()).isPositive();
    }

    @Test
    void noneIsGivenUpThatCostsMoreToOutbidThanIsDue() {
        long dueSat = 20_000;
        closeWith(1_000_000, dueSat);
        pin();
        List<PublishedClaim> held = holdingCoins();

        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        while (ledger.height() < EXPIRY) {
            chained.mine(1);
            assertThat(held.stream().filter(claim -> !keepsCoins(claim)).map(PublishedClaim::feeSat))
                    .as("what the wallet would have to outbid for %d sat", dueSat).allMatch(sat -> sat < dueSat);
        }
    }

    private List<PublishedClaim> holdingCoins() {
        return ((OnChain) hub.end.state()).claims().stream().filter(this::keepsCoins).toList();
    }

    private boolean keepsCoins(PublishedClaim claim) {
        return hub.keepsCoinsFor().contains(ClaimBatch.purpose(claim.outputs().getFirst()));
    }

    private void closeWith(long coinSat, long dueSat) {
        Pair pair = openWith(COINS, coinSat);
        pair.pay(pair.alice, 1, dueSat * 1000, EXPIRY);
        IntStream.range(0, PINNED).forEach(id -> pair.pay(pair.bob, id + 2, PINNED_SAT * 1000, FIRST_EXPIRY + id));
        close();
    }

    private void pin() {
        pin(2, PINNED, PIN_SAT, false);
        chained.mine(PREIMAGE - ledger.height());
    }
}
