package lnhub.load.benchmark;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import lnhub.actors.node.NodeRegistry;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.onion.OnionBuilder;
import lnhub.protocol.onion.OnionPeeler;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.routing.path.PathFinder;
import lnhub.routing.path.RouteRequest;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** A commitment here has ten HTLCs more than the one before. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class HotPieces {
    private static final int HTLCS = 10;

    private final PrivateKey key = PrivateKey.wrap(Hashes.sha256(new byte[] {1}).toArray());
    private final Bytes32 hash = Hashes.sha256(new byte[] {2});
    private final Bytes onion = OnionBuilder.build(PrivateKey.wrap(Hashes.sha256(new byte[] {3}).toArray()),
            List.of(key.publicKey(), key.publicKey()),
            List.of(new HopPayload.Forward(ShortChannelId.of(1, 1, 1), 1, 1).encode(),
                    new HopPayload.Final(1, 1, Optional.empty(), 1, Optional.empty(), Optional.empty()).encode()),
            hash).onion();
    private final BusyChannel channel = new BusyChannel(HTLCS);
    private final CommitmentSigned signed = channel.sign();
    private final KryoCodec codec = new KryoCodec(NodeRegistry.create());
    private final Event.Recorded event = new Event.Recorded(List.of(new Event.CommitmentReceived(channel.heard,
            signed.signature(), signed.htlcSignatures(), 1)));
    private final byte[] stored = codec.encode(event);
    private final SmallNetwork network = new SmallNetwork(1);
    private final PathFinder paths = PathFinder.of(network.graph());
    private final RouteRequest request = network.request();

    @Benchmark
    public Object onionPeeled() {
        return OnionPeeler.peel(key, onion, hash);
    }

    @Benchmark
    public Object commitmentBuilt() {
        return CommitmentTransactions.remote(channel.ofPayer.proposing(channel.proposed, List.of()),
                channel.ofPayer.remote().nextPoint(), 1, View.REMOTE_NEXT);
    }

    @Benchmark
    public Object commitmentSigned() {
        return channel.sign();
    }

    @Benchmark
    public boolean commitmentVerified() {
        return channel.isRight(signed);
    }

    @Benchmark
    public byte[] eventWritten() {
        return codec.encode(event);
    }

    @Benchmark
    public Object eventReadBack() {
        return codec.decode(stored);
    }

    @Benchmark
    public Object pathFound() {
        return paths.find(request);
    }
}
