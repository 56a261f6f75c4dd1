package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.util.Optional;
import lnhub.actors.api.FundingApi;
import lnhub.actors.api.LedgerApi;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodeApi.PaymentStatus;
import lnhub.actors.api.OpeningApi;
import lnhub.actors.api.PeerMessage;
import lnhub.actors.api.RoutingApi;
import lnhub.actors.api.TransactionApi;
import lnhub.ops.FakeBackups;
import lnhub.ops.FakeNode;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** What each verb asks of the node, and shows. */
@Tag("ci")
class VerbsTest extends VerbsFixture {
    @Test
    void aRouteThatWasPrintedCanBeSentOver() throws Exception {
        assertThat(run("buildroute", "--amt", "1000", "--hops", FakeNode.PEER.toHex(), "--payment_addr",
                FakeNode.SECRET.toHex())).as(err.toString()).isZero();
        String route = out.toString();
        assertThat(json("sendtoroute", "--payment_hash", FakeNode.HASH.toHex(), route).path("status").asText())
                .isEqualTo("SUCCEEDED");
        assertThat(node.last(RoutingApi.GivenRoute.class).paymentSecret()).contains(FakeNode.SECRET);
        assertThat(run("queryroutes", FakeNode.PEER.toHex(), "5", "--ignore_pair",
                FakeNode.ID + ":" + FakeNode.PEER)).isZero();
        assertThat(run("sendtoroute", "--payment_hash", FakeNode.HASH.toHex(), out.toString())).isZero();
        assertThat(run("estimateroutefee", "--dest", FakeNode.PEER.toHex(), "--amt", "5")).isZero();
        assertThat(run("updatechanstatus", "--chan_point", FakeNode.FUNDING_TEXT + ":1", "--action", "disable"))
                .isZero();
        assertThat(run("updatechanstatus", "--chan_point", FakeNode.FUNDING_TEXT + ":1", "--action", "x"))
                .isEqualTo(2);
    }

    @Test
    void speaksWithPeersInWordsOfApplications() throws Exception {
        assertThat(json("sendcustom", "--peer", FakeNode.PEER.toHex(), "--type", "42069", "--data", "beef")
                .path("status").asText()).isEqualTo("message sent successfully");
        assertThat(node.last(PeerMessage.class).data().toHex()).isEqualTo("beef");
        assertThat(json("subscribecustom").path("type").asInt()).isEqualTo(40_001);
        assertThat(json("listaliases").path("alias_maps")).hasSize(1);
        assertThat(json("estimatefee", "{\"bcrt1q\": 700}").path("fee_sat").asText()).isEqualTo("141");
        assertThat(run("estimatefee", "700")).isEqualTo(2);
        assertThat(json("abandonchannel", FakeNode.FUNDING_TEXT, "1", "--i_know_what_i_am_doing").path("status")
                .asText()).isEqualTo("channel " + FakeNode.FUNDING_TEXT + ":1 abandoned");
    }

    @Test
    void takesWhatOperatorsWantBeyondTheUsual() throws Exception {
        json("openchannel", FakeNode.PEER.toHex(), "100000", "--base_fee_msat", "7", "--memo", "for tea");
        assertThat(node.last(OpeningApi.Wishes.class).feeBaseMsat()).hasValue(7);
        json("openchannel", FakeNode.PEER.toHex(), "--fundmax");
        assertThat(node.last(OpeningApi.Wishes.class).all()).isTrue();
        assertThat(run("openchannel", FakeNode.PEER.toHex(), "5", "--fundmax")).isEqualTo(2);
        String coin = FakeNode.FUNDING_TEXT + ":1";
        json("openchannel", FakeNode.PEER.toHex(), "100000", "--utxo", coin);
        assertThat(node.last(OpeningApi.Wishes.class).coins().coins()).containsExactly(FakeNode.FUNDING);
        json("sendcoins", "bcrt1qx", "5", "--utxo", coin, "--utxo", FakeNode.FUNDING_TEXT + ":2");
        assertThat(node.last(NodeApi.SendCoins.class).coins().coins()).hasSize(2).startsWith(FakeNode.FUNDING);
        assertThat(run("sendcoins", "bcrt1qx", "5", "--utxo", "5")).isEqualTo(2);
        assertThat(json("peers", "updatenodeannouncement", "--alias", "new", "--address_add", "name.example")
                .path("ops")).hasSize(2);
    }

