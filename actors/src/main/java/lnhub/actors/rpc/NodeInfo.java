package lnhub.actors.rpc;

import java.time.Instant;
import java.util.List;
import lnhub.actors.chain.Tip;
import lnhub.actors.directory.ChannelSummary;
import lnhub.actors.gossip.AnnouncementFields;
import lnhub.actors.services.NodeFacts;

/**
 * The state of the whole node.
 *
 * @param blockTime of the tip's header
 * @param walletCaughtUp whether the wallet has finished the scan with which it starts
 * @param peers how many are connected
 * @param uris nodeId@host:port
 */
public record NodeInfo(NodeFacts facts, AnnouncementFields announced, Tip tip, Instant blockTime, boolean syncedToChain,
        boolean walletCaughtUp, boolean syncedToGraph, List<ChannelSummary> channels, int peers, List<String> uris) {
    public int blockHeight() {
        return tip.height();
    }
}
