package lnhub.ops.command;

import java.net.URI;
import java.util.HexFormat;
import java.util.function.UnaryOperator;
import lnhub.ops.access.Macaroon;
import lnhub.ops.access.Permission;
import lnhub.ops.hubrpc.PageGrpc;
import lnhub.ops.lnrpc.BakeMacaroonRequest;
import lnhub.ops.lnrpc.MacaroonPermission;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A link to the status page, with a macaroon that allows the page's calls and no others. */
@Command(name = "page", description = "Print a link to the status page. Whoever has it can read the page.")
public final class PageLink extends Verb {
    private static final String HOST_AND_PORT = "([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+]):[0-9]{1,5}";
    private static final String LOOPBACK = "(?i)(localhost|127(\\.[0-9]+){3}|\\[::1]):[0-9]+";

    @Option(names = "--restserver", paramLabel = "HOST:PORT", description = "where the browser reaches the REST port"
            + " (default: what node.json in the data folder says)")
    private String restServer;
    @Mixin
    private MacaroonConditions conditions;

    PageLink() {
    }

    /** @param rest host and port, on this machine */
    public static URI onLoopback(NodeClient node, String rest) {
        return link(node, "http://" + rest, UnaryOperator.identity());
    }

    @Override
    int ask(NodeClient node) {
        String rest = (restServer != null ? restServer : options().restServer().orElseThrow(() ->
                wrong("with --rpcserver, or without node.json in the data folder, --restserver is needed")))
                .replace("[0:0:0:0:0:0:0:1]", "[::1]");
        if (!rest.matches(HOST_AND_PORT)) {
            throw wrong("--restserver must be HOST:PORT, got " + rest);
        }
        // In a container, which listens on all addresses, the browser is no loopback client and needs TLS.
        String origin = rest.matches(LOOPBACK) ? "http://" + rest
                : "https://" + rest.replaceFirst(NodeOptions.ALL_ADDRESSES, "localhost:");
        line("%s", link(node, origin, conditions.read(this)));
        return ExitCode.OK;
    }

    /** The macaroon is in the fragment, which browsers put into no request and no Referer header. */
    private static URI link(NodeClient node, String origin, UnaryOperator<Macaroon> narrowed) {
        var request = BakeMacaroonRequest.newBuilder();
        PageGrpc.getServiceDescriptor().getMethods().forEach(method -> request.addPermissions(MacaroonPermission
                .newBuilder().setEntity(Permission.CALL).setAction("/" + method.getFullMethodName())));
        Macaroon baked = Macaroon.decode(
                HexFormat.of().parseHex(node.lightning().bakeMacaroon(request.build()).getMacaroon()));
        return URI.create(origin + "/#macaroon=" + HexFormat.of().formatHex(narrowed.apply(baked).encode()));
    }
}