    @Test
    void showsTheProcessesOfTheNode() throws Exception {
        assertThat(run("status")).as(err.toString()).isZero();
        assertThat(out.toString()).isEqualTo("""
                process         state        shards  moving  channels  peers  processors  heap MB   journal  build
                10.0.0.1:25520* UP               40       8      1200    300        1.25  300/1024  3 ms     0.3.0 (b)
                10.0.0.2:25520  UNREACHABLE       ?       ?         ?  it does not answer                    0.2.0 (a)
                * answers
                cluster version 1; 1 of 2 processes have 2, which is not committed
                """);
        JsonNode members = json("status", "--json").path("members");
        assertThat(members.get(0).path("load").path("journal_lag_ms").asText()).isEqualTo("3");
        assertThat(members.get(1).path("state").asText()).isEqualTo("UNREACHABLE");
        assertThat(members.get(1).path("cluster_version").asInt()).isEqualTo(1);
    }

    @Test
    void aCommitThatIsRefusedSaysWhy() throws Exception {
        assertThat(run("commit-version")).isEqualTo(1);
        assertThat(err.toString()).contains("the node refused: an older release runs");
    }

    @Test
    void everyVerbHasHelpAndADescription() {
        for (Object verb : Verbs.all()) {
            CommandLine command = new CommandLine(verb);
            assertThat(command.getCommandSpec().usageMessage().description()).as(command.getCommandName()).isNotEmpty();
            assertThat(plain(command.getCommandName(), "--help")).isZero();
            assertThat(out.toString()).contains("Usage: hub " + command.getCommandName());
        }
    }

    @Test
    void printsLnclisFieldsWithLongsAsTextAndBytesInHexadecimal() throws Exception {
        JsonNode info = json("getinfo");
        assertThat(info.path("identity_pubkey").asText()).isEqualTo(FakeNode.ID.toHex());
        assertThat(info.path("color").asText()).isEqualTo("#3399ff");
        assertThat(info.path("synced_to_graph").isBoolean()).isTrue();
        assertThat(info.path("best_header_timestamp").isTextual()).isTrue();
        assertThat(info.path("block_height").isNumber()).isTrue();
        assertThat(info.path("features").path("9").path("name").asText()).isEqualTo("tlv-onion");
        assertThat(info.path("features").path("14").path("is_required").asBoolean()).isTrue();
        assertThat(out.toString()).as("no control character of a peer's making").doesNotContain("\u0007");
        JsonNode channel = json("listchannels").path("channels").path(0);
        assertThat(channel.path("chan_id").asText()).isEqualTo(Long.toString(FakeNode.SCID.value()));
        assertThat(channel.path("pending_htlcs").path(0).path("hash_lock").asText()).isEqualTo(FakeNode.HASH.toHex());
    }

    @Test
    void theWalletAndPeers() throws Exception {
        assertThat(json("newaddress", "p2wkh").path("address").asText()).isEqualTo("bcrt1qfake");
        assertThat(json("walletbalance").path("total_balance").asText()).isEqualTo("90");
        assertThat(json("sendcoins", "bcrt1qx", "5").path("txid").asText()).isEqualTo(FakeNode.FUNDING_TEXT);
        json("sendcoins", "--force", "bcrt1qx", "5");
        assertThat(run("sendcoins", "bcrt1qx", "5", "--request-id", "")).isEqualTo(2);
        json("connect", FakeNode.PEER + "@127.0.0.1:9736");
        assertThat(node.last(String.class)).isEqualTo(FakeNode.PEER + "@127.0.0.1:9736");
        json("connect", FakeNode.PEER + "@::1");
        assertThat(node.last(String.class)).isEqualTo(FakeNode.PEER + "@::1:9735");
        json("connect", "--perm", FakeNode.PEER + "@::1");
        assertThat(node.last(String.class)).isEqualTo(FakeNode.PEER + "@::1:9735 permanently");
        assertThat(json("listpeers").path("peers").path(0).path("ping_time").asText()).isEqualTo("5000");
    }

