package lnhub.ops.command;

import java.util.ArrayList;
import java.util.List;
import lnhub.ops.peersrpc.NodeAnnouncementUpdateRequest;
import lnhub.ops.peersrpc.UpdateAction;
import lnhub.ops.peersrpc.UpdateAddressAction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** What other nodes hear of this one. */
final class PeersVerbs {
    private PeersVerbs() {
    }

    /** As lncli has them, below one verb. */
    @Command(name = "peers", description = "What other nodes hear of this one.",
            subcommands = UpdateNodeAnnouncement.class)
    static final class Peers {
        @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
        private boolean help;
    }

    @Command(name = "updatenodeannouncement",
            description = "Change what the node says of itself, until it is started again.")
    static final class UpdateNodeAnnouncement extends Verb {
        @Option(names = "--address_add", paramLabel = "HOST:PORT", description = "announce this address, too")
        private List<String> added = new ArrayList<>();
        @Option(names = "--address_remove", paramLabel = "HOST:PORT", description = "announce it no more")
        private List<String> removed = new ArrayList<>();
        @Option(names = "--alias", description = "the node's name", converter = Arguments.Verbatim.class)
        private String alias = "";
        @Option(names = "--color", paramLabel = "#RRGGBB", description = "the node's colour")
        private String color = "";

        @Override
        int ask(NodeClient node) {
            NodeAnnouncementUpdateRequest.Builder request = NodeAnnouncementUpdateRequest.newBuilder().setAlias(alias)
                    .setColor(color);
            added.forEach(address -> request.addAddressUpdates(UpdateAddressAction.newBuilder()
                    .setAction(UpdateAction.ADD).setAddress(address)));
            removed.forEach(address -> request.addAddressUpdates(UpdateAddressAction.newBuilder()
                    .setAction(UpdateAction.REMOVE).setAddress(address)));
            return print(node.peers().updateNodeAnnouncement(request.build()));
        }
    }
}
