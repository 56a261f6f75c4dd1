package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.node.sandbox.processes.FreePort;
import lnhub.ops.command.NodeClient;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A real lnd is the tower, and a Core Lightning publishes a revoked state while the hub is stopped. It takes the
 * properties of {@link InteropImportIT}, and an lnd with the tag watchtowerrpc.
 */
@Tag("interop")
@Timeout(1800)
class InteropTowerIT {
    private static final long PAID_SAT = 200_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @ParameterizedTest(name = "the hub has an output in that state: {0}")
    @ValueSource(booleans = {true, false})
    void theTowerPunishesABreachWhileTheHubIsStopped(boolean hubHasOutput) throws Exception {
        System.out.println("the nodes are in " + folder);
        try (ImportNetwork network = new ImportNetwork(folder)) {
            network.start();
            int port = FreePort.find();
            LndProcess tower = network.tower("tower", port);
            ClnProcess cheat = network.cln("cheat");
            ImportedHub hub = network.hub(null, 1, Optional.empty(), "hub.watchtowers.max-updates = 3");
            hub.start();
            NodeFile process = hub.running().getFirst();
            PublicKey hubId = process.nodeId();
            hub.ask("wtclient add " + HexFormat.of().formatHex(Base64.getDecoder().decode(
                    tower.api().get("/v2/watchtower/server").path("pubkey").asText())) + "@127.0.0.1:" + port);
            network.chain().pay(hub.ask("newaddress p2wkh").path("address").asText(), 3, 1_000_000);
            network.mine(1);
            cheat.api().connect(hubId, process.lightning());
            String funding = cheat.api().open(hubId, process.lightning(), PeerProcess.CAPACITY_SAT,
                    hubHasOutput ? PeerProcess.PUSH_SAT * 1000 : 0);
            network.confirm(funding, () -> hub.channel(funding).path("active").asBoolean()
                    && cheat.api().channel(hubId, funding).orElseThrow().usable());

            ChainTransaction revoked = ChainTransaction.parse(Bytes.fromHex(cheat.commitment(hubId)));
            pay(cheat, hub, funding, 2);
            // The first payment's session is resumed with a tower that has restarted.
            tower.stop();
            tower.start();
            pay(cheat, hub, funding, 4);
            assertThat(hub.ask("wtclient stats").path("num_sessions_acquired").asInt()).isEqualTo(2);
            long walletSat = hub.onChainSat();
            hub.stop();
            cheat.stop();

            network.chain().call("sendrawtransaction", revoked.raw().toHex());
            network.mine(1);
            List<Integer> balances = IntStream.range(0, revoked.outputs().size())
                    .filter(index -> revoked.outputs().get(index).amountSat() > 330).boxed().toList();
            assertThat(balances).hasSize(hubHasOutput ? 2 : 1);
            balances.forEach(index -> network.awaitSpend(revoked.txid().reversed() + ":" + index));
            network.mine(1);
            assertThat(network.chain().call("getrawmempool")).as("the justice transaction has confirmed").isEmpty();

            long justiceSat = balances.stream().mapToLong(index -> revoked.outputs().get(index).amountSat()).sum()
                    - 2_500L * (hubHasOutput ? 764 : 487) / 1000;
            hub.start();
            Await.until("the hub's wallet to have it", () -> hub.onChainSat() == walletSat + justiceSat);
            network.mineUntil(() -> !hub.ask("closedchannels").path("channels").isEmpty(),
                    () -> hub.ask("pendingchannels").toString());
            System.out.println(hub.ask("closedchannels") + "\n" + hub.tell("books export --csv").out());
            assertThat(hub.ask("closedchannels").at("/channels/0/close_type").asText()).isEqualTo("BREACH_CLOSE");
            try (NodeClient client = hub.running().getFirst().client()) {
                Books.requireBalanced(client);
            }
            Await.until("the tower to delete the session that is used up",
                    () -> hub.ask("wtclient towers").at("/towers/0/num_sessions").asInt() == 1);
        }
    }

    private static void pay(ClnProcess payer, ImportedHub hub, String funding, int statesAfter) {
        String invoice = hub.ask("addinvoice --amt " + PAID_SAT).path("payment_request").asText();
        ImportNetwork.requirePaid(payer, payer.payOver(hub.running().getFirst().nodeId(), funding, invoice));
        Await.until("the tower to have " + statesAfter + " states",
                () -> hub.ask("wtclient stats").path("num_backups").asInt() >= statesAfter);
    }
}