    @Test
    void opensAndClosesByArgumentOrFlag() throws Exception {
        assertThat(json("openchannel", FakeNode.PEER.toHex(), "100000").path("funding_txid").asText())
                .isEqualTo(FakeNode.FUNDING_TEXT);
        assertThat(json("openchannel", "--node_key", FakeNode.PEER.toHex(), "--local_amt", "100000", "--block")
                .path("channel_point").asText()).isEqualTo(FakeNode.FUNDING_TEXT + ":1");
        json("openchannel", FakeNode.PEER.toHex(), "100000", "--conf_target", "5");
        assertThat(node.last(NodeApi.OpenChannel.class).feeratePerKw()).hasValue(500);
        json("closechannel", FakeNode.FUNDING_TEXT, "1", "--conf_target", "5");
        assertThat(node.last(NodeApi.CloseChannel.class).feeratePerKw()).hasValue(500);
        assertThat(json("closechannel", FakeNode.FUNDING_TEXT, "1").path("closing_txid").asText())
                .isEqualTo(FakeNode.FUNDING_TEXT);
        assertThat(json("closechannel", "--chan_point", FakeNode.FUNDING_TEXT + ":1", "--force")).isNotEmpty();
        assertThat(node.last(NodeApi.CloseChannel.class).force()).isTrue();
        assertThat(node.last(NodeApi.CloseChannel.class).trustImport()).isFalse();
        assertThat(json("closechannel", FakeNode.FUNDING_TEXT, "1", "--force", "--trust_import")).isNotEmpty();
        assertThat(node.last(NodeApi.CloseChannel.class).trustImport()).isTrue();
        JsonNode pending = json("pendingchannels");
        assertThat(pending.path("total_limbo_balance").asText()).isEqualTo("90000");
        assertThat(pending.path("pending_force_closing_channels").path(0).path("blocks_til_maturity").asInt())
                .isEqualTo(250 - 110);
        assertThat(pending.path("pending_claims")).hasSize(9)
                .extracting(claim -> claim.path("waits_for").asText() + " " + claim.path("until_height").asText())
                .contains("MATURITY 260", "FEE 270", "CONFIRMATION 280");
        node.mempoolMinimum = 254;
        assertThat(json("pendingchannels").path("pending_claims")).as("it is in no mempool any more")
                .extracting(claim -> claim.path("waits_for").asText()).doesNotContain("CONFIRMATION");
        assertThat(json("channelbalance").path("local_balance").path("msat").asText())
                .isEqualTo(Long.toString(600_000_001L - 3_470_000));
    }

    @Test
    void invoicesAndPayments() throws Exception {
        assertThat(json("addinvoice", "--amt", "1000", "--memo", "coffee").path("r_hash").asText())
                .isEqualTo(FakeNode.HASH.toHex());
        assertThat(node.last(NodeApi.AddInvoice.class).amountMsat()).isEqualTo(1_000_000);
        assertThat(json("lookupinvoice", FakeNode.HASH.toHex()).path("state").asText()).isEqualTo("SETTLED");
        assertThat(json("decodepayreq", "lnbcrt1").path("num_msat").asText()).isEqualTo("2000000");
        assertThat(json("payinvoice", "lnbcrt1").path("status").asText()).isEqualTo("SUCCEEDED");
        assertThat(node.last(NodeApi.SendPayment.class).feeLimitMsat()).isEqualTo(100_000);
        json("sendpayment", "--dest", FakeNode.PEER.toHex(), "--amt", "10", "--payment_hash", FakeNode.HASH.toHex());
        assertThat(node.last(NodeApi.SendPayment.class).feeLimitMsat()).isEqualTo(10_000);
    }

