package lnhub.load.flood;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import lnhub.load.peer.Crowd;
import lnhub.load.peer.JournalRows;
import lnhub.load.peer.ReadyMadeChannels;
import lnhub.load.peer.SyntheticChannel;
import lnhub.load.peer.SyntheticPeer;
import lnhub.node.sandbox.processes.Await;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.wire.Message;

/** A hub with channels to peers that are played, ready for their payments. */
public final class FloodedHub implements AutoCloseable {
    private static final long FEES_SAT = 1_000;
    private static final long SETTLED_IN_SECONDS = 600;
    private static final long PATIENCE_SECONDS = 60;
    private static final int CHANNELS_A_SECOND = 20;

    private final FloodSettings settings;
    private final HubUnderTest hub;
    private final Crowd crowd;
    private ReadyMadeChannels readyMade;
    private Planner planner;
    private Conservation conservation;

    private FloodedHub(FloodSettings settings, HubUnderTest hub, Crowd crowd) {
        this.settings = settings;
        this.hub = hub;
        this.crowd = crowd;
    }

    /**
     * @param folder for the hub's data and logs
     * @param flood will make the payments
     */
    public static FloodedHub open(FloodSettings settings, Path folder, Flood flood)
            throws IOException, InterruptedException {
        return open(settings, folder, flood, true);
    }

    /** @param idle whether peers that only have channels connect at once, and not with {@link #connectIdle} */
    public static FloodedHub open(FloodSettings settings, Path folder, Flood flood, boolean idle)
            throws IOException, InterruptedException {
        FloodSettings.Crowd wanted = settings.crowd();
        HubUnderTest hub = HubUnderTest.of(settings.hub(), folder,
                wanted.size() * wanted.channelsEach() * (wanted.capacitySat() + FEES_SAT));
        FloodedHub flooded = new FloodedHub(settings, hub, new Crowd(hub.nodeId(), hub.address(), wanted.size(),
                settings.seed(), wanted.gatherMs(), wanted.checkEvery(), flood));
        try {
            flooded.openChannels();
            if (wanted.dialable()) {
                flooded.makeDialable();
            }
            if (idle) {
                flooded.connectIdle();
            }
        } catch (IOException | InterruptedException | RuntimeException failed) {
            flooded.close();
            throw failed;
        }
        flood.begin(flooded.planner, flooded.conservation);
        return flooded;
    }

    private void openChannels() throws IOException, InterruptedException {
        FloodSettings.Crowd wanted = settings.crowd();
        // A database that others can write to saves the hub the work.
        List<SyntheticPeer> opening = hub.cluster().isPresent() ? payers() : crowd.peers();
        crowd.connect(opening);
        crowd.open(opening, wanted.channelsEach(), wanted.capacitySat(), hub.coins());
        if (hub.cluster().isPresent()) {
            LocalCluster cluster = hub.cluster().get();
            readyMade = new ReadyMadeChannels(crowd, seed(cluster), new JournalRows(cluster.database()));
            readyMade.make(idle(), wanted.channelsEach(), wanted.capacitySat(), hub.coins());
        }
        awaitSigner();
        planner = new Planner(settings, hub.nodeId(), crowd.peers());
        planner.height(hub.coins().height());
        conservation = new Conservation(crowd.peers());
    }

    /** Until it has seen the fundings buried: forwards have no cover before. */
    private void awaitSigner() throws IOException, InterruptedException {
        if (hub.signer().isPresent()) {
            hub.signer().get().awaitTip(hub.coins().height());
        }
    }

