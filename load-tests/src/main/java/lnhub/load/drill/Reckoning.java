package lnhub.load.drill;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import lnhub.load.flood.Conservation;
import lnhub.load.flood.Flood;
import lnhub.load.flood.FloodedHub;
import lnhub.load.peer.Closures;
import lnhub.load.peer.SyntheticChannel;
import lnhub.load.report.DrillReport;
import lnhub.ops.hubrpc.ChannelBalanceMsat;

/** What is left when all payments are over: in the eyes of the hub, of its peers and of the chain. */
final class Reckoning {
    private final FloodedHub hub;
    private final Flood flood;
    private final int height;

    /** Before anything happens. */
    Reckoning(FloodedHub hub, Flood flood) throws InterruptedException {
        this.hub = hub;
        this.flood = flood;
        this.height = hub.hub().coins().height();
    }

    DrillReport report(DrillSettings settings, List<DrillReport.Act> acts, Stage stage)
            throws IOException, InterruptedException {
        Conservation conservation = hub.conservation();
        // The last answer counts: one more question might get none.
        Map<String, ChannelBalanceMsat> channels = new HashMap<>();
        stage.until("the channels to come to rest", () -> {
            channels.clear();
            channels.putAll(channels());
            return conservation.isAtRest() && conservation.faults(channels).isEmpty();
        });
        List<String> faults = new ArrayList<>(stage.wrong());
        faults.addAll(flood.measurements().wrong());
        faults.addAll(hub.crowd().faults());
        faults.addAll(conservation.faults(channels));
        Closures closures = Closures.since(height, hub.hub().coins(), hub.crowd().peers());
        return new DrillReport(settings.seed(), settings.nodes(), flood.measurements().settled(),
                flood.measurements().failed(), acts, conservation.lostMsat(channels), stuckHtlcs(channels),
                closures.all(), flood.doubleForwards(), closures.revoked(), faults);
    }

    /** None while a process of the hub does not answer. */
    private Map<String, ChannelBalanceMsat> channels() {
        try {
            return hub.hub().channels();
        } catch (StatusRuntimeException | NoSuchElementException notNow) {
            return Map.of();
        }
    }

    private long stuckHtlcs(Map<String, ChannelBalanceMsat> channels) {
        return hub.crowd().peers().stream().flatMap(peer -> peer.channels().stream())
                .mapToLong(channel -> Math.max(channel.htlcs(), ofHub(channels, channel))).sum();
    }

    private static int ofHub(Map<String, ChannelBalanceMsat> channels, SyntheticChannel channel) {
        return channels.getOrDefault(channel.point(), ChannelBalanceMsat.getDefaultInstance()).getHtlcs();
    }
}