    /** As "lncli payinvoice" does it, too. */
    @Test
    void rebalances() throws Exception {
        json("payinvoice", "lnbcrt1", "--allow_self_payment", "--outgoing_chan_id", "5", "--outgoing_chan_id", "6",
                "--last_hop", FakeNode.PEER.toHex(), "--fee_limit_percent", "1", "--timeout", "1m30s");
        NodeApi.SendPayment payment = node.last(NodeApi.SendPayment.class);
        assertThat(payment.toItself()).isTrue();
        assertThat(payment.outgoingChannels()).containsExactly(new ShortChannelId(5), new ShortChannelId(6));
        assertThat(payment.lastHop()).contains(FakeNode.PEER);
        assertThat(payment.feeLimitMsat()).isEqualTo(20_000);
        assertThat(payment.timeout()).hasSeconds(90);
        assertThat(run("payinvoice", "lnbcrt1", "--timeout", "soon")).isEqualTo(2);
        assertThat(run("payinvoice", "lnbcrt1", "--fee_limit", "5", "--fee_limit_percent", "1")).isEqualTo(2);
    }

    @Test
    void holdInvoices() throws Exception {
        String hash = FakeNode.HASH.toHex();
        assertThat(json("addholdinvoice", hash, "1000", "--memo", "swap").path("add_index").asText()).isEqualTo("4");
        assertThat(node.last(NodeApi.AddInvoice.class).amountMsat()).isEqualTo(1_000_000);
        json("addholdinvoice", "--amt_msat", "5", hash);
        assertThat(node.last(NodeApi.AddInvoice.class).amountMsat()).isEqualTo(5);
        assertThat(json("cancelinvoice", "--paymenthash", hash)).isEmpty();
        assertThat(run("settleinvoice", FakeNode.PREIMAGE.toHex())).isEqualTo(1);
        assertThat(err.toString()).contains("invoice still open");
        assertThat(run("settleinvoice")).isEqualTo(2);
    }

    @Test
    void backupsOfChannels() throws Exception {
        String channel = FakeNode.FUNDING_TEXT + ":1";
        String backup = FakeBackups.BACKUP.toHex();
        assertThat(json("exportchanbackup", channel).path("chan_backup").asText()).isEqualTo(backup);
        assertThat(json("exportchanbackup", "--all").path("multi_chan_backup").path("multi_chan_backup").asText())
                .isEqualTo(backup);
        Path file = folder.resolve("channel.backup");
        assertThat(run("exportchanbackup", "--all", "--output_file", file.toString())).isZero();
        assertThat(json("verifychanbackup", "--multi_file", file.toString()).path("chan_points").path(0).asText())
                .isEqualTo(channel);
        assertThat(json("restorechanbackup", "--single_backup", backup).path("num_restored").asInt()).isEqualTo(1);
        assertThat(run("exportchanbackup")).isEqualTo(2);
        assertThat(run("restorechanbackup")).isEqualTo(2);
        assertThat(run("restorechanbackup", "--multi_backup", "00")).isEqualTo(2);
        assertThat(err.toString()).contains("another form than lnd's");
    }

    @Test
    void aFailedPaymentIsShownAndHasExitStatusOne() throws Exception {
        node.paymentEnds = PaymentStatus.FAILED;
        assertThat(run("payinvoice", "lnbcrt1")).isEqualTo(1);
        JsonNode payment = new ObjectMapper().readTree(out.toString());
        assertThat(payment.path("failure_reason").asText()).isEqualTo("FAILURE_REASON_NO_ROUTE");
        assertThat(payment.path("htlcs").path(0).path("failure").path("code").asText())
                .isEqualTo("TEMPORARY_CHANNEL_FAILURE");
    }

