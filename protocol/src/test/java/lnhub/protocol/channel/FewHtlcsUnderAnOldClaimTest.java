package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.ByteVector;
import fr.acinq.bitcoin.Satoshi;
import fr.acinq.bitcoin.ScriptWitness;
import fr.acinq.bitcoin.SigHash;
import fr.acinq.bitcoin.SigVersion;
import fr.acinq.bitcoin.Transaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.DerSignature;
import lnhub.protocol.transactions.Interpreter;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, takes many HTLCs together with their preimages, and no block has that when most of them expire. The
 * peer is seen to take those one by one, so the hub's claims part. Then he publishes the old one again: all its HTLCs
 * together could outbid it, but none of the parts.
 */
@Tag("proof")
class FewHtlcsUnderAnOldClaimTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int LATER = 24;
    private static final int HTLCS = 30;
    private static final long HTLC_SAT = 300_000;
    private static final int CALM_PER_KW = 2_500;
    private static final int SPIKE_PER_KW = 50_000;
    private static final long PIN_SAT = 1_000_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, TestWallet.AMPLE,
            ChannelPolicy.DEFAULT, 0);
    private final ChainEnd hub = chained.bob;
    private final List<PublishedClaim> published = new ArrayList<>();
    /** What the peer does to the old claim before he publishes it. */
    private UnaryOperator<Bytes> change = UnaryOperator.identity();

    @ParameterizedTest
    @CsvSource({"true, 16, false", "true, 16, true", "false, 28, false", "false, 28, true"})
    void thoseThatHaveTimeAreSaved(boolean hubCloses, int earlyHtlcs, boolean putBack) {
        close(hubCloses ? hub : chained.alice, earlyHtlcs);
        assertSaved(putBack);
    }

    /** A wallet gives another address whenever the channel is read from the database. */
    @Test
    void theyAreSavedWhereTheOldClaimPaysToAnotherAddress() {
        close(chained.alice, 28);
        hub.end.node.walletScript = Optional.of(hub.end.node.coinScript());
        hub.restart();
        assertSaved(true);
    }

    /** He can make another signature of his own, and the txid stays. */
    @Test
    void theyAreSavedWhereThePeerHasSignedTheOldClaimAnew() {
        close(hub, 16);
        change = this::signedAnew;
        assertSaved(true);
    }

    /** It is still the hub's claim when it is seen again, and would part only when the wallet answers. */
    @Test
    void theyAreSavedWhereTheClaimIsBackBeforeTheWalletHasAnswered() {
        close(hub, 16, EXPIRY - 1);
        chained.mine(() -> hub.walletIsBusy = true);
        assertSaved(true);
    }

    /**
     * What went on without one HTLC had another coin. The claim before it is taken up, and ends when a block has the
     * peer's transaction for that HTLC; what went on without it is still valid.
     */
    @Test
    void theyAreSavedWhereAClaimThatWasTakenUpHasEnded() {
        LongStream.rangeClosed(1, 40).forEach(step -> hub.earn(1, step * 50_000));
        close(hub, 28, EXPIRY - 20);
        hub.asleepUntil = EXPIRY - 2;
        hub.walletIsBusy = true;
        chained.mine(20);
        PublishedClaim all = claims().getFirst();
        OutPoint first = all.outputs().getFirst();
        Bytes32 pin = take(first);
        hub.walletCatchesUp();
        hub.walletIsBusy = true;
        ledger.forget(pin);
        ledger.forget(take(expired().stream().filter(output -> !output.equals(first)).findFirst().orElseThrow(),
                2 * PIN_SAT));
        putBack(all);
        take(first);
        chained.mine(1);
        hub.walletCatchesUp();
        hub.restart();
        published.removeIf(claim -> claim.spends(first));
        assertSaved(true);
    }

    private Bytes signedAnew(Bytes raw) {
        OutPoint first = ChainTransaction.parse(raw).inputs().getFirst().outPoint();
        Claim claim = open().stream().filter(open -> open.outPoint().equals(first)).findFirst().orElseThrow();
        Transaction parsed = Interpreter.parse(raw);
        Bytes32 hash = Bytes32.wrap(parsed.hashForSigning(0, claim.scriptCode().toArray(), SigHash.SIGHASH_ALL,
                new Satoshi(claim.amountSat()), SigVersion.SIGVERSION_WITNESS_V0));
        End peer = chained.alice.end;
        List<ByteVector> items = new ArrayList<>(parsed.txIn.getFirst().witness.stack);
        items.set(1, new ByteVector(DerSignature.encode(peer.node.signer(peer.ref).signClaim(hash, claim.key()),
                SigHash.SIGHASH_ALL)));
        return Bytes.wrap(Transaction.write(parsed.updateWitness(0, new ScriptWitness(items))));
    }

    private void assertSaved(boolean putBack) {
        List<OutPoint> early = expired();
        PublishedClaim old = published.stream()
                .filter(claim -> !early.containsAll(claim.outputs()) && early.stream().anyMatch(claim::spends))
                .max(Comparator.comparingLong(PublishedClaim::feeSat)).orElseThrow();
        List<Bytes32> pins = early.stream().map(this::take).toList();
        ledger.pin(Set.copyOf(pins));
        if (putBack) {
            pins.forEach(ledger::forget);
            putBack(old);
        }
        hub.walletCatchesUp();

        ledger.fullBelowPerKw = old.feeratePerKw() * 3 / 2;
        hub.end.node.soonPerKw = (int) ledger.fullBelowPerKw;
        chained.mine(LATER);

        assertThat(expired().stream().filter(output -> !early.contains(output)).count() * HTLC_SAT)
                .as("what else the peer can take back").isZero();
    }

    private void close(ChainEnd closer, int earlyHtlcs) {
        close(closer, earlyHtlcs, EXPIRY);
    }

    private void close(ChainEnd closer, int earlyHtlcs, int awakeAt) {
        hub.earn(100);
        hub.listener = effect -> published.addAll(claims());
        chained.pair.hold = true;
        for (int id = 0; id < HTLCS; id++) {
            chained.pair.pay(chained.alice.end, id + 1, HTLC_SAT * 1000, EXPIRY + (id < earlyHtlcs ? 0 : LATER));
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        for (int id = 0; id < HTLCS; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        chained.mine(EXPIRY - 30 - ledger.height());
        closer.tell(new Command.ForceClose("test"));
        chained.alice.mute = true;
        hub.end.node.feeratePerKw = CALM_PER_KW;
        chained.mine(1);
        ledger.fullBelowPerKw = SPIKE_PER_KW;
        hub.end.node.soonPerKw = SPIKE_PER_KW / 3;
        hub.asleepUntil = awakeAt - 1;
        chained.mine(awakeAt - ledger.height());
    }

    private Bytes32 take(OutPoint output) {
        return take(output, PIN_SAT);
    }

    private Bytes32 take(OutPoint output, long feeSat) {
        Bytes rival = chained.rival(chained.alice, List.of(output), 2 * feeSat, feeSat);
        ledger.publish(List.of(rival));
        hub.tell(new Command.OutputSpentUnconfirmed(output, rival));
        return ChainTransaction.parse(rival).txid();
    }

    /** It outbids the cheap claim of those that have time. */
    private void putBack(PublishedClaim old) {
        Bytes signed = change.apply(old.coins().isEmpty() ? old.transaction()
                : TestChain.signCoins(old.transaction(), hub.end.node.key, chained.book::paidSat));
        assertThat(ledger.publish(List.of(signed))).isEmpty();
        old.outputs().forEach(output -> hub.tell(new Command.OutputSpentUnconfirmed(output, signed)));
    }

    private List<PublishedClaim> claims() {
        return hub.end.state() instanceof OnChain state ? state.claims() : List.of();
    }

    private List<OutPoint> expired() {
        return open().stream().filter(claim -> claim.isContested(ledger.height() + 1)).map(Claim::outPoint).toList();
    }

    private List<Claim> open() {
        return hub.end.state() instanceof OnChain state
                ? ChainClaims.of(state, hub.end.node.signer(hub.end.ref)).orElseThrow().open() : List.of();
    }
}
