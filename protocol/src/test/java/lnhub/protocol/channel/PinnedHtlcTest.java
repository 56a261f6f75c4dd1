package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Signer;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * HTLCs that the hub has offered have expired on its own commitment, and one coin pays for taking them back together. A
 * peer that knows all preimages shows one of them, in a transaction that no block takes and nobody wants to outbid, and
 * keeps the others until they have expired upstream: then it had them all.
 */
@Tag("proof")
class PinnedHtlcTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    private static final int HTLCS = 30;
    private static final long HTLC_SAT = 20_000;
    /** As much as the hub would pay for all of them. */
    private static final long PIN_SAT = HTLCS * HTLC_SAT / 2;

    private final SimLedger ledger = new SimLedger(HEIGHT);

    /** @param first whether it is the one that the coin is kept for */
    @ParameterizedTest
    @CsvSource({"40, true", "40, false", "1, true", "1, false"})
    void whoPinsOneHtlcDoesNotKeepTheOthers(int coins, boolean first) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(coins, 200_000, true),
                ChannelPolicy.DEFAULT);
        chained.payAndPart(HTLCS, HTLC_SAT * 1000, EXPIRY);
        chained.bob.mute = true;
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(EXPIRY - ledger.height());
        List<OutPoint> together = ((OnChain) chained.alice.end.state()).claims().stream()
                .map(PublishedClaim::outputs).filter(outputs -> outputs.size() == HTLCS).findFirst().orElseThrow();
        OutPoint pinned = first ? together.getFirst() : together.getLast();
        Bytes pin = pin(chained, pinned, PIN_SAT);
        assertThat(ledger.publish(List.of(pin))).isEmpty();
        ledger.pin(Set.of(ChainTransaction.parse(pin).txid()));
        chained.alice.tell(new Command.OutputSpentUnconfirmed(pinned, pin));
        chained.mine(5);
        assertThat(((OnChain) chained.alice.end.state()).facts().taken()).as("refused: %s", chained.book.refused())
                .containsKeys(together.stream().filter(output -> !output.equals(pinned)).toArray(OutPoint[]::new));
    }

    /** The peer outbids for one of them what takes them all: each of the others is worth no more for that. */
    @Test
    void noHtlcPaysForWhatTookAllOfThem() {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(10, 300_000, true),
                ChannelPolicy.DEFAULT);
        long htlcSat = 5 * HTLC_SAT;
        chained.payAndPart(HTLCS / 2, htlcSat * 1000, EXPIRY);
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(2);
        chained.bob.mute = true;
        chained.alice.end.node.feeratePerKw = 13_000;
        ledger.fullBelowPerKw = 15_000;
        chained.mine(EXPIRY - ledger.height());
        PublishedClaim together = ((OnChain) chained.alice.end.state()).claims().stream()
                .filter(claim -> claim.outputs().size() == HTLCS / 2).findFirst().orElseThrow();
        OutPoint outbid = together.outputs().getLast();
        Bytes rival = pin(chained, outbid, together.feeSat() + 5_000);
        assertThat(ledger.publish(List.of(rival))).isEmpty();
        ledger.pin(Set.of(ChainTransaction.parse(rival).txid()));
        chained.alice.tell(new Command.OutputSpentUnconfirmed(outbid, rival));
        assertThat(((OnChain) chained.alice.end.state()).claims()).as("together they paid %s", together.feeSat())
                .filteredOn(claim -> claim.outputs().size() == 1).isNotEmpty()
                .allSatisfy(claim -> assertThat(claim.feeSat()).isLessThanOrEqualTo(htlcSat / 2));
    }

    /** Nor is each of a cheater's HTLCs worth what he offers for all. */
    @Test
    void penaltiesDoNotBidAgainstACheatersPin() {
        ledger.fullBelowPerKw = 250 * PinningCases.BLOCK_SAT_PER_VBYTE;
        new PinningCases(ledger).aCheaterPinsManyHtlcsAtOnce();
    }

    @Test
    void theWalletIsNotSpentOnAnHtlcThatUpstreamHasPaid() {
        ledger.fullBelowPerKw = 250 * PinningCases.BLOCK_SAT_PER_VBYTE;
        new PinningCases(ledger).pinsTemptTheHubToSpendItsCoin();
    }

    private static Bytes pin(ChainedPair chained, OutPoint pinned, long feeSat) {
        Signer signer = chained.bob.end.node.signer(chained.bob.end.ref);
        long id = ChainClaims.of((OnChain) chained.bob.end.state(), signer).orElseThrow().htlcs().get(pinned).htlc()
                .id();
        chained.bob.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage((int) id + 1)),
                Optional.empty()));
        return chained.rival(chained.bob, List.of(pinned), 2 * feeSat, feeSat);
    }
}
