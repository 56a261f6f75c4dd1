package lnhub.actors.node;

import java.util.function.UnaryOperator;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.tables.Release;

/** Rewrites a record of the drill's next release for the release before: the drill itself is that one. */
public final class Downcast implements UnaryOperator<byte[]> {
    private final KryoCodec reader = new KryoCodec(NodeRegistry.create());
    private final KryoCodec writer =
            new KryoCodec(NodeRegistry.create(new ClusterVersion(Release.OWN.clusterVersion() - 1)));

    @Override
    public byte[] apply(byte[] stored) {
        return writer.encode(reader.decode(stored));
    }
}
