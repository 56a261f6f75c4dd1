package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Alice, takes many expired HTLCs back from her own commitment, and fees rise. The peer shows the preimages of
 * most in the mempool, drops his claim, and publishes the hub's again before the wallet has answered. The others wait
 * in it until they are failed upstream, unless it is raised as it would have been without him.
 */
@Tag("proof")
class OldClaimOfFulfilledHtlcsTest {
    private static final int EXPIRY = TestNode.HEIGHT + 30;
    private static final int HTLCS = 30;
    private static final int CALM_PER_KW = 2_500;
    /** Blocks after its expiry at which an HTLC is failed upstream. */
    private static final int UPSTREAM_LEFT = 75;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(10, 1_000_000, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.alice;
    private final ChainEnd peer = chained.bob;

    @ParameterizedTest
    @CsvSource({"2, 12000, false", "2, 12000, true", "12, 28000, false", "12, 28000, true"})
    void thoseThatAreStillOwedAreTakenBack(int kept, int laterPerKw, boolean putBack) {
        PublishedClaim all = expire();
        assertTakenBack(all, kept, laterPerKw, putBack);
    }

    /** The hub has raised it since. It is no late news then: it says that the rival is gone. */
    @ParameterizedTest
    @CsvSource({"2, 12000, false", "2, 12000, true", "12, 28000, false", "12, 28000, true"})
    void alsoWhereHePutsBackAnEarlierOne(int kept, int laterPerKw, boolean putBack) {
        PublishedClaim earlier = expire();
        hub.end.node.feeratePerKw = CALM_PER_KW * 5 / 4;
        ledger.fullBelowPerKw = hub.end.node.feeratePerKw * 2L;
        chained.mine(1);
        assertThat(ledger.isKnown(earlier.txid())).as("the earlier one waits").isFalse();
        assertTakenBack(earlier, kept, laterPerKw, putBack);
    }

    private void assertTakenBack(PublishedClaim all, int kept, int laterPerKw, boolean putBack) {
        List<OutPoint> shown = all.outputs().subList(0, HTLCS - kept);
        for (OutPoint output : shown) {
            long id = claims().htlcs().get(output).htlc().id();
            peer.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage((int) id + 1)),
                    Optional.empty()));
        }
        Bytes rival = chained.rival(peer, shown, 4 * all.feeSat(), 2 * all.feeSat());
        hub.walletIsBusy = true;
        show(rival, shown);
        ledger.forget(ChainTransaction.parse(rival).txid());
        if (putBack) {
            show(TestChain.signCoins(all.transaction(), hub.end.node.key, chained.book::paidSat), all.outputs());
        }
        hub.walletCatchesUp();

        hub.end.node.feeratePerKw = laterPerKw;
        ledger.fullBelowPerKw = laterPerKw;
        chained.mine(UPSTREAM_LEFT);

        assertThat(claims().open().stream().filter(claim -> claim.kind() == Claim.Kind.HTLC_TIMEOUT
                && !shown.contains(claim.outPoint())).mapToLong(Claim::amountSat).sum())
                .as("what the peer can take once it is failed upstream").isZero();
    }

    private PublishedClaim expire() {
        chained.payAndPart(HTLCS, 50_000_000, EXPIRY);
        peer.mute = true;
        hub.tell(new Command.ForceClose("test"));
        chained.mine(1);
        hub.end.node.feeratePerKw = CALM_PER_KW;
        chained.mine(EXPIRY - ledger.height());
        return ((OnChain) hub.end.state()).claims().stream().filter(claim -> claim.outputs().size() == HTLCS)
                .findFirst().orElseThrow();
    }

    private void show(Bytes transaction, List<OutPoint> outputs) {
        assertThat(ledger.publish(List.of(transaction))).isEmpty();
        outputs.forEach(output -> hub.tell(new Command.OutputSpentUnconfirmed(output, transaction)));
    }

    private ChainClaims claims() {
        return ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow();
    }
}
