package lnhub.ops.access;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import lnhub.protocol.units.Bytes32;

/**
 * What guards a node's API: the certificate that it shows, and the macaroons that it asks for.
 *
 * @param plaintextHere whether programs of this machine may come over gRPC without either
 */
public record ServerAccess(ServerIdentity identity, Bakery bakery, MacaroonFiles macaroons, boolean plaintextHere)
        implements AutoCloseable {
    /**
     * Reads what lies in the data folder, and makes what is missing there.
     *
     * @param network as lnd names it
     * @param names   by which clients know the server: host names and addresses
     * @param secrets one for each purpose, the same for all processes of a node
     */
    public static ServerAccess open(Path folder, String network, List<String> names,
            Function<String, Bytes32> secrets, KeyIds ids) throws IOException {
        InstantSource clock = InstantSource.system();
        ServerIdentity identity = ServerIdentity.open(folder, secrets.apply("tls"), names, !ids.areShared(), clock);
        Bakery bakery = new Bakery(new RootKeys(secrets.apply("macaroons"), ids), clock);
        return new ServerAccess(identity, bakery,
                MacaroonFiles.open(DataFiles.networks(folder).resolve(network), bakery, clock), false);
    }

    /** The same, open to programs of this machine or not. */
    public ServerAccess plaintextHere(boolean allowed) {
        return new ServerAccess(identity, bakery, macaroons, allowed);
    }

    @Override
    public void close() {
        bakery.keys().close();
    }
}