    @Test
    void routing() throws Exception {
        JsonNode edge = json("describegraph").path("edges").path(0);
        assertThat(edge.path("node1_policy").path("fee_rate_milli_msat").asText()).isEqualTo("100");
        assertThat(edge.path("node2_policy").isNull()).isTrue();
        assertThat(json("getnetworkinfo").path("num_channels").asInt()).isEqualTo(1);
        assertThat(json("feereport").path("channel_fees").path(0).path("fee_rate").asDouble()).isEqualTo(0.0001);
        assertThat(json("fwdinghistory", "--start_time", "-2d", "--max_events", "7").path("forwarding_events").path(0)
                .path("fee_msat").asText()).isEqualTo("1100");
        assertThat(node.last(NodeApi.ForwardingQuery.class).limit()).isEqualTo(7);
        assertThat(json("queryroutes", FakeNode.PEER.toHex(), "1000").path("routes")).hasSize(1);
        assertThat(json("updatechanpolicy", "1000", "0.0001", "80").path("failed_updates")).isEmpty();
        json("updatechanpolicy", "1000", "0.0001", "80", "--inbound_base_fee_msat", "-7",
                "--inbound_fee_rate_ppm", "-8");
        assertThat(node.last(NodeApi.PolicyUpdate.class).inbound()).contains(new RoutingApi.InboundFee(-7, -8));
        assertThat(run("updatechanpolicy", "1000", "0.0001", "80", "--inbound_base_fee_msat", "-7")).isEqualTo(2);
        assertThat(json("feereport").at("/channel_fees/0/inbound_fee_per_mil").asInt()).isEqualTo(-60);
        assertThat(json("describegraph").at("/edges/0/node1_policy/inbound_fee_base_msat").asInt()).isEqualTo(-50);
        assertThat(run("updatechanpolicy", "1000", "0.0001", "80", "--chan_point", FakeNode.FUNDING_TEXT + ":1"))
                .isEqualTo(1);
    }

    @Test
    void theNetwork() throws Exception {
        assertThat(json("getnodeinfo", FakeNode.ID.toHex(), "--include_channels").path("channels")).hasSize(1);
        assertThat(json("getchaninfo", "--chan_point", FakeNode.FUNDING_TEXT + ":1").path("channel_id").asText())
                .isEqualTo(json("getchaninfo", Long.toString(FakeNode.SCID.value())).path("channel_id").asText());
        assertThat(run("getchaninfo", "x")).isEqualTo(2);
        json("disconnect", FakeNode.PEER.toHex());
        String signature = json("signmessage", "text").path("signature").asText();
        assertThat(json("verifymessage", "text", signature).path("valid").asBoolean()).isTrue();
        assertThat(json("version").path("app_minor").asInt()).isEqualTo(21);
    }

    /** As lncli, which shows the latest ones without being asked. */
    @Test
    void listsOfPaymentsAndInvoicesEndWithTheLatest() throws Exception {
        assertThat(json("listpayments", "--include_incomplete").path("payments").path(0).path("status").asText())
                .isEqualTo("FAILED");
        assertThat(node.last(LedgerApi.Pages.class).backwards()).isTrue();
        assertThat(json("listinvoices", "--paginate-forwards", "--max_invoices", "7").path("first_index_offset")
                .asText()).isEqualTo("4");
        assertThat(node.last(LedgerApi.Pages.class))
                .isEqualTo(new LedgerApi.Pages(0, false, Optional.empty(), Optional.empty(), 7));
    }

