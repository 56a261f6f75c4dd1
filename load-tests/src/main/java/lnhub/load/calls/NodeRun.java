package lnhub.load.calls;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import lnhub.load.peer.Crowd;
import lnhub.load.peer.SyntheticChannel;
import lnhub.load.report.CallsReport;
import lnhub.load.report.CallsReport.Age;
import lnhub.load.report.CallsReport.Key;
import lnhub.load.report.CallsReport.Timing;
import lnhub.load.report.CallsReport.Via;
import lnhub.node.NodeFile;
import lnhub.node.sandbox.processes.Await;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;

/** Takes one node through all that is timed. Its peer is a second hub; its other channels are to synthetic peers. */
final class NodeRun {
    static final long SMALL_CHANNEL_SAT = 500_000;
    /** lnd's largest channel by default. */
    private static final long LARGE_CHANNEL_SAT = 16_000_000;
    private static final long UTXO_SAT = 2_000_000;
    private static final int FIRST_UTXOS = 20;
    private static final Duration SETTLING = Duration.ofSeconds(10);
    private static final Duration IDLE = Duration.ofMinutes(1);
    private static final int CLIENT_WARM_UP = 1_000;
    private static final long BYTES_PER_MB = 1 << 20;

    private final CallsSettings settings;
    private final TimedNode node;
    private final TimedNode peer;
    private final Regtest chain;
    private final Optional<RealGraph> graph;
    private final Consumer<String> progress;
    private final CallTimer timer;
    private final List<Timing> timings = new ArrayList<>();

    NodeRun(CallsSettings settings, TimedNode node, TimedNode peer, Regtest chain, Optional<RealGraph> graph,
            Consumer<String> progress) {
        this.settings = settings;
        this.node = node;
        this.peer = peer;
        this.chain = chain;
        this.graph = graph;
        this.progress = progress;
        this.timer = new CallTimer(node, peer, chain, new Placeholders(node, peer, chain, graph));
    }

    CallsReport.Node run() throws IOException, InterruptedException {
        progress.accept("opening a channel");
        peer.start();
        node.start();
        fund(peer, FIRST_UTXOS);
        fund(node, FIRST_UTXOS);
        node.api().ask("Lightning/ConnectPeer", "{'addr':{'pubkey':'" + peer.id() + "','host':'"
                + NodeFile.text(peer.addresses().lightning()) + "'}}");
        open(node, peer, chain, LARGE_CHANNEL_SAT);
        timeRestart();
        // A hub polls bitcoind until ZMQ has told of a transaction and a block, which takes minutes on mainnet.
        fund(peer, 1);
        Thread.sleep(SETTLING);
        long residentMb = node.residentBytes() / BYTES_PER_MB;
        if (settings.wants(CallsSettings.IDLE)) {
            progress.accept("idling for a minute");
            time(CallsSettings.IDLE, () -> Thread.sleep(IDLE));
        }
        if (!settings.calls(false).isEmpty()) {
            timeCalls();
        }
        if (!settings.calls(true).isEmpty()) {
            timeCallsOnGraph(graph.orElseThrow());
        }
        timings.addAll(timer.timings());
        return new CallsReport.Node(timings, residentMb, node.residentBytes() / BYTES_PER_MB, timer.failures());
    }

    private void fund(TimedNode owner, int utxos) throws IOException, InterruptedException {
        List<String> addresses = new ArrayList<>();
        for (int i = 0; i < utxos; i++) {
            addresses.add(owner.api().ask("Lightning/NewAddress", "{}").path("address").asText());
        }
        chain.pay(addresses, UTXO_SAT);
        chain.mine(1, owner);
    }

    /** Returns when it is active. The peer gets half. */
    static void open(TimedNode node, TimedNode peer, Regtest chain, long capacitySat)
            throws IOException, InterruptedException {
        int before = active(node);
        node.api().ask("Lightning/OpenChannelSync", "{'node_pubkey_string':'" + peer.id()
                + "','sat_per_vbyte':2,'local_funding_amount':" + capacitySat + ",'push_sat':" + capacitySat / 2 + "}");
        new Await(IDLE.toSeconds()).until("the funding to be published", () -> !chain.isMempoolEmpty());
        chain.mine(Regtest.DEPTH, node, peer);
        node.await("the channel to be active", () -> active(node) > before);
    }

