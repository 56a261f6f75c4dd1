package lnhub.load.drill;

import java.io.IOException;
import lnhub.node.sandbox.processes.HubProcess;

/** The two builds of an upgrade. One of them is the drill's own. */
sealed interface Releases extends AutoCloseable permits FormerRelease, NextRelease {
    /** What the cluster starts on. */
    HubProcess.Program former();

    HubProcess.Program next();

    /** False if both have one cluster version, so that there is nothing to commit. */
    boolean raisesClusterVersion();

    boolean isReadByFormer(byte[] stored);

    /** A stored record of either release, in bytes that the drill's own build reads. */
    byte[] readable(byte[] stored);

    /** After the commit: waits until the formats of the next release are seen in use, where the flood needs any. */
    void awaitNewFormats(Upgrade upgrade, Stage stage) throws IOException, InterruptedException;

    @Override
    void close() throws IOException;
}
