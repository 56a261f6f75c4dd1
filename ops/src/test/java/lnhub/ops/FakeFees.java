package lnhub.ops;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.FeeApi;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.fees.FeeDecision;
import lnhub.routing.fees.FeeSettings;
import lnhub.routing.fees.Flow;
import lnhub.routing.fees.Inputs;
import lnhub.routing.fees.PeerSignals;
import lnhub.routing.fees.Rebalance;
import lnhub.routing.fees.Rule;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;

/** The engine has raised the fee of the node's channel once, and has refilled it. */
record FakeFees(FakeNode node) implements FeeApi {
    private static final ChannelRef REF = new ChannelRef(FakeNode.HASH);
    private static final RelayPolicy RAISED = new RelayPolicy(1_000, 520, 80, 1, 250_000_000, new InboundFee(0, -120));
    private static final Flow FLOW = new Flow(10_000_000, 110_000_000, 44_000);
    private static final Decided DECIDED = new Decided(FakeNode.TIME, true, new FeeDecision(REF, FakeNode.PEER,
            List.of(Rule.SCARCE, Rule.VALVE), new Inputs(1_000_000_000, 200_000_000, FLOW, FLOW, 300, 250), 400, 120,
            new RelayPolicy(1_000, 400, 80, 1, 1_000_000_000), RAISED),
            Optional.of(new Result(FakeNode.TIME.plus(Duration.ofDays(2)), 3, 50_000_000, 29_000)));
    private static final ChannelFees CHANNEL = new ChannelFees(FakeNode.SCID, FakeNode.PEER, new PeerSignals.Channel(
            REF, 1_000_000_000, 150_000_000, 1_000_000_000, RAISED, PeerSignals.Control.ENGINE), Optional.of(DECIDED));
    private static final List<Sample> SAMPLES = List.of(
            new Sample(FakeNode.TIME.minus(Duration.ofDays(1)), 400, 600_000_000, 9, 300_000_000, 129_000),
            new Sample(FakeNode.TIME, 520, 200_000_000, 7, 400_000_000, 167_000),
            new Sample(FakeNode.TIME.plus(Duration.ofDays(2)), 520, 150_000_000, 3, 50_000_000, 29_000));

    @Override
    public CompletionStage<Overview> overview() {
        return node.answer("fees", new Overview(new FeeSettings(FeeSettings.Mode.AUTO, 10, 5_000, true, 10_000_000),
                Optional.of(FakeNode.TIME), List.of(CHANNEL), 12_000, List.of(new Rebalanced(FakeNode.TIME,
                        FakeNode.HASH, new Rebalance(FakeNode.PEER, List.of(FakeNode.ID), 100_000_000, 280, 30, 25_000),
                        OptionalLong.of(12_000), false))));
    }

    @Override
    public CompletionStage<Explanation> explain(ShortChannelId channel) {
        return node.answer("explain " + channel, new Explanation(CHANNEL, List.of(DECIDED), SAMPLES));
    }

    @Override
    public CompletionStage<List<Sample>> samples(ShortChannelId channel) {
        return CompletableFuture.completedFuture(SAMPLES);
    }

    @Override
    public CompletionStage<List<ChannelFees>> pin(Optional<ShortChannelId> channel, boolean pinned) {
        return node.answer((pinned ? "pin " : "unpin ") + channel.map(Object::toString).orElse("all"),
                List.of(CHANNEL));
    }

    @Override
    public CompletionStage<ChannelFees> undo(ShortChannelId channel) {
        return node.answer("undo " + channel, CHANNEL);
    }
}
