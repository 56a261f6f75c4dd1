package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.IntSupplier;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Peers fall silent with HTLCs of the hub's that expire one block apart. The lock time of an HTLC-timeout transaction
 * is signed by the peer, so that none of these go together: each wants a coin of its own, and the wallet has had one
 * deposit. What is left of it comes back as two coins, and those as two each, while they are worth it.
 *
 * <p>This holds as long as the wallet can pay at all, and HTLCs are promised at the fees of their day. When blocks ask
 * for two and a half times as much once sixty expire in each channel, the wallet is empty after a third of them.
 */
@Tag("proof")
class EachExpiryWantsACoinTest {
    private static final int CHANNELS = 5;
    private static final int EXPIRIES = 20;
    private static final long HTLC_SAT = 70_000;
    private static final long CAPACITY_SAT = 10_000_000;
    /** What reference.conf keeps for so many channels (hub.chain.fee-reserve-*). */
    private static final long COIN_SAT = 300_000;
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    /** By so much HTLCs upstream outlive ours (hub.relay.cltv-expiry-delta), and so early they are failed. */
    private static final int UPSTREAM_LEFT = 80 - ChannelPolicy.DEFAULT.failUpstreamBlocks();

    private final SimChain chain = new SimChain();
    private final TestNode hub = new TestNode(CHANNELS);
    private final List<End> ends = new ArrayList<>();
    private long plannedWeight;
    private final Map<End, Queue<Command>> mail = new HashMap<>();
    private final Map<End, Queue<Effect.ReserveCoins>> asked = new HashMap<>();

    @Test
    void allAreTakenBackWithinHoursWhereBlocksHaveRoom() {
        assertThat(takenBackAfter(() -> 0)).hasSize(CHANNELS * EXPIRIES)
                .allSatisfy(blocks -> assertThat(blocks).isLessThanOrEqualTo(FeePolicy.SECURITY_DELAY));
        assertThat(chain.book.feesSat(hub)).as("what was planned for").isLessThanOrEqualTo(
                plannedWeight * hub.feeratePerKw / 1000);
    }

    /** Most blocks ask for more than what confirms within three hours: each claim keeps its coin for longer. */
    @Test
    void allAreTakenBackInHalfTheTimeWhereClaimsWaitForTheirBlocks() {
        hub.soonPerKw = 2_600;
        Schedule schedule = new Schedule(1, false);
        assertThat(takenBackAfter(() -> schedule.percent(80) ? 2_500 : 900)).hasSize(CHANNELS * EXPIRIES)
                .allSatisfy(blocks -> assertThat(blocks).isLessThanOrEqualTo(UPSTREAM_LEFT / 2));
    }

    /** @return for each HTLC that was taken back, how many blocks after its expiry */
    private List<Integer> takenBackAfter(IntSupplier fullBelowPerKw) {
        chain.earn(hub, 1, COIN_SAT);
        for (int i = 0; i < CHANNELS; i++) {
            offer(new Pair(new TestNode(i), hub, i), i * EXPIRIES);
        }
        while (chain.ledger.height() < EXPIRY + EXPIRIES + UPSTREAM_LEFT) {
            chain.ledger.fullBelowPerKw = fullBelowPerKw.getAsInt();
            block();
        }
        return chain.book.chain().stream().filter(mined -> mined.transaction().lockTime() >= EXPIRY
                        && mined.transaction().lockTime() < EXPIRY + EXPIRIES)
                .map(mined -> mined.height() - mined.transaction().lockTime()).toList();
    }

    private void offer(Pair pair, int payments) {
        pair.announced = false;
        pair.checksTransactions = false;
        pair.opened(CommitmentFormat.ANCHORS, CAPACITY_SAT, CAPACITY_SAT / 2 * 1000);
        chain.open((Live) pair.bob.state());
        pair.hold = true;
        for (int i = 0; i < EXPIRIES; i++) {
            pair.pay(pair.bob, payments + i + 1, HTLC_SAT * 1000, EXPIRY + i);
        }
        pair.exchange();
        pair.disconnect();
        plannedWeight += ClaimWeight.of(pair.bob.state());
        pair.bob.effects.clear();
        ends.add(pair.bob);
        asked.put(pair.bob, new ArrayDeque<>());
        mail.put(pair.bob, new ArrayDeque<>(List.of(new Command.PayDebts())));
    }

    private void block() {
        chain.book.mined(chain.ledger.height() + 1, chain.ledger.mine());
        for (End end : ends) {
            end.node.height = chain.ledger.height();
            chain.mined(end.ref, chain.ledger.height(), chain.book.chain().stream()
                    .filter(mined -> mined.height() == chain.ledger.height()).map(Ledgerbook.Mined::raw).toList());
            mail.get(end).addAll(chain.news(end.ref, false));
        }
        // A channel asks for the coins of one claim after the other, as all others do meanwhile.
        while (ends.stream().anyMatch(this::isBusy)) {
            ends.stream().filter(this::isBusy).forEach(this::step);
        }
    }

    private boolean isBusy(End end) {
        return !mail.get(end).isEmpty() || !asked.get(end).isEmpty();
    }

    private void step(End end) {
        if (mail.get(end).isEmpty()) {
            mail.get(end).addAll(chain.run(hub, end.ref, asked.get(end).remove()));
            return;
        }
        end.tell(mail.get(end).remove());
        for (Effect effect : end.effects) {
            if (effect instanceof Effect.ReserveCoins reserve) {
                asked.get(end).add(reserve);
            } else {
                mail.get(end).addAll(chain.run(hub, end.ref, effect));
            }
        }
        end.effects.clear();
    }
}
