package lnhub.actors.fees;

import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.directory.Tables;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.gossip.GraphView;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.routing.fees.FeeSettings;

/**
 * What the fee engine needs of the node.
 *
 * @param clock of the engine alone. The forwarding history and former fees go by the system's
 * @param states of the channels of all processes
 */
public record FeeServices(FeeSettings settings, InstantSource clock, Tables tables, KryoCodec codec,
        NodeChannels channels, Supplier<CompletionStage<List<ShownChannel>>> states, GraphView graph) {
}