    @Test
    void moreOfTheWalletIsBelowOneVerb() throws Exception {
        assertThat(json("listunspent").path("utxos")).hasSize(2);
        assertThat(json("listunspent", "1").path("utxos")).hasSize(1);
        assertThat(json("listchaintxns", "--max_transactions", "2").path("transactions")).hasSize(2);
        assertThat(json("wallet", "estimatefeerate", "5").path("sat_per_kw").asText()).isEqualTo("500");
        assertThat(json("wallet", "accounts", "list").path("accounts")).hasSize(2);
        assertThat(json("wallet", "pendingsweeps").path("pending_sweeps")).hasSize(3);
        assertThat(json("wallet", "listsweeps").path("transaction_ids").path("transaction_ids")).hasSize(2);
        assertThat(run("wallet", "estimatefeerate", "soon")).isEqualTo(2);
    }

    @Test
    void whatPaymentsHaveTaught() throws Exception {
        assertThat(json("querymc").path("pairs").path(0).path("node_from").asText()).isEqualTo(FakeNode.ID.toHex());
        assertThat(json("queryprob", FakeNode.ID.toHex(), FakeNode.PEER.toHex(), "5").path("probability").asDouble())
                .isEqualTo(0.25);
        assertThat(json("getmccfg").path("config").path("apriori").path("hop_probability").asDouble()).isEqualTo(0.6);
        json("importmc", "--failure", FakeNode.ID.toHex(), FakeNode.PEER.toHex(), "9", "0");
        assertThat(node.last(String.class)).isEqualTo("force false");
        json("resetmc");
        assertThat(node.last(String.class)).isEqualTo("forget");
    }

    @Test
    void paymentsAreDeletedOneByOneOrTogether() throws Exception {
        json("deletepayments", "--payment_hash", FakeNode.HASH.toHex(), "--failed_htlcs_only");
        assertThat(node.last(String.class)).isEqualTo("delete true");
        json("deletepayments", "--all");
        assertThat(node.last(String.class)).isEqualTo("delete all true false");
        json("deletepayments", "--all", "--include_non_failed", "--failed_htlcs_only");
        assertThat(node.last(String.class)).isEqualTo("delete all false true");
        assertThat(run("deletepayments")).isEqualTo(2);
        assertThat(run("deletepayments", "--include_non_failed", "--payment_hash", "00")).isEqualTo(2);
    }

    @Test
    void singleTransactions() throws Exception {
        json("sendmany", "{\"bcrt1q\": 700, \"bcrt1p\": 800}", "--conf_target", "3");
        assertThat(node.last(TransactionApi.SendMany.class).amountsSat()).containsEntry("bcrt1p", 800L).hasSize(2);
        assertThat(node.last(TransactionApi.SendMany.class).requestId()).hasSize(36);
        assertThat(run("sendmany", "bcrt1q 700")).isEqualTo(2);
        json("wallet", "publishtx", "0200", "--label", "swap");
        assertThat(node.last(String.class)).isEqualTo("publish 0200 swap");
        json("wallet", "labeltx", FakeNode.FUNDING_TEXT, "rent");
        assertThat(node.last(String.class)).isEqualTo("label rent false");
        assertThat(run("wallet", "labeltx", "00", "rent")).isEqualTo(2);
        json("wallet", "bumpfee", FakeNode.FUNDING_TEXT + ":1", "--conf_target", "3", "--immediate");
        assertThat(node.last(TransactionApi.RaiseFee.class).blocks()).hasValue(3);
    }

    @Test
    void transactionsThatOthersSignToo() throws Exception {
        JsonNode funded = json("wallet", "psbt", "fund", "--outputs", "{\"bcrt1q\": 700}", "--inputs",
                "[\"" + FakeNode.FUNDING_TEXT + ":1\"]", "--sat_per_vbyte", "2");
        assertThat(funded.path("psbt").asText()).isEqualTo("cHNidP8=");
        assertThat(funded.path("locks").path(0).path("value").asInt()).isEqualTo(5_000);
        assertThat(json("wallet", "psbt", "fundtemplate", "--template_psbt", "cHNidP8=").path("change_output_index")
                .asInt()).isEqualTo(1);
        assertThat(json("wallet", "psbt", "finalize", "cHNidP8=").path("final_tx").asText()).isEqualTo("0200");
        assertThat(run("wallet", "psbt", "fund")).isEqualTo(2);
        assertThat(run("wallet", "psbt", "finalize", "?")).isEqualTo(2);
        String coin = FakeNode.FUNDING_TEXT + ":1";
        json("wallet", "leaseoutput", "--outpoint", coin, "--lockid", FakeNode.HASH.toHex(), "--expiry", "60");
        assertThat(node.last(String.class)).isEqualTo("lease " + FakeNode.HASH + " 1 60");
        assertThat(json("wallet", "listleases").path("locked_utxos")).hasSize(1);
        json("wallet", "releaseoutput", coin, "--lockid", FakeNode.HASH.toHex());
        assertThat(run("wallet", "releaseoutput", coin)).isEqualTo(1);
    }

