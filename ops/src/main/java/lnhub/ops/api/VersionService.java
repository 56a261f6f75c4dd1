package lnhub.ops.api;

import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Set;
import lnhub.actors.api.NodeApi;
import lnhub.ops.verrpc.Version;
import lnhub.ops.verrpc.VersionRequest;
import lnhub.ops.verrpc.VersionerGrpc;

/**
 * Tells clients of lnd what they can ask for. The numbers are those of the lnd whose calls, fields and words ours are;
 * the text is the hub's own version. Without a commit: clients look that up among lnd's.
 */
final class VersionService extends VersionerGrpc.VersionerImplBase {
    static final int LND_MINOR = 21;
    /**
     * Services that lnd has only when it was built with a tag of their name. Not signrpc, of which there is a part
     * only: Loop looks for that tag, and would begin swaps that it cannot sign for.
     */
    private static final Set<String> OPTIONAL = Set.of("autopilotrpc", "chainrpc", "invoicesrpc", "peersrpc",
            "walletrpc", "watchtowerrpc", "wtclientrpc");

    private final NodeApi node;

    VersionService(NodeApi node) {
        this.node = node;
    }

    @Override
    public void getVersion(VersionRequest request, StreamObserver<Version> caller) {
        Answers.one(caller, node::info, info -> Version.newBuilder().setVersion(info.version()).setAppMinor(LND_MINOR)
                .addAllBuildTags(buildTags()).build());
    }

    private static List<String> buildTags() {
        return UnknownMethods.SERVICES.stream().map(service -> service.getName().replaceAll("\\..*", ""))
                .filter(OPTIONAL::contains).distinct().sorted().toList();
    }
}
