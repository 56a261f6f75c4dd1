package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The wallet has one coin. HTLCs of the hub's that have expired, each at another height and so each with a transaction
 * of its own, took it one after the other, though the hub has eighty blocks for them: the large one of the peer's,
 * whose preimage the hub has paid for, expired meanwhile. The hub is Bob.
 */
@Tag("proof")
class DueBeforeExpiredTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    private static final long LARGE_SAT = 2_000_000;
    /** The first one is what the channel is closed for, a block before the large one would be. */
    private static final int FIRST_EXPIRED = EXPIRY - 21;
    private static final int EXPIRED = 24;

    @ParameterizedTest
    @ValueSource(longs = {5_000, 150_000})
    void theOnlyCoinIsForWhatThePeerTakesNext(long expiredSat) {
        ChainedPair chained = withOneCoin();
        chained.pair.pay(chained.pair.alice, 1, LARGE_SAT * 1000, EXPIRY);
        for (int i = 0; i < EXPIRED; i++) {
            chained.pair.pay(chained.pair.bob, 2 + i, expiredSat * 1000, FIRST_EXPIRED + i);
        }
        chained.pair.exchange();
        assertThat(chained.pair.bob.commitments().offered().htlcs()).hasSize(EXPIRED);
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.mine(EXPIRY - chained.ledger.height());
        assertThat(((OnChain) chained.bob.end.state()).facts().taken().values())
                .as("what the hub has taken before the peer can; refused: %s", chained.book.refused())
                .anyMatch(taken -> taken.created().filter(output -> output.amountSat() == LARGE_SAT).isPresent());
    }

    /** The preimage comes when the peer could have taken its HTLC back for a block: any other may be the last. */
    @Test
    void theOnlyCoinIsForWhatThePeerMayTakeNow() {
        ChainedPair chained = expired();
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.mine(2);
        assertThat(((OnChain) chained.bob.end.state()).facts().taken().values())
                .as("what the hub has taken; refused: %s", chained.book.refused())
                .anyMatch(taken -> taken.created().filter(output -> output.amountSat() == 140_000).isPresent());
    }

    /** What waits in the mempool may want another coin, to pay more. */
    @Test
    void whatThePeerMayTakeNowAsksForCoinsBeforeWhatWaitsAlready() {
        End hub = expired().bob.end;
        assertThat(((OnChain) hub.state()).claims()).as("what waits in the mempool").isNotEmpty();
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        Claim due = ChainClaims.of((OnChain) hub.state(), hub.node.signer(hub.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.kind() == Claim.Kind.HTLC_SUCCESS).findFirst().orElseThrow();
        assertThat(hub.effects(Effect.ReserveCoins.class)).hasSizeGreaterThan(1).first()
                .extracting(Effect.ReserveCoins::purpose).isEqualTo(ClaimBatch.purpose(due.outPoint()));
    }

    /** It is too small to come back in halves, and fees are so low that it pays for all. */
    private static ChainedPair withOneCoin() {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT),
                new TestWallet(1, 25_000, true), ChannelPolicy.DEFAULT);
        chained.pair.hold = true;
        chained.bob.end.node.feeratePerKw = 625;
        return chained;
    }

    /** All HTLCs have, the peer's by a block. */
    private static ChainedPair expired() {
        ChainedPair chained = withOneCoin();
        chained.pair.pay(chained.pair.alice, 1, 140_000_000, EXPIRY);
        for (int i = 0; i < EXPIRED; i++) {
            chained.pair.pay(chained.pair.bob, 2 + i, 150_000_000, EXPIRY - EXPIRED + i);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.mine(EXPIRY + 1 - chained.ledger.height());
        return chained;
    }
}
