package lnhub.ops.api;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.actors.directory.NodeMember;

/** Which releases run the node, and the commit that ends an upgrade. */
public interface Upgrades {
    /** @param build its version and commit */
    record Running(String build, int clusterVersion) {
    }

    record Commit(int previousVersion, int clusterVersion) {
    }

    /** The cluster version that is committed. Never blocks. */
    int committed();

    /** Whether every process that can run follows a rotation of root key 0. Never blocks. */
    boolean allowsMacaroonRotation();

    /** Of the process with that address among the node's members, if it is known by now. Never blocks. */
    Optional<Running> running(NodeMember member);

    /** Fails with {@link lnhub.actors.api.Refused} while processes of two releases run. */
    CompletionStage<Commit> commit();
}
