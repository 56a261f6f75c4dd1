package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An HTLC that the hub has offered has expired on its own commitment. The peer shows the preimage in a transaction that
 * no block takes, and that pays more than the wallet has. What is to take the HTLC back never enters a mempool; if it
 * kept its coins, and more of them with each block, nothing else could be claimed, here or upstream. The hub is Alice.
 */
@Tag("ci")
class PinnedHtlcKeepsNoCoinsTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 30;
    private static final int LATER = EXPIRY + 24;
    private static final int UPSTREAM_LEFT = 75;
    private static final long HTLC_SAT = 1_000_000;
    private static final long WALLET_SAT = 300_000;
    private static final long PIN_SAT = WALLET_SAT + 10_000;
    private static final int STORM_PER_KW = 25_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private int crumbs;
    private int later = LATER;

    @ParameterizedTest
    @CsvSource({"1, 1", "6, 1", "1, 3"})
    void anotherHtlcIsTakenBackBeforeItIsFailedUpstream(int coins, int pins) {
        assertThat(isTakenBack(coins, pins, ChainFault.NONE)).isTrue();
    }

    /**
     * Anybody can send the wallet crumbs. A claim that asks while the pinned one has the real coin gets those, and is
     * too dear with them: it must not stay behind the pinned one for that.
     */
    @Test
    void alsoWhereItHasOnceGotNothingButCrumbs() {
        crumbs = 100;
        later = EXPIRY;
        assertThat(isTakenBack(1, 1, ChainFault.NONE)).isTrue();
    }

    @Test
    void itIsLostWhereCoinsAreNotGivenBack() {
        assertThat(isTakenBack(1, 1, ChainFault.KEEPS_COINS)).isFalse();
    }

    /** @param pins so many HTLCs expire before it, one block after the other, and each is pinned by itself */
    private boolean isTakenBack(int coins, int pins, ChainFault fault) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
                new TestWallet(coins, WALLET_SAT / coins, true), ChannelPolicy.DEFAULT);
        chained.alice.fault = fault;
        Pair pair = chained.pair;
        pair.hold = true;
        for (int id = 0; id <= pins; id++) {
            pair.pay(pair.alice, id + 1, (HTLC_SAT - id) * 1000, id < pins ? EXPIRY + id : later);
        }
        pair.exchange();
        pair.disconnect();
        chained.bob.mute = true;
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(EXPIRY - 1 - ledger.height());
        Set<Bytes32> pinned = new HashSet<>();
        for (int id = 0; id < pins; id++) {
            chained.bob.tell(
                    new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
            Bytes pin = chained.rival(chained.bob, List.of(output(chained, id)), 2 * PIN_SAT, PIN_SAT);
            assertThat(ledger.publish(List.of(pin))).isEmpty();
            pinned.add(ChainTransaction.parse(pin).txid());
            chained.alice.tell(new Command.OutputSpentUnconfirmed(output(chained, id), pin));
        }
        ledger.pin(pinned);
        if (crumbs > 0) {
            chained.alice.earn(crumbs, 330);
            pair.alice.node.feeratePerKw = STORM_PER_KW;
            ledger.fullBelowPerKw = STORM_PER_KW * 19L / 20;
        }
        chained.mine(later + UPSTREAM_LEFT - ledger.height());
        return ((OnChain) chained.alice.end.state()).facts().isTaken(output(chained, pins));
    }

    private static OutPoint output(ChainedPair chained, long id) {
        End hub = chained.alice.end;
        return ChainClaims.of((OnChain) hub.state(), hub.node.signer(hub.ref)).orElseThrow().htlcs().values().stream()
                .filter(output -> output.htlc().id() == id).findFirst().orElseThrow().outPoint();
    }
}
