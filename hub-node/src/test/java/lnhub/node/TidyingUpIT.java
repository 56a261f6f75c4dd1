package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import lnhub.ops.command.NodeClient;
import lnhub.ops.command.Verbs;
import lnhub.ops.lnrpc.DeletePaymentRequest;
import lnhub.ops.lnrpc.GetTransactionsRequest;
import lnhub.ops.lnrpc.InvoiceHTLC;
import lnhub.ops.lnrpc.InvoiceHTLCState;
import lnhub.ops.lnrpc.ListInvoiceRequest;
import lnhub.ops.lnrpc.ListPaymentsRequest;
import lnhub.ops.lnrpc.NewAddressRequest;
import lnhub.ops.lnrpc.OutputDetail;
import lnhub.ops.lnrpc.Payment;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.Transaction;
import lnhub.ops.routerrpc.QueryMissionControlRequest;
import lnhub.ops.routerrpc.SendPaymentRequest;
import lnhub.protocol.channel.Closing;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** What an operator does after payments: reads what they have taught, deletes them, and raises a fee on chain. */
@Tag("proof")
@Timeout(900)
class TidyingUpIT {
    private static final long AMOUNT_MSAT = 10_000_000;

    @Command(name = "hub")
    static final class Root { }

    @Test
    void aPaymentTeachesAndIsNeverPaidAgain(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubBetween nodes = HubBetween.start(network);
            nodes.openChannels(network);
            HubNode alice = nodes.alice();
            HubNode bob = nodes.bob();
            HubNode hub = nodes.hub();
            TestPayments.requirePaid(alice, bob, AMOUNT_MSAT, TestPayments.hints(bob, hub.nodeId()));
            try (NodeClient ofAlice = HubBetween.client(alice); NodeClient ofBob = HubBetween.client(bob)) {
                InvoiceHTLC htlc = Await.value("the HTLC to be final", () -> Optional.of(ofBob.lightning()
                        .listInvoices(ListInvoiceRequest.getDefaultInstance()).getInvoices(0).getHtlcs(0))
                        .filter(shown -> shown.getState() != InvoiceHTLCState.ACCEPTED));
                assertThat(htlc.getState()).isEqualTo(InvoiceHTLCState.SETTLED);
                assertThat(htlc.getChanId()).isNotZero();
                assertThat(htlc.getAcceptHeight()).isBetween(1, htlc.getExpiryHeight());
                assertThat(ofAlice.router().queryMissionControl(QueryMissionControlRequest.getDefaultInstance())
                        .getPairsList()).singleElement().satisfies(pair -> {
                            assertThat(pair.getNodeFrom().toByteArray()).isEqualTo(hub.nodeId().toArray());
                            assertThat(pair.getHistory().getSuccessAmtMsat()).isEqualTo(AMOUNT_MSAT);
                        });
                deleted(ofAlice);
            }
        }
    }

    private static void deleted(NodeClient payer) {
        ListPaymentsRequest all = ListPaymentsRequest.newBuilder().setIncludeIncomplete(true).build();
        Payment payment = payer.lightning().listPayments(all).getPayments(0);
        payer.lightning().deletePayment(DeletePaymentRequest.newBuilder().setPaymentHash(
                ByteString.fromHex(payment.getPaymentHash())).build());
        assertThat(payer.lightning().listPayments(all).getPaymentsCount()).isZero();
        assertThatThrownBy(() -> payer.router().sendPaymentV2(SendPaymentRequest.newBuilder()
                .setPaymentRequest(payment.getPaymentRequest()).setFeeLimitSat(100).build()).next())
                .hasMessageContaining("ALREADY_EXISTS");
        assertThat(payer.lightning().listPayments(all).getPaymentsCount()).isZero();
    }

    private static List<Transaction> unconfirmed(NodeClient client) {
        return client.lightning().getTransactions(GetTransactionsRequest.newBuilder().setEndHeight(-1).build())
                .getTransactionsList().stream().filter(tx -> tx.getNumConfirmations() == 0).toList();
    }

    private static String run(HubNode node, String... arguments) {
        return run(0, node, arguments);
    }

    private static String run(int expectedStatus, HubNode node, String... arguments) {
        StringWriter out = new StringWriter();
        CommandLine hub = new CommandLine(new Root());
        Verbs.all().forEach(hub::addSubcommand);
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--rpcserver", "127.0.0.1:" + node.grpcAddress().getPort(), "--data-folder",
                node.dataFolder().toString()));
        int status = hub.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(out, true))
                .execute(all.toArray(String[]::new));
        assertThat(status).as(out.toString()).isEqualTo(expectedStatus);
        return out.toString();
    }

    private static String newAddress(HubNode node) {
        try (NodeClient client = HubBetween.client(node)) {
            return client.lightning().newAddress(NewAddressRequest.getDefaultInstance()).getAddress();
        }
    }

    /** Whoever was answered with the first payment would believe that the second was made. */
    @Test
    void aRequestIdIsForOnePayment(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubNode alice = network.start("alice");
            network.fund(alice, 1);
            String one = newAddress(alice);
            String other = newAddress(alice);
            String paid = run(alice, "sendcoins", one, "100000", "--request-id", "rent");
            assertThat(run(alice, "sendcoins", one, "100000", "--request-id", "rent", "--sat_per_vbyte", "30"))
                    .isEqualTo(paid);
            assertThat(List.of(run(1, alice, "sendcoins", one, "100001", "--request-id", "rent"),
                    run(1, alice, "sendcoins", one, "--sweepall", "--request-id", "rent"),
                    run(1, alice, "sendcoins", other, "100000", "--request-id", "rent"))).allSatisfy(refusal ->
                    assertThat(refusal).contains("used for another payment", "pays 100000 sat to " + one));
            network.fund(alice, 1);
            String wages = "{\"%s\": %d, \"%s\": %d}";
            paid = run(alice, "sendmany", wages.formatted(one, 7_000, other, 8_000), "--request-id", "wages");
            assertThat(run(alice, "sendmany", wages.formatted(other, 8_000, one, 7_000), "--request-id", "wages"))
                    .isEqualTo(paid);
            assertThat(run(1, alice, "sendmany", wages.formatted(one, 8_000, other, 7_000), "--request-id", "wages"))
                    .contains("used for another payment");
        }
    }

    /** Alice has the channel pay to Bob's wallet, and he has it pay to his own. */
    @Test
    void aMutualCloseIsHastenedByWhoHasItsOutput(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubNode alice = network.start("alice");
            HubNode bob = network.start("bob");
            network.fund(alice, 1);
            network.fund(bob, 1);
            network.connect(alice, bob.nodeId(), bob.lightningAddress());
            run(alice, "openchannel", "--node_key", bob.nodeId().toHex(), "--local_amt", "2000000", "--push_amt",
                    "1000000", "--close_address", newAddress(bob));
            try (NodeClient ofBob = HubBetween.client(bob)) {
                network.mine(TestNetwork.DEPTH);
                network.awaitUsable(alice, 1);
                network.awaitUsable(bob, 1);
                String point = new Operator(ofBob).channels().getFirst().getChannelPoint();
                run(alice, "closechannel", "--chan_point", point);
                Await.until("the close is listed", () -> unconfirmed(ofBob).size() == 1);
                Await.until("bob to show it", () -> Balances.live(bob).stream().anyMatch(Closing.class::isInstance));
                assertThat(hasten(1, alice, point, 50_000)).contains("close_address outside the wallet");
                assertThat(hasten(1, bob, point, 10)).contains("allow more (budget)");
                hasten(0, bob, point, 50_000);
                Await.until("its child is listed", () -> unconfirmed(ofBob).size() == 2);
                assertThat(unconfirmed(ofBob)).anySatisfy(child ->
                        assertThat(child.getTotalFees()).isBetween(20_000L, 30_000L));
            }
        }
    }

    private static String hasten(int expectedStatus, HubNode node, String channel, long budgetSat) {
        return run(expectedStatus, node, "wallet", "bumpforceclosefee", channel, "--sat_per_vbyte", "100", "--budget",
                Long.toString(budgetSat));
    }

    @Test
    void anUnconfirmedPaymentIsPaidForByItsChange(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubNode alice = network.start("alice");
            network.fund(alice, 1);
            try (NodeClient client = HubBetween.client(alice)) {
                String address = client.lightning().newAddress(NewAddressRequest.getDefaultInstance()).getAddress();
                String txid = client.lightning().sendCoins(SendCoinsRequest.newBuilder().setAddr(address)
                        .setAmount(100_000).setSatPerVbyte(2).setLabel("rent").build()).getTxid();
                Await.until("the payment is listed", () -> unconfirmed(client).size() == 1);
                Transaction payment = unconfirmed(client).getFirst();
                assertThat(payment.getLabel()).isEqualTo("rent");
                OutputDetail change = payment.getOutputDetailsList().stream()
                        .max(Comparator.comparingLong(OutputDetail::getAmount)).orElseThrow();
                String answer = run(alice, "wallet", "bumpfee", txid + ":" + change.getOutputIndex(),
                        "--sat_per_vbyte", "20");
                Await.until("its child is listed", () -> unconfirmed(client).size() == 2);
                assertThat(unconfirmed(client)).anySatisfy(child -> assertThat(answer).contains(child.getTxHash()));
                network.mine(1);
                Await.until("both are in a block", () -> unconfirmed(client).isEmpty());
                client.lightning().sendCoins(SendCoinsRequest.newBuilder().setAddr(address).setSendAll(true).build());
            }
        }
    }
}
