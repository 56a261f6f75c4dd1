package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Small HTLCs of the hub, Bob, expire one block after the other on his commitment, so each takes a coin. The peer has
 * their preimages, and pins all with one transaction that only the miners have: the hub's bitcoind takes every claim,
 * and no block does. Then the preimage of a large HTLC of the peer's comes, with forty blocks to go. Nobody pins that,
 * fees are calm, estimates are right, and the wallet has far more than all fees come to.
 */
class PinsOnSmallHtlcsHoldAllCoinsTest {
    private static final int FIRST_EXPIRY = TestNode.HEIGHT + 20;
    private static final int PREIMAGE = FIRST_EXPIRY + 30;
    private static final int EXPIRY = PREIMAGE + 40;
    private static final int COINS = 5;
    private static final long COIN_SAT = 1_000_000;
    private static final long CRUMB_SAT = 1_500;
    private static final int PER_KW = 2_500;
    /** More than any claim may pay. */
    private static final long PIN_SAT = 100_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(COINS, COIN_SAT, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.bob;
    private long pinnedSat = 10_000;
    private long dueSat = 3_000_000;

    /** The commitment's child may leave the wallet with one coin more than it had. */
    @ParameterizedTest
    @CsvSource({"3, false, 0", "6, true, 0", "6, false, 0", "6, false, 1"})
    void aLargeHtlcIsClaimedAllTheSame(int small, boolean shown, int crumbs) {
        hub.takesTurns = true;
        closeWith(small);
        pin(small, shown);
        chained.mine(PREIMAGE - ledger.height());
        if (crumbs > 0) {
            hub.earn(crumbs, CRUMB_SAT);
        }

        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.mine(EXPIRY - ledger.height());

        assertThat(open(Claim.Kind.HTLC_SUCCESS).stream().mapToLong(Claim::amountSat).sum())
                .as("what the peer can take back, though the hub knows the preimage").isZero();
    }

    /** He is paid for those that he pins in any case, so they cost him nothing but the pin. */
    @Test
    void soIsOneThatIsWorthLessThanEachThatIsPinned() {
        pinnedSat = 150_000;
        dueSat = 100_000;
        aLargeHtlcIsClaimedAllTheSame(6, false, 0);
    }

    private void closeWith(int small) {
        Pair pair = chained.pair;
        pair.hold = true;
        pair.pay(pair.alice, 1, dueSat * 1000, EXPIRY);
        IntStream.range(0, small).forEach(id -> pair.pay(pair.bob, id + 2, pinnedSat * 1000, FIRST_EXPIRY + id));
        pair.exchange();
        pair.disconnect();
        chained.alice.mute = true;
        hub.end.node.feeratePerKw = PER_KW;
        ledger.fullBelowPerKw = PER_KW * 3L / 4;
        hub.tell(new Command.ForceClose("test"));
        chained.mine(FIRST_EXPIRY - 1 - ledger.height());
        assertThat(chained.spender()).as("the commitment").isPresent();
    }

    private void pin(int small, boolean shown) {
        IntStream.range(0, small).forEach(id -> chained.alice.tell(
                new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 2)), Optional.empty())));
        List<OutPoint> outputs = open(Claim.Kind.HTLC_TIMEOUT).stream().map(Claim::outPoint).toList();
        Bytes pin = chained.rival(chained.alice, outputs, 2 * PIN_SAT, PIN_SAT);
        assertThat(ledger.publish(List.of(pin))).isEmpty();
        ledger.pin(Set.of(ChainTransaction.parse(pin).txid()));
        hub.hearsRefusals = shown;
        if (shown) {
            outputs.forEach(output -> hub.tell(new Command.OutputSpentUnconfirmed(output, pin)));
        }
    }

    private List<Claim> open(Claim.Kind kind) {
        return ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().open()
                .stream().filter(claim -> claim.kind() == kind).toList();
    }
}
