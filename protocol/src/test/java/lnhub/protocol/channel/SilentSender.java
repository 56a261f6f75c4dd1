package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;

/** Alice has paid the hub, Bob, and fallen silent before he had the preimages. Once her HTLCs expire they race. */
final class SilentSender {
    static final int EXPIRY = TestNode.HEIGHT + 40;
    static final int PER_KW = 1_250;
    private static final long CRUMB_SAT = 400;

    final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    final ChainedPair chained;
    final ChainEnd hub;

    /** @param crumbs how many more HTLCs she has sent, which expire much later and are never settled */
    SilentSender(int coins, long coinSat, List<Long> htlcsSat, int crumbs) {
        chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(coins, coinSat, true),
                Records.with(ChannelPolicy.DEFAULT, "claimReserveSat", 50_000L), 3_000_000);
        hub = chained.bob;
        hub.end.node.feeratePerKw = PER_KW;
        hub.end.node.walletSat = coins * coinSat;
        hub.end.node.claimSat = coins * coinSat;
        chained.alice.end.tell(new Command.ChangeFeerate(PER_KW));
        chained.pair.exchange();
        chained.pair.hold = true;
        int paid = htlcsSat.size();
        for (int id = 0; id < paid + crumbs; id++) {
            chained.pair.pay(chained.alice.end, id + 1, (id < paid ? htlcsSat.get(id) : CRUMB_SAT) * 1000,
                    id < paid ? EXPIRY : EXPIRY + 500);
        }
        chained.pair.exchange();
        assertThat(hub.end.commitments().received().htlcs()).as("taken on").hasSize(paid + crumbs)
                .allMatch(htlc -> htlc.isUndecided());
        chained.pair.disconnect();
        chained.alice.mute = true;
        IntStream.range(0, paid).forEach(id -> hub.tell(
                new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty())));
    }

    /** As the node does: this is its only channel. */
    void weigh() {
        hub.end.node.promisedWeight = ClaimWeight.of(hub.end.state());
    }

    void hubIsAwayUntil(int height) {
        hub.asleepUntil = Integer.MAX_VALUE;
        chained.mine(height - ledger.height());
    }

    void hubClosesAndIsAwayUntilExpiry() {
        weigh();
        hub.tell(new Command.ForceClose("the peer is silent"));
        hubIsAwayUntil(EXPIRY);
        assertThat(chained.spender()).isPresent();
    }

    List<Claim> herClaims(Predicate<Claim> which) {
        return ChainClaims.of((OnChain) chained.alice.end.state(), chained.alice.end.node.signer(chained.alice.end.ref))
                .orElseThrow().open().stream().filter(which).toList();
    }

    /** In one transaction, which the hub's own mempool must take. */
    void sheClaims(List<OutPoint> htlcs, long coinSat, long feeSat) {
        Bytes rival = chained.rival(chained.alice, htlcs, coinSat, feeSat);
        assertThat(ledger.publish(List.of(rival))).as("why hers is refused").isEmpty();
        htlcs.forEach(htlc -> hub.tell(new Command.OutputSpentUnconfirmed(htlc, rival)));
    }

    /** @return the fees that he offers for these HTLCs after so many looks; then comes a block */
    List<Long> heAnswers(List<OutPoint> htlcs, int looks) {
        IntStream.range(0, looks).forEach(look -> hub.tell(new Command.PayDebts()));
        List<Long> offeredSat = ((OnChain) hub.end.state()).claims().stream()
                .filter(claim -> htlcs.stream().anyMatch(claim::spends)).map(PublishedClaim::feeSat).toList();
        chained.mine(1);
        return offeredSat;
    }

    boolean heHas(OutPoint htlc) {
        ChainFacts facts = ((OnChain) hub.end.state()).facts();
        return facts.isTaken(htlc) && facts.taken().get(htlc).preimage();
    }
}