    private static int active(TimedNode node) throws IOException {
        return node.api().ask("Lightning/ListChannels", "{'active_only':true}").path("channels").size();
    }

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    private void time(String name, Step step) throws IOException, InterruptedException {
        long cpuMs = node.cpuMs();
        long began = System.nanoTime();
        step.run();
        long nanos = System.nanoTime() - began;
        if (settings.wants(name)) {
            // A process that has ended tells its CPU time no more.
            timings.add(Timing.of(new Key(name, Via.PROCESS, Age.YOUNG), 1, nanos, Math.max(0, node.cpuMs() - cpuMs)));
        }
    }

    private void timeRestart() throws IOException, InterruptedException {
        time(CallsSettings.STOP, node::stop);
        time(CallsSettings.START, () -> start(1));
    }

    private void start(int channels) throws IOException, InterruptedException {
        node.start();
        node.await("the channels to be active", () -> active(node) >= channels);
    }

    private void timeCalls() throws IOException, InterruptedException {
        CallsSettings.Size size = settings.size();
        progress.accept("filling it");
        fund(node, size.utxos - FIRST_UTXOS);
        timer.repeat("addinvoice", size.invoices);
        timer.repeat("payinvoice", size.payments);
        withSyntheticPeers(size.channels - 1, node.id().hashCode(), () -> {
            warmUpClients();
            node.stop();
            start(size.channels);
            Thread.sleep(SETTLING);
            progress.accept("timing its calls");
            timer.time(settings.calls(false));
        });
    }

    /** Each opens a channel, and stays connected during the step. */
    private void withSyntheticPeers(int peers, long seed, Step step) throws IOException, InterruptedException {
        try (Crowd crowd = new Crowd(PublicKey.fromHex(node.id()), node.addresses().lightning(), peers, seed, 0, 1,
                new Unpaid())) {
            crowd.connect(crowd.peers());
            crowd.open(crowd.peers(), 1, SMALL_CHANNEL_SAT, chain.coins());
            crowd.expectBreaks();
            step.run();
        }
    }

    /** Else this process would be slower for the first node than for the second. */
    private void warmUpClients() throws IOException, InterruptedException {
        Callable<String> rest = node.api().rest(Call.method("State/GetState"), "{}", false);
        timer.repeat("state", CLIENT_WARM_UP);
        try {
            for (int i = 0; i < CLIENT_WARM_UP; i++) {
                rest.call();
            }
        } catch (Exception failed) {
            throw new IOException("REST does not answer: " + failed.getMessage(), failed);
        }
    }

    private void timeCallsOnGraph(RealGraph real) throws IOException, InterruptedException {
        progress.accept("sending it the graph");
        String peerId = peer.id();
        node.stop();
        peer.stop();
        real.store(peer.addresses().folder(), peerId);
        peer.start();
        awaitGraph(peer, real);
        node.start();
        awaitGraph(node, real);
        // Routes begin with a channel to the graph's largest node.
        withSyntheticPeers(1, RealGraph.SEED, () -> {
            node.stop();
            start(2);
            awaitGraph(node, real);
            progress.accept("timing its calls on the graph");
            timer.time(settings.calls(true));
        });
    }

    /** lnd drops the channels that are disabled both ways, a third of all. */
    private static void awaitGraph(TimedNode learner, RealGraph real) throws IOException, InterruptedException {
        int known = 0;
        int before;
        do {
            before = known;
            Thread.sleep(known == 0 ? SETTLING : SETTLING.multipliedBy(2));
            known = learner.api().ask("Lightning/GetNetworkInfo", "{}").path("num_channels").asInt();
        } while (known > before);
        if (known < real.channels() / 2) {
            throw new IOException("a node has learned only " + known + " of " + real.channels() + " channels");
        }
    }

    /** Nothing is paid over the synthetic peers' channels. */
    private static final class Unpaid implements SyntheticChannel.Payments {
        @Override
        public void arrived(SyntheticChannel channel, Htlc.Received htlc) {
            throw new IllegalStateException("a synthetic peer was sent an HTLC");
        }

        @Override
        public void ended(SyntheticChannel channel, Bytes32 paymentHash, Settlement settlement) {
            throw new IllegalStateException("a synthetic peer has sent no HTLC that could end");
        }
    }
}
