package lnhub.ops.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import lnhub.ops.access.Bakery;
import lnhub.ops.access.Macaroon;
import lnhub.ops.hubrpc.RotateMacaroonsRequest;
import lnhub.ops.hubrpc.RotateMacaroonsResponse;
import lnhub.ops.lnrpc.BakeMacaroonRequest;
import lnhub.ops.lnrpc.DeleteMacaroonIDRequest;
import lnhub.ops.lnrpc.ListMacaroonIDsRequest;
import lnhub.ops.lnrpc.ListPermissionsRequest;
import lnhub.ops.lnrpc.MacaroonId;
import lnhub.ops.lnrpc.MacaroonPermission;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Who may use the API for what. */
final class MacaroonVerbs {
    private MacaroonVerbs() {
    }

    @Command(name = "bakemacaroon", description = "Make a macaroon that allows only what you name.")
    static final class BakeMacaroon extends Verb {
        @Parameters(arity = "1..*", paramLabel = "ENTITY:ACTION",
                description = "such as info:read, or uri:/lnrpc.Lightning/GetInfo for one call")
        private List<String> permissions;
        @Option(names = "--root_key_id", description = "deleting this id ends the macaroon (default: 0, which only"
                + " rotatemacaroons ends)")
        private long rootKeyId;
        @Mixin
        private MacaroonConditions conditions;
        @Option(names = "--allow_external_permissions", description = "permissions that the node does not know")
        private boolean external;
        @Option(names = "--save_to", paramLabel = "FILE", description = "write it there, not to the terminal")
        private Path file;

        @Override
        int ask(NodeClient node) {
            var request = BakeMacaroonRequest.newBuilder().setRootKeyId(rootKeyId)
                    .setAllowExternalPermissions(external);
            permissions.forEach(permission -> request.addPermissions(permission(permission)));
            UnaryOperator<Macaroon> narrowed = conditions.read(this);
            Macaroon baked = Macaroon.decode(
                    HexFormat.of().parseHex(node.lightning().bakeMacaroon(request.build()).getMacaroon()));
            return give(this, narrowed.apply(baked), file);
        }

        private MacaroonPermission permission(String text) {
            int colon = text.indexOf(':');
            if (colon < 1) {
                throw wrong("a permission must be ENTITY:ACTION, got " + text);
            }
            return MacaroonPermission.newBuilder().setEntity(text.substring(0, colon))
                    .setAction(text.substring(colon + 1)).build();
        }
    }

    /** @param file null: it is printed */
    private static int give(LocalVerb verb, Macaroon macaroon, Path file) {
        if (file == null) {
            verb.line("%s", HexFormat.of().formatHex(macaroon.encode()));
            return ExitCode.OK;
        }
        int saved = verb.save(file, macaroon.encode(), true);
        return saved == ExitCode.OK ? verb.print(Map.of("saved_to", file.toString())) : saved;
    }

    /** @param given all of it in hexadecimal, or the name of a file. It is a secret, and not repeated */
    private static Macaroon read(LocalVerb verb, String given) {
        try {
            boolean isFile = !given.matches("[0-9a-fA-F]+") || Files.exists(Path.of(given));
            return Macaroon.decode(isFile ? Files.readAllBytes(Path.of(given)) : HexFormat.of().parseHex(given));
        } catch (IOException unreadable) {
            throw verb.wrong("the macaroon cannot be read: " + unreadable);
        } catch (IllegalArgumentException none) {
            throw verb.wrong("that is no macaroon: " + none.getMessage());
        }
    }

    @Command(name = "constrainmacaroon", description = "Let a macaroon hold only under more conditions. No node is"
            + " asked, and the one that was there still holds as it did.")
    static final class ConstrainMacaroon extends LocalVerb {
        @Parameters(index = "0", paramLabel = "MACAROON", description = "a file with it, or itself in hexadecimal")
        private String given;
        @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "write it there, not to the"
                + " terminal")
        private Path file;
        @Mixin
        private MacaroonConditions conditions;

        @Override
        public Integer call() {
            if (conditions.isEmpty()) {
                throw wrong("a condition is missing: --timeout, --ip_address or --ip_range");
            }
            return give(this, conditions.read(this).apply(read(this, given)), file);
        }
    }

    @Command(name = "printmacaroon", description = "Show what a macaroon allows, and when. No node is asked.")
    static final class PrintMacaroon extends LocalVerb {
        @Parameters(arity = "0..1", paramLabel = "MACAROON", description = "itself in hexadecimal, or a file with it")
        private String given;
        @Option(names = "--macaroon_file", paramLabel = "FILE", description = "one with it")
        private String file;

        @Override
        public Integer call() {
            Macaroon macaroon = read(this, either(given, file, "MACAROON"));
            Map<String, Object> shown = new LinkedHashMap<>();
            shown.put("version", Macaroon.VERSION);
            shown.put("location", macaroon.location());
            MacaroonId id = id(macaroon);
            shown.put("root_key_id", id.getStorageId().toStringUtf8());
            shown.put("permissions", id.getOpsList().stream().flatMap(allowed -> allowed.getActionsList().stream()
                    .map(action -> allowed.getEntity() + ":" + action)).toList());
            shown.put("caveats", macaroon.caveats().stream().map(caveat ->
                    new String(caveat.toArray(), StandardCharsets.UTF_8)).toList());
            return print(shown);
        }

        private MacaroonId id(Macaroon macaroon) {
            try {
                return Bakery.id(macaroon);
            } catch (IllegalArgumentException another) {
                throw wrong("the macaroon is not one of a Lightning node: " + another.getMessage());
            }
        }
    }

    @Command(name = "listmacaroonids", description = "List the root keys that macaroons were made with.")
    static final class ListMacaroonIds extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.lightning().listMacaroonIDs(ListMacaroonIDsRequest.getDefaultInstance()));
        }
    }

    @Command(name = "deletemacaroonid", description = "End all macaroons that were made with a root key.")
    static final class DeleteMacaroonId extends Verb {
        @Parameters(paramLabel = "ROOT_KEY_ID", description = "as listmacaroonids shows it")
        private String rootKeyId;

        @Override
        int ask(NodeClient node) {
            if (!rootKeyId.matches("[0-9]{1,19}")) {
                throw wrong("ROOT_KEY_ID must be a number, got " + rootKeyId);
            }
            return print(node.lightning().deleteMacaroonID(DeleteMacaroonIDRequest.newBuilder()
                    .setRootKeyId(Long.parseUnsignedLong(rootKeyId)).build()));
        }
    }

    @Command(name = "rotatemacaroons", description = "Revoke all macaroons of root key 0, and write new files in every"
            + " process's data folder.")
    static final class RotateMacaroons extends Verb {
        @Override
        int ask(NodeClient node) {
            RotateMacaroonsResponse answer = node.hub().rotateMacaroons(RotateMacaroonsRequest.getDefaultInstance());
            if (answer.getOtherRootKeyIdsCount() > 0) {
                progress("The macaroons of other root keys still hold. After a leak of admin.macaroon end them too,"
                        + " with deletemacaroonid: they may have been baked with it.");
            }
            return print(answer);
        }
    }

    @Command(name = "listpermissions", description = "Show what a macaroon must allow for each call.")
    static final class ListPermissions extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.lightning().listPermissions(ListPermissionsRequest.getDefaultInstance()));
        }
    }
}
