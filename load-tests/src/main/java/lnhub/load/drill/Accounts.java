package lnhub.load.drill;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import lnhub.load.flood.Conservation;
import lnhub.load.flood.Flood;
import lnhub.load.flood.Measurements;
import lnhub.load.peer.Closures;
import lnhub.load.peer.Journaled;
import lnhub.load.peer.SyntheticChannel;
import lnhub.load.report.DrillReport;
import lnhub.ops.hubrpc.ChannelBalanceMsat;

/**
 * What the peers hold, beside what the hub says and what its journal has. Where these two differ the worse one counts.
 *
 * @param said by the API, by funding output
 */
record Accounts(List<SyntheticChannel> channels, Conservation conservation, Map<String, ChannelBalanceMsat> said,
        Journaled journal) {

    List<String> faults() {
        List<String> faults = new ArrayList<>(conservation.faults(said));
        List<String> written = new ArrayList<>(journal.faults());
        written.addAll(conservation.faults(journal.balances()));
        written.removeAll(faults);
        written.forEach(fault -> faults.add("in the journal: " + fault));
        return faults;
    }

    /** @param wrong what was found elsewhere */
    DrillReport report(DrillSettings settings, List<DrillReport.Act> acts, Flood flood, Closures onChain,
            List<String> wrong) {
        Measurements payments = flood.measurements();
        List<String> faults = new ArrayList<>(wrong);
        faults.addAll(payments.wrong());
        faults.addAll(faults());
        return new DrillReport(settings.seed(), settings.nodes(), payments.settled(), payments.unpaid(), acts,
                Math.max(conservation.lostMsat(said), conservation.lostMsat(journal.balances())),
                channels.stream().mapToLong(this::htlcs).sum(), Math.max(onChain.all(), journal.closed()),
                flood.doubleForwards(), onChain.revoked(), faults, null);
    }

    private int htlcs(SyntheticChannel channel) {
        int ofHub = Math.max(journal.balances().get(channel.point()).getHtlcs(),
                said.getOrDefault(channel.point(), ChannelBalanceMsat.getDefaultInstance()).getHtlcs());
        return Math.max(channel.htlcs(), ofHub);
    }
}