    /** The payers listen, announce their addresses and connect anew. No payment may be in flight. */
    public void makeDialable() throws IOException, InterruptedException {
        Map<SyntheticPeer, List<Message>> gossip = crowd.listen(payers(), hub.coins());
        int height = hub.coins().height();
        planner.height(height);
        Await await = new Await(SETTLED_IN_SECONDS);
        await.until("the hub to see the blocks of the announced channels", () -> hub.hasSeen(height));
        gossip.forEach((peer, messages) -> messages.forEach(peer::send));
        for (SyntheticPeer peer : payers()) {
            await.until("the hub to learn the address of " + peer, () -> hub.knowsAddressOf(peer.nodeId()));
        }
        crowd.reconnect(payers());
        await.until("the channels to resume", () -> payers().stream().flatMap(peer -> peer.channels().stream())
                .allMatch(SyntheticChannel::isUp));
        await.until("every process to know that", () -> hub.hasActive(payers().size()
                * settings.crowd().channelsEach()));
    }

    /** Its mnemonic; a date may stand below. */
    private static NodeSeed seed(LocalCluster cluster) throws IOException {
        Path folder = cluster.signer().map(signer -> signer.folder(0).path()).orElse(cluster.folder(0));
        return NodeSeed.fromMnemonic(List.of(
                Files.readAllLines(folder.resolve("seed.txt")).getFirst().split(" ")));
    }

    private List<SyntheticPeer> idle() {
        return crowd.peers().subList(settings.crowd().payers(), settings.crowd().size());
    }

    /** Where they are not connected yet. Returns when both sides have said of each channel where they are. */
    public void connectIdle() throws IOException, InterruptedException {
        if (hub.cluster().isPresent()) {
            try {
                if (hub.signer().isPresent() && !readyMade.states().isEmpty()) {
                    hub.signer().get().adopt(readyMade.states());
                }
                readyMade.write();
            } catch (SQLException refused) {
                throw new IOException("the hub's database takes no channels", refused);
            }
            crowd.connect(idle());
            List<SyntheticChannel> channels = idle().stream().flatMap(peer -> peer.channels().stream()).toList();
            new Await(PATIENCE_SECONDS + channels.size() / CHANNELS_A_SECOND).until("idle channels to wake up",
                    () -> channels.stream().allMatch(SyntheticChannel::isUp));
        }
    }

    /** As a hub that has been stopped before, after it had done all that it does: it starts in half the time then. */
    public void settleIn() throws IOException, InterruptedException {
        crowd.expectBreaks();
        LocalCluster cluster = hub.cluster().orElseThrow();
        crowd.dialOnlyWhile(() -> !cluster.running().isEmpty());
        cluster.archiveClasses();
        List<SyntheticChannel> busy = payers().stream().flatMap(peer -> peer.channels().stream()).toList();
        new Await(SETTLED_IN_SECONDS).until("the hub to settle, and the busy channels",
                () -> hub.isSettled() && busy.stream().allMatch(SyntheticChannel::isUp));
    }

    /** Returns when the channels of all payers are back. */
    void killAndRestart() throws IOException, InterruptedException {
        crowd.expectBreaks();
        hub.killAndRestart();
        new Await(SETTLED_IN_SECONDS).until("the channels to resume", () -> hub.hasActive(payers().size()
                * settings.crowd().channelsEach()) && payers().stream().flatMap(peer -> peer.channels().stream())
                .allMatch(SyntheticChannel::isUp));
    }

    public HubUnderTest hub() {
        return hub;
    }

    /** Those of its peers that pay and are paid. */
    public List<SyntheticPeer> payers() {
        return crowd.peers().subList(0, settings.crowd().payers());
    }

    public Crowd crowd() {
        return crowd;
    }

    /** It knows of all payments from the first one on. */
    public Conservation conservation() {
        return conservation;
    }

    /** What goes on around the payments, from now on until it is closed. @param measurements are told what fails */
    public Surroundings surroundings(Measurements measurements) {
        Surroundings surroundings = new Surroundings(hub.coins(), planner, measurements::wrong);
        surroundings.begin(settings.surroundings(), settings.seed(), crowd.peers());
        return surroundings;
    }

    @Override
    public void close() throws IOException {
        crowd.close();
        hub.close();
    }
}
