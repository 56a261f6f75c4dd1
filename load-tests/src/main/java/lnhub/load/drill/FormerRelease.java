package lnhub.load.drill;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Path;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.persistence.tables.Release;

/** An upgrade from the build of an earlier commit to this one. That build's own decoder judges what is stored. */
final class FormerRelease implements Releases {
    private final HubProcess.Program program;
    private final URLClassLoader classes;
    private final int clusterVersion;
    private final Object codec;
    private final Method decode;

    /** @param launcher the hub-node/bin/hub of a checkout that is built */
    FormerRelease(Path launcher) throws IOException {
        program = HubProcess.Program.launchedBy(launcher);
        clusterVersion = clusterVersion(launcher);
        classes = classes(launcher);
        try {
            Object registry = classes.loadClass("lnhub.actors.node.NodeRegistry").getMethod("create").invoke(null);
            codec = classes.loadClass("lnhub.persistence.kryo.KryoCodec").getConstructor(registry.getClass())
                    .newInstance(registry);
            decode = codec.getClass().getMethod("decode", byte[].class);
        } catch (ReflectiveOperationException broken) {
            classes.close();
            throw new IOException("the former release cannot be loaded", broken);
        }
    }

    /** @throws IllegalArgumentException if that build cannot run beside this one */
    static void requireCompatible(Path launcher) {
        int version = clusterVersion(launcher);
        if (version < Release.OWN.oldestClusterVersion() || version > Release.OWN.clusterVersion()) {
            throw new IllegalArgumentException("that commit has cluster version " + version + ", and this build runs"
                    + " only beside " + Release.OWN.oldestClusterVersion() + " or " + Release.OWN.clusterVersion());
        }
    }

    /** 0 for the builds that had none. */
    private static int clusterVersion(Path launcher) {
        try (URLClassLoader build = classes(launcher)) {
            Class<?> release = build.loadClass("lnhub.persistence.tables.Release");
            return (Integer) release.getMethod("clusterVersion").invoke(release.getField("OWN").get(null));
        } catch (ClassNotFoundException older) {
            return 0;
        } catch (IOException | ReflectiveOperationException broken) {
            throw new IllegalArgumentException("the build of " + launcher + " cannot be loaded: " + broken, broken);
        }
    }

    private static URLClassLoader classes(Path launcher) throws IOException {
        return ClassPaths.loader(ClassPaths.expand(launcher.getParent().resolveSibling("target/lib") + "/*"));
    }

    @Override
    public HubProcess.Program former() {
        return program;
    }

    @Override
    public HubProcess.Program next() {
        return HubProcess.Program.own();
    }

    @Override
    public boolean raisesClusterVersion() {
        return clusterVersion < Release.OWN.clusterVersion();
    }

    @Override
    public boolean isReadByFormer(byte[] stored) {
        try {
            decode.invoke(codec, (Object) stored);
            return true;
        } catch (InvocationTargetException refused) {
            return false;
        } catch (IllegalAccessException broken) {
            throw new IllegalStateException("the former release's decoder cannot be called", broken);
        }
    }

    @Override
    public byte[] readable(byte[] stored) {
        return stored;
    }

    /** A real release need not change any format that a forward uses. */
    @Override
    public void awaitNewFormats(Upgrade upgrade, Stage stage) throws IOException {
        stage.note(upgrade.isJournalReadByFormer() ? "the journal has no record of a new format"
                : "the journal has records of the next release");
    }

    @Override
    public void close() throws IOException {
        classes.close();
    }
}
