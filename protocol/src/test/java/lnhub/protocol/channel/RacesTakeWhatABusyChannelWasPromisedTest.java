package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import lnhub.protocol.channel.commitment.Signer;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.ClaimTransaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub has the least reserve for its channels. In all but one it has the preimage of one large HTLC of a silent
 * peer; into the last it has paid on as many as it takes. It is away for some hours. Fees never move.
 */
@Tag("proof")
class RacesTakeWhatABusyChannelWasPromisedTest {
    private static final long RESERVE_SAT = 50_000;
    private static final long HTLC_SAT = 2_000_000;
    private static final long FORWARD_SAT = 100_000;
    private static final int OFFERED = 70;

    private final HubWithOneWallet node = new HubWithOneWallet();
    private final List<Pair> pairs = new ArrayList<>();
    private final int expiry = node.hub.height + 40;
    private final int forwardExpiry = expiry + 2;
    private boolean peersClaim;

    @ParameterizedTest
    @CsvSource({"6, 3750, 60", "18, 5250, 240", "24, 6150, 240"})
    void backBeforeTheyExpireTheWalletPaysForAll(int channels, int perKw, int slots) {
        assertAllIsTaken(channels, perKw, slots, expiry - 10);
    }

    @ParameterizedTest
    @CsvSource({"6, 3750, 60", "18, 5250, 240", "24, 6150, 240"})
    void backAfterThatItStillDoes(int channels, int perKw, int slots) {
        assertAllIsTaken(channels, perKw, slots, expiry);
    }

    /** Each peer does what an honest one does: it takes its expired HTLC back, at the estimate. */
    @ParameterizedTest
    @CsvSource({"6, 3750, 60", "18, 5250, 240", "24, 6150, 240"})
    void andWhereTheMempoolShowsTheirOwnClaims(int channels, int perKw, int slots) {
        peersClaim = true;
        assertAllIsTaken(channels, perKw, slots, expiry);
    }

    private void assertAllIsTaken(int channels, int perKw, int slots, int backAt) {
        node.hub.policy = Records.with(Records.with(ChannelPolicy.DEFAULT, "claimReserveSat", RESERVE_SAT),
                "maxAcceptedHtlcs", slots);
        node.earn(channels, RESERVE_SAT);
        node.blocksAsk(perKw);
        node.readsBlocks = true;
        for (int channel = 0; channel < channels; channel++) {
            pairs.add(node.open(channel == channels - 1 ? 8_000_000 : 3_000_000));
        }
        pairs.subList(0, channels - 1).forEach(this::receive);
        int forwards = forward(pairs.getLast());
        node.comesBackToSilentPeers(backAt, this::count);
        while (node.hub.height < forwardExpiry + forwards + Context.USUAL_CLTV_EXPIRY_DELTA) {
            count();
            node.mineUntil(node.hub.height + 1);
            pairs.subList(0, peersClaim ? channels - 1 : 0).forEach(this::showRival);
        }

        assertThat(pairs.stream().mapToLong(this::openSat).sum()).as("not taken when the last of %d forwards has"
                + " expired upstream, with %d sat left", forwards, node.hub.walletSat).isZero();
    }

    /** Once, in the block of the commitment. Kinder than a mempool: no block takes it. */
    private void showRival(Pair pair) {
        if (!(pair.bob.state() instanceof OnChain state)) {
            return;
        }
        state.facts().spend().filter(spend -> spend.height() == node.hub.height).ifPresent(spend -> {
            pair.alice.tell(new Command.OutputSpent(state.funded().params().funding(), spend.transaction(),
                    spend.height(), spend.blockHash()));
            Signer signer = pair.alice.node.signer(pair.alice.ref);
            Claim htlc = ChainClaims.of((OnChain) pair.alice.state(), signer).orElseThrow().open().stream()
                    .filter(claim -> claim.kind() == Claim.Kind.HTLC_EXPIRED).findFirst().orElseThrow();
            ClaimTransaction built = (ClaimTransaction) ClaimTransaction.build(new ClaimRequest(List.of(htlc),
                    List.of(), pair.alice.node.coinScript(), node.hub.feeratePerKw, Long.MAX_VALUE, 0,
                    ClaimRequest.Unconfirmed.NONE));
            node.tell(pair, new Command.OutputSpentUnconfirmed(htlc.outPoint(), built.signed(signer::signClaim)));
        });
    }

    private void receive(Pair pair) {
        count();
        pair.pay(pair.alice, pairs.indexOf(pair) + 1, HTLC_SAT * 1000, expiry);
        pair.exchange();
        assertThat(pair.bob.commitments().received().htlcs()).singleElement().matches(htlc -> htlc.isUndecided());
    }

    private int forward(Pair pair) {
        for (int id = 0; id < OFFERED; id++) {
            count();
            pair.forward(pair.bob, pairs.size() + id, FORWARD_SAT * 1000, forwardExpiry + id);
        }
        pair.exchange();
        return pair.bob.commitments().offered().htlcs().size();
    }

    private void count() {
        node.sharesWallet(ClaimWeight.of(pairs.getLast().bob.state()));
    }

    /** All its HTLCs, where no block has its commitment. */
    private long openSat(Pair pair) {
        if (!(pair.bob.state() instanceof OnChain state)) {
            return 0;
        }
        return ChainClaims.of(state, node.hub.signer(pair.bob.ref)).map(claims -> claims.open().stream()
                        .filter(claim -> claim.kind() != Claim.Kind.DELAYED).mapToLong(Claim::amountSat).sum())
                .orElse(state.funded().commitments().offered().size() * FORWARD_SAT
                        + state.funded().commitments().received().size() * HTLC_SAT);
    }
}
