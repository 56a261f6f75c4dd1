package lnhub.ops.command;

import com.google.protobuf.ByteString;
import lnhub.ops.wtclientrpc.AddTowerRequest;
import lnhub.ops.wtclientrpc.DeactivateTowerRequest;
import lnhub.ops.wtclientrpc.GetTowerInfoRequest;
import lnhub.ops.wtclientrpc.ListTowersRequest;
import lnhub.ops.wtclientrpc.PolicyRequest;
import lnhub.ops.wtclientrpc.PolicyType;
import lnhub.ops.wtclientrpc.RemoveTowerRequest;
import lnhub.ops.wtclientrpc.StatsRequest;
import lnhub.ops.wtclientrpc.TerminateSessionRequest;
import lnhub.protocol.units.PastedText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hub wtclient}, as lncli has it. */
final class WatchtowerVerbs {
    private WatchtowerVerbs() {
    }

    @Command(name = "wtclient", description = "Send revoked channel states to watchtowers.", subcommands = {Add.class,
        Remove.class, Deactivate.class, Towers.class, OneTower.class, Stats.class, Policy.class, Session.class})
    static final class Client {
        @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
        private boolean help;
    }

    /** A verb that names a tower or a session. */
    abstract static class KeyVerb extends Verb {
        /** @param text a key, perhaps with an address behind it */
        final ByteString key(String text) {
            String hex = PastedText.strip(text).split("@", 2)[0];
            if (!hex.matches("[0-9a-fA-F]{66}")) {
                throw wrong("expected a public key of 66 hex digits, got " + hex);
            }
            return ByteString.fromHex(hex);
        }

        /** Empty if there is none. */
        final String address(String text) {
            String[] parts = PastedText.strip(text).split("@", 2);
            if (parts.length == 2 && parts[1].isEmpty()) {
                throw wrong("no address follows the @ in " + text);
            }
            return parts.length == 2 ? parts[1] : "";
        }
    }

    static final class SessionOptions {
        @Option(names = "--include_sessions", description = "list the sessions too")
        private boolean include;

        @Option(names = "--exclude_exhausted_sessions", description = "only sessions that still take states")
        private boolean onlyOpen;
    }

    @Command(name = "add", description = "Add a watchtower, or another address of one.")
    static final class Add extends KeyVerb {
        @Parameters(paramLabel = "PUBKEY@HOST[:PORT]", description = "the tower's key and address; the port is 9911")
        private String tower;

        @Override
        int ask(NodeClient node) {
            if (address(tower).isEmpty()) {
                throw wrong("the tower must be PUBKEY@HOST[:PORT], got " + tower);
            }
            return print(node.watchtowers().addTower(
                    AddTowerRequest.newBuilder().setPubkey(key(tower)).setAddress(address(tower)).build()));
        }
    }

    @Command(name = "remove", description = "Remove a watchtower, or one of its addresses.")
    static final class Remove extends KeyVerb {
        @Parameters(paramLabel = "PUBKEY[@HOST[:PORT]]", description = "with an address, only that is removed")
        private String tower;

        @Override
        int ask(NodeClient node) {
            return print(node.watchtowers().removeTower(
                    RemoveTowerRequest.newBuilder().setPubkey(key(tower)).setAddress(address(tower)).build()));
        }
    }

    @Command(name = "deactivate", description = "Stop using a watchtower until it is added again.")
    static final class Deactivate extends KeyVerb {
        @Parameters(paramLabel = "PUBKEY", description = "the tower's key")
        private String tower;

        @Override
        int ask(NodeClient node) {
            return print(node.watchtowers().deactivateTower(
                    DeactivateTowerRequest.newBuilder().setPubkey(key(tower)).build()));
        }
    }

    @Command(name = "towers", description = "List the watchtowers.")
    static final class Towers extends Verb {
        @Mixin
        private SessionOptions sessions;

        @Override
        int ask(NodeClient node) {
            return print(node.watchtowers().listTowers(ListTowersRequest.newBuilder()
                    .setIncludeSessions(sessions.include).setExcludeExhaustedSessions(sessions.onlyOpen).build()));
        }
    }

    @Command(name = "tower", description = "Show one watchtower.")
    static final class OneTower extends KeyVerb {
        @Parameters(paramLabel = "PUBKEY", description = "the tower's key")
        private String tower;

        @Mixin
        private SessionOptions sessions;

        @Override
        int ask(NodeClient node) {
            return print(node.watchtowers().getTowerInfo(GetTowerInfoRequest.newBuilder().setPubkey(key(tower))
                    .setIncludeSessions(sessions.include).setExcludeExhaustedSessions(sessions.onlyOpen).build()));
        }
    }

    @Command(name = "stats", description = "Count the states that were sent, that wait and that were dropped.")
    static final class Stats extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.watchtowers().stats(StatsRequest.getDefaultInstance()));
        }
    }

    @Command(name = "policy", description = "Show the size of new sessions and their feerate.")
    static final class Policy extends Verb {
        @Option(names = {"--anchor", "--legacy", "--taproot"}, description = "as lncli; there is only one policy")
        private boolean anyType;

        @Override
        int ask(NodeClient node) {
            return print(node.watchtowers().policy(
                    PolicyRequest.newBuilder().setPolicyType(PolicyType.ANCHOR).build()));
        }
    }

    @Command(name = "session", description = "Sessions with watchtowers.", subcommands = Terminate.class)
    static final class Session {
        @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
        private boolean help;
    }

    @Command(name = "terminate", description = "Send no more states in a session.")
    static final class Terminate extends KeyVerb {
        @Parameters(paramLabel = "ID", description = "as towers --include_sessions shows it")
        private String session;

        @Override
        int ask(NodeClient node) {
            return print(node.watchtowers().terminateSession(
                    TerminateSessionRequest.newBuilder().setSessionId(key(session)).build()));
        }
    }
}
