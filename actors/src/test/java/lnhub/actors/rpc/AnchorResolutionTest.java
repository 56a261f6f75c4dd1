package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.HexFormat;
import java.util.Optional;
import lnhub.actors.directory.AnchorResolution;
import lnhub.actors.directory.ClosingTransactions;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.persistence.tables.WalletTransactions;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.enforcement.ChainClaims;
import lnhub.protocol.channel.enforcement.Resolution;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.claims.AnchorClaim;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The anchor among the resolutions of a closed channel. */
class AnchorResolutionTest extends HubFixture {
    private static final int HEIGHT = FakeChain.HEIGHT;

    /** @param spentAfter blocks after the commitment; empty: the wallet has only another channel's child */
    @ParameterizedTest
    @CsvSource({"true, 3, 0, CLAIMED", "true, 3, 5, CLAIMED", "true, 3, , UNCLAIMED", "false, 3, 0, ", "true, 2, 0, "})
    void itIsClaimedByAChildInTheWallet(boolean listed, int clusterVersion, Integer spentAfter,
            Resolution.Outcome outcome) throws Exception {
        Live open = (Live) TestStates.normal(1);
        ChainTransaction commitment = ChainTransaction.parse(
                Signed.localCommitment(open.funded().commitments(), TestStates.signer(TestStates.ref(1))));
        Closed closed = (Closed) open.apply(TestStates.spent(commitment, HEIGHT,
                new FundingSpend.Ours(0, FundingSpend.Age.CURRENT))).apply(new Event.ChannelClosed(HEIGHT));
        OutPoint anchor = AnchorClaim.of(ChainClaims.channel(open.funded().commitments()), commitment).orElseThrow()
                .outPoint();
        WalletTransactions wallet = hub.tables.transactions();
        if (listed) {
            wallet.begin();
        }
        wallet.put(child(TestStates.funding(2), HEIGHT));
        Optional<WalletTransactions.Row> child = Optional.ofNullable(spentAfter).map(n -> child(anchor, HEIGHT + n));
        if (child.isPresent()) {
            wallet.put(child.get());
        }

        assertThat(AnchorResolution.of(closed, new ClosingTransactions.Spender(commitment, HEIGHT), wallet,
                new ClusterVersion(clusterVersion))).isEqualTo(Optional.ofNullable(outcome).map(_ -> new Resolution(
                        Resolution.Type.ANCHOR, outcome, anchor, 330, child.map(WalletTransactions.Row::txid))));
    }

    private static WalletTransactions.Row child(OutPoint spent, int height) {
        ChainTransaction child = ChainTransaction.parse(Bytes.fromHex("02000000" + "01" + spent.txid().toHex()
                + HexFormat.of().toHexDigits(Integer.reverseBytes(spent.index())) + "00" + "fdffffff" + "01"
                + "9001000000000000" + "16" + TestStates.CLOSE_SCRIPT.toHex() + "00000000"));
        return new WalletTransactions.Row(child.txid(), height, TestStates.bytes32(3), 0, 400, 0, true, new BitSet(),
                new BitSet(), child.raw());
    }
}
