package lnhub.ops.command;

import lnhub.ops.walletrpc.LeaseOutputRequest;
import lnhub.ops.walletrpc.ListLeasesRequest;
import lnhub.ops.walletrpc.ReleaseOutputRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Coins that are kept for programs; lncli has them below {@code wallet}. */
final class LeaseVerbs {
    /** Under which the node leases coins when nobody gives an id. */
    private static final String USUAL_ID = "ede19a92ed321a4705f8a1cccc1d4f6182545d4bb4fae08bd5937831b7e38f98";

    private LeaseVerbs() {
    }

    @Command(name = "leaseoutput", description = "Keep a coin out of everything that the wallet pays.")
    static final class LeaseOutput extends Verb {
        @Option(names = "--outpoint", required = true, paramLabel = "TXID:INDEX")
        private String outpoint;
        @Option(names = "--lockid", required = true, paramLabel = "HEX", description = "32 bytes; the same free it")
        private String id;
        @Option(names = "--expiry", paramLabel = "SECONDS", description = "at most 3600 (default: 600)")
        private long expiry;
        @Option(names = "--no_expiry", description = "until it is released or spent")
        private boolean noExpiry;

        @Override
        int ask(NodeClient node) {
            return print(node.walletKit().leaseOutput(LeaseOutputRequest.newBuilder().setId(bytes("--lockid", id))
                    .setOutpoint(coin(outpoint)).setExpirationSeconds(expiry).setNoExpiry(noExpiry).build()));
        }
    }

    @Command(name = "releaseoutput", description = "Give such a coin back to the wallet.")
    static final class ReleaseOutput extends Verb {
        @Parameters(arity = "0..1", paramLabel = "TXID:INDEX")
        private String outpoint;
        @Option(names = "--outpoint", paramLabel = "TXID:INDEX")
        private String outpointFlag;
        @Option(names = "--lockid", paramLabel = "HEX", description = "of its lease (default: that of psbt fund)")
        private String id = USUAL_ID;

        @Override
        int ask(NodeClient node) {
            return print(node.walletKit().releaseOutput(ReleaseOutputRequest.newBuilder()
                    .setId(bytes("--lockid", id))
                    .setOutpoint(coin(either(outpoint, outpointFlag, "TXID:INDEX"))).build()));
        }
    }

    @Command(name = "listleases", description = "List these coins.")
    static final class ListLeases extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.walletKit().listLeases(ListLeasesRequest.getDefaultInstance()));
        }
    }
}
