package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A wallet counts its six idle blocks from its own start: the blocks of a stop free no coin. */
class ReleaseAfterALongStopTest {
    private static final int EXPIRY = TestNode.HEIGHT + 30;

    private final HubWithOneWallet node = new HubWithOneWallet();

    @ParameterizedTest
    @ValueSource(ints = {0, 6})
    void theCoinOfABeatenClaimIsGivenBack(int blocksAway) {
        Pair pair = node.open(5_000_000);
        pair.pay(pair.alice, 1, 2_000_000_000L, EXPIRY);
        pair.exchange();
        node.earn(1, 3_000_000);
        node.blocksAsk(12_000);
        node.comesBackToSilentPeers(EXPIRY - 7, () -> { });
        node.mineUntil(node.hub.height + 1);
        PublishedClaim claim = HubWithOneWallet.state(pair).claims().stream()
                .filter(made -> !made.coins().isEmpty()).findFirst().orElseThrow();
        OutPoint htlc = claim.outputs().getFirst();
        Effect release = new Effect.ReleaseCoins(ClaimBatch.purpose(htlc));
        node.hub.height++;
        pair.bob.tell(new Command.OutputSpent(htlc, rivalOf(claim), node.hub.height, Bytes32.ZEROES));
        assertThat(pair.bob.effects).as("lost with the process").contains(release);

        pair.bob.crash();
        pair.bob.effects.clear();
        node.hub.height += blocksAway;
        pair.bob.tell(new Command.PayDebts());
        pair.bob.tell(new Command.CaughtUp(node.hub.height));
        pair.bob.tell(new Command.PayDebts());

        assertThat(pair.bob.effects).as("what the successor does").contains(release);
    }

    /** Stands for the peer's: it takes the same output under another id. */
    private static Bytes rivalOf(PublishedClaim claim) {
        byte[] raw = claim.transaction().toArray();
        raw[raw.length - Integer.BYTES]++;
        return Bytes.wrap(raw);
    }
}
