package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.actors.payment.PaymentStatus;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.bitcoind.TestMoney;
import lnhub.node.command.Hub;
import lnhub.node.config.SignerProcessConfig;
import lnhub.node.sandbox.processes.Folders;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator does with a signer that "hub signer init" has made. */
@Tag("proof")
@Timeout(1_800)
class SignerCommandsIT {

    private static final long CAPACITY_SAT = 2_000_000;
    private static final long PAID_SAT = 50_000;
    private static final String SETTINGS = "channel { buried-depth = 3, to-self-delay = 144 }\n";

    @TempDir
    private Path folder;
    private TestNetwork network;
    private SignerOperator signer;
    private Path settings;
    private HubNode hub;
    private HubNode alice;

    @BeforeEach
    void init() throws IOException {
        network = new TestNetwork(folder);
        signer = new SignerOperator(network, "signer");
        settings = signer.init(SETTINGS);
    }

    @AfterEach
    void stop() throws IOException {
        network.close();
        signer.close();
    }

    private OutPoint open() throws Exception {
        signer.start();
        hub = network.start(settings);
        alice = network.start(network.configure("alice", SETTINGS));
        network.fund(alice, 1);
        network.connect(alice, hub.nodeId(), hub.lightningAddress());
        OutPoint funding = network.open(alice, hub.nodeId(), CAPACITY_SAT, CAPACITY_SAT * 500);
        signer.mine(TestNetwork.DEPTH);
        network.awaitUsable(hub, 1);
        network.awaitUsable(alice, 1);
        return funding;
    }

    @Test
    void itsProcessTakesTheOperatorsCommandsLoadsNoAkkaAndEndsCleanly() throws Exception {
        assertThat(signer.tell("status").err()).contains("the signer at 127.0.0.1");
        Path classes = folder.resolve("classes.log");
        List<String> command = new ArrayList<>(HubProcess.command(Hub.class, signer.folder().settings(),
                Stream.concat(NodeProcess.SMALL.stream(), Stream.of("-Xlog:class+load:file=" + classes)).toList(),
                new HubProcess.Program(HubProcess.Program.own().classPath(), Optional.empty())));
        command.add(command.lastIndexOf("start"), "signer");
        Path log = folder.resolve("signer.log");
        Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            Await.until("the signer to serve", () -> !process.isAlive()
                    || signer.tell("status").out().matches("(?s)State +active.*"));
            assertThat(process.isAlive()).as(Files.readString(log)).isTrue();

            assertThat(signer.tell("approve --sat 7").out()).contains("Daily budget   0 of 5,000,007 sat");
            SignerOperator.succeed(signer.tell("approve --sat 9 --fees"));
            assertThat(signer.tell("approve --sat 0").err()).contains("an approval is 1 to");
            assertThat(signer.status().at("/fee_budget/limit_sat").asLong()).isEqualTo(1_000_009);

            signer.mine(10);
            try (BitcoindRpc rpc = new BitcoindRpc(SignerProcessConfig.read(signer.folder().settings()).chain())) {
                rpc.call("invalidateblock", rpc.call("getblockhash", 5).asText());
                rpc.call("generatetoaddress", 10, TestMoney.ELSEWHERE);
            }
            Await.until("the signer to stop", () -> signer.status().path("stopped").asBoolean());
            assertThat(signer.tell("status").out()).contains("STOPPED", "undone block 5");
            assertThat(SignerOperator.succeed(signer.tell("resume"))).doesNotContain("STOPPED");

            SignerOperator.succeed(signer.tell("recertify"));
            assertThat(signer.tell("status").status()).as("with certificates that it does not know").isEqualTo(1);

            process.destroy();
            assertThat(process.waitFor()).as(Files.readString(log)).isZero();
        } finally {
            process.destroyForcibly();
        }
        assertThat(Files.readAllLines(classes)).anyMatch(line -> line.contains("ChainFollower"))
                .noneMatch(line -> line.contains("] akka."));
        signer.start();
        assertThat(signer.status().at("/budget/limit_sat").asLong()).isEqualTo(5_000_007);
    }

    @ParameterizedTest(name = "the peer closes: {0}")
    @ValueSource(booleans = {true, false})
    void itsBackupBringsTheFundsBackAfterTheHubsDatabaseIsLost(boolean peerCloses) throws Exception {
        OutPoint funding = open();
        TestPayments.requirePaid(alice, hub, PAID_SAT * 1000, List.of());
        Await.until("rest", () -> Balances.of(hub).atRest() && Balances.of(alice).atRest());
        Path backup = folder.resolve("from-signer.backup");
        assertThat(SignerOperator.succeed(signer.tell("backup --output " + backup))).contains("has 1 channels");
        network.stop(hub);
        String text = Files.readString(settings);
        Folders.delete(network.folder("hub"));
        signer.folder().copyToHub(Files.createDirectory(network.folder("hub")));

        hub = network.start(Files.writeString(settings, text));
        SignerOperator.succeed(new Cli(hub).run("restorechanbackup --multi_file " + backup));
        if (peerCloses) {
            network.connect(hub, alice.nodeId(), alice.lightningAddress());
        } else {
            network.stop(alice);
            assertThat(signer.tell("forceclose --chan_point " + Balances.name(funding) + "0").err())
                    .contains("no channel with the funding");
            SignerOperator.succeed(signer.tell("forceclose --chan_point " + Balances.name(funding)));
        }

        Await.until("the close", () -> !network.isUnspent(funding));
        if (!peerCloses) {
            // Our own commitment's delay. One block at a time, each would wait for the signer's next poll.
            signer.mine(144);
        }
        try (Operator operator = new Operator(hub.client())) {
            Await.until("the funds", () -> {
                signer.mine(1);
                return operator.balance().getConfirmedBalance() > CAPACITY_SAT / 2 + PAID_SAT - 10_000;
            });
        }
        signer.mine(3);
        assertThat(signer.tell("forceclose --chan_point " + Balances.name(funding)).err()).contains("closed already");
    }

    @Test
    void aPaymentWaitsWhileItIsAwayAndNoChannelCloses() throws Exception {
        OutPoint funding = open();
        String invoice = new Cli(hub).invoice("--amt 1000");
        signer.stop();

        var payment = TestPayments.pay(alice, invoice, 600_000);
        Await.until("the channel to give up waiting, and restart", () -> new Cli(alice).ask("listchannels")
                .path("channels").valueStream().noneMatch(channel -> channel.path("active").asBoolean()));
        assertThat(payment).isNotDone();
        signer.start();

        assertThat(Await.get(payment).status()).isEqualTo(PaymentStatus.SUCCEEDED);
        assertThat(network.isUnspent(funding)).isTrue();
        assertThat(signer.status().path("refusals")).isEmpty();
    }

    @Test
    void withoutItsBitcoindItRefusesNewHtlcsAndStillSignsAForceClose() throws Exception {
        OutPoint funding = open();
        signer.stop();
        signer.set("chain.cookie-file = \"" + Files.writeString(folder.resolve("other-cookie"), "a:b") + "\"");
        signer.start();

        String invoice = new Cli(alice).invoice("--amt 1000");
        assertThat(Await.get(TestPayments.pay(hub, invoice, 5_000)).status()).isEqualTo(PaymentStatus.FAILED);
        assertThat(signer.status().at("/last_refusal/reason").asText()).contains("its bitcoind is behind");

        try (Operator operator = new Operator(hub.client())) {
            operator.close(funding, true);
        }
        Await.until("our commitment", () -> !network.isUnspent(funding));
    }
}
