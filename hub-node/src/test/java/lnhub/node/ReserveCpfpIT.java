package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.GetTransactionsRequest;
import lnhub.ops.lnrpc.NewAddressRequest;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.Transaction;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A force close while the whole wallet is the change of a cheap payment. */
@Tag("proof")
@Timeout(900)
class ReserveCpfpIT {
    @Test
    void thePaymentIsBumpedOnceAForceCloseNeedsTheReserve(@TempDir Path folder) throws Exception {
        RegtestChain chain = RegtestChain.inMemory(Clock.systemUTC());
        chain.estimateFeerate(20_000);
        try (TestNetwork network = new TestNetwork(folder, chain)) {
            HubNode alice = network.start("alice");
            HubNode bob = network.start("bob");
            network.fund(List.of(alice, bob), 1);
            network.connect(alice, bob.nodeId(), bob.lightningAddress());
            OutPoint channel = network.open(alice, bob.nodeId(), 2_000_000, 1_000_000_000);
            network.mine(TestNetwork.DEPTH);
            network.awaitUsable(bob, 1);
            try (NodeClient ofAlice = HubBetween.client(alice); NodeClient ofBob = HubBetween.client(bob)) {
                String payment = ofBob.lightning().sendCoins(SendCoinsRequest.newBuilder().setSatPerVbyte(1)
                        .setAddr(ofAlice.lightning().newAddress(NewAddressRequest.getDefaultInstance()).getAddress())
                        .setAmount(100_000).build()).getTxid();
                assertThat(children(ofBob, payment)).isEmpty();

                new Operator(ofBob).close(channel, true);

                Await.until("the payment has a child", () -> !children(ofBob, payment).isEmpty());
                assertThat(children(ofBob, payment)).hasSize(1);
                assertThat(children(ofAlice, payment)).as("the payee, whose reserve is confirmed").isEmpty();
            }
        }
    }

    private static List<Transaction> children(NodeClient node, String txid) {
        return node.lightning().getTransactions(GetTransactionsRequest.newBuilder().setEndHeight(-1).build())
                .getTransactionsList().stream().filter(tx -> tx.getPreviousOutpointsList().stream()
                        .anyMatch(spent -> spent.getOutpoint().startsWith(txid))).toList();
    }
}
