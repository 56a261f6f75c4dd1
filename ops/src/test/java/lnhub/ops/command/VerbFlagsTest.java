package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.actors.api.NodeApi;
import lnhub.ops.FakeNode;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What flags and values of lncli's ask for, and which ones are refused. */
@Tag("ci")
class VerbFlagsTest extends VerbsFixture {
    @Test
    void anAddressIsOfTheTypeThatWasAskedFor() throws Exception {
        assertThat(json("newaddress", "p2tr").path("address").asText()).isEqualTo("bcrt1pfake");
        assertThat(err.toString()).isEmpty();
        assertThat(json("newaddress").path("address").asText()).startsWith("bcrt1q");
        assertThat(run("newaddress", "np2wkh")).isEqualTo(2);
        assertThat(err.toString()).contains("must be p2wkh or p2tr, got np2wkh");
    }

    @Test
    void theFeeOfARouteIsLimitedByAShare() throws Exception {
        json("queryroutes", FakeNode.PEER.toHex(), "1000", "--fee_limit_percent", "3");
        assertThat(node.last(NodeApi.QueryRoutes.class).feeLimitMsat()).isEqualTo(30_000);
        assertThat(run("queryroutes", FakeNode.PEER.toHex(), "1000", "--fee_limit_percent", "101")).isEqualTo(1);
        assertThat(err.toString()).contains("percent must be 0 to 100");
        assertThat(run("queryroutes", FakeNode.PEER.toHex(), "1000", "--fee_limit_percent", "3", "--fee_limit", "3"))
                .isEqualTo(2);
    }

    /** Only with anchors can a forced close be paid for when fees have risen. */
    @Test
    void channelsAreOpenedWithAnchorsOnly() throws Exception {
        json("openchannel", FakeNode.PEER.toHex(), "100000", "--channel_type", "zero-fee");
        assertThat(node.last(NodeApi.OpenChannel.class).format()).contains(CommitmentFormat.ZERO_FEE);
        json("openchannel", FakeNode.PEER.toHex(), "100000", "--channel_type", "anchors", "--min_htlc_msat", "1");
        assertThat(node.last(NodeApi.OpenChannel.class).format()).contains(CommitmentFormat.ANCHORS);
        assertThat(run("openchannel", FakeNode.PEER.toHex(), "100000", "--channel_type", "tweakless")).isEqualTo(1);
        assertThat(err.toString()).contains("must be ZERO_FEE_COMMITMENTS, ANCHORS or left out, got STATIC_REMOTE_KEY");
        assertThat(run("openchannel", FakeNode.PEER.toHex(), "100000", "--channel_type", "taproot")).isEqualTo(1);
        assertThat(err.toString()).contains("got TAPROOT: the node opens no others");
        assertThat(run("openchannel", FakeNode.PEER.toHex(), "100000", "--channel_type", "legacy")).isEqualTo(2);
        assertThat(run("openchannel", FakeNode.PEER.toHex(), "100000", "--min_htlc_msat", "1000")).isEqualTo(1);
        assertThat(err.toString()).contains("min_htlc_msat must be 0 or 1, got 1000", "htlc-minimum-msat");
        assertThat(node.asked).filteredOn(NodeApi.OpenChannel.class::isInstance).hasSize(2);
    }

    @Test
    void closingTransactionsThatWaitAreShownWhole() throws Exception {
        assertThat(json("pendingchannels").at("/waiting_close_channels/0/closing_tx_hex").asText("-")).isEmpty();
        assertThat(json("pendingchannels", "--include_raw_tx").at("/waiting_close_channels/0/closing_tx_hex").asText())
                .isEqualTo("0200");
    }

    /** Scripts set what they want to be sure of. */
    @Test
    void howChancesAreJudgedStaysAsItIs() throws Exception {
        json("setmccfg", "--estimator", "apriori", "--apriorihalflife", "1h", "--apriorihopprob", "0.6", "--pmtnr",
                "5000");
        assertThat(run("setmccfg", "--apriorihalflife", "2h")).isEqualTo(1);
        assertThat(err.toString()).contains("half_life_seconds must be 3600, got 7200");
        assertThat(run("setmccfg", "--estimator", "bimodal")).isEqualTo(1);
        assertThat(err.toString()).contains("model must be APRIORI");
        assertThat(run("setmccfg", "--estimator", "none")).isEqualTo(2);
        assertThat(run("setmccfg", "--failrelax", "soon")).isEqualTo(2);
        assertThat(run("setmccfg")).isEqualTo(2);
    }
}