    @Test
    void severalChannelsAtOnce() throws Exception {
        assertThat(json("batchopenchannel", "[{\"node_pubkey\": \"" + FakeNode.PEER
                + "\", \"local_funding_amount\": 500000}]").path("funding_txid").asText())
                .isEqualTo(FakeNode.FUNDING_TEXT);
        assertThat(node.last(FundingApi.Batch.class).channels()).singleElement()
                .satisfies(channel -> assertThat(channel.nodeId()).isEqualTo(FakeNode.PEER));
        assertThat(run("batchopenchannel", "5")).isEqualTo(2);
    }

    @Test
    void whatTheNodeRefusesIsSaidInItsWords() {
        assertThat(run("lookupinvoice", "00".repeat(32))).isEqualTo(1);
        assertThat(err.toString()).contains("no invoice has this payment hash (NOT_FOUND)");
        assertThat(run("decodepayreq", "nonsense")).isEqualTo(1);
        assertThat(err.toString()).contains("not an invoice for regtest");
    }

    @Test
    void aWrongCommandLineIsExplained() {
        assertThat(run("openchannel", "--local_amt", "5")).isEqualTo(2);
        assertThat(err.toString()).contains("NODE_KEY is missing");
        assertThat(run("lookupinvoice", "xyz")).isEqualTo(2);
        assertThat(err.toString()).contains("must be hexadecimal");
        assertThat(run("fwdinghistory", "--start_time", "soon")).isEqualTo(2);
    }

    /** What the node has lost is behind what it knows: so channel.backup is written. */
    @Test
    void aLostChannelIsRestoredBehindFourHundredThatAreInUse() throws Exception {
        String known = "0000000101".repeat(400);
        String backup = FakeBackups.BACKUP.toHex() + known + "0000000105";
        assertThat(json("restorechanbackup", "--multi_backup", backup).path("num_restored").asInt()).isEqualTo(1);
        assertThat(run("restorechanbackup", "--multi_backup", FakeBackups.BACKUP.toHex() + known)).isEqualTo(1);
        assertThat(err.toString()).contains("knows every channel");
    }

    /** It may be the only copy. */
    @Test
    void ofADamagedBackupTheRestIsRestored() throws Exception {
        String lost = "0000000105";
        String backup = FakeBackups.BACKUP.toHex() + lost + FakeBackups.DAMAGED + lost;
        assertThat(json("restorechanbackup", "--multi_backup", backup).path("num_restored").asInt()).isEqualTo(2);
        assertThat(err.toString()).contains("a channel is left out: it is damaged");
        assertThat(json("restorechanbackup", "--multi_backup", FakeBackups.BACKUP.toHex() + lost + "00000001")
                .path("num_restored").asInt()).isEqualTo(1);
        assertThat(err.toString()).contains("was cut off").contains("another copy");
        assertThat(run("verifychanbackup", "--multi_backup", FakeBackups.BACKUP.toHex() + "00")).isEqualTo(2);
        assertThat(run("restorechanbackup", "--multi_backup", FakeBackups.BACKUP.toHex() + FakeBackups.DAMAGED))
                .isEqualTo(1);
        assertThat(err.toString()).contains("the node refused: it is damaged");
    }
}
