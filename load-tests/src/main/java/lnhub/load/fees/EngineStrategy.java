package lnhub.load.fees;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import lnhub.load.market.Account;
import lnhub.load.market.Peer;
import lnhub.load.market.SimulatedHub;
import lnhub.load.market.Strategy;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.fees.FeeDecision;
import lnhub.routing.fees.FeeEngine;
import lnhub.routing.fees.FeeSettings;
import lnhub.routing.fees.PeerSignals;
import lnhub.routing.fees.Rebalance;
import lnhub.routing.fees.RebalanceCosts;
import lnhub.routing.fees.Traffic;
import lnhub.routing.forward.RelayPolicy;

/** The hub's {@link FeeEngine} in the mode auto, switched on at a node that has had the default fee and no traffic. */
final class EngineStrategy implements Strategy {
    /** The engine takes the time 0 for "never". */
    private static final Duration START = Duration.ofDays(20_000);

    private final FeeSettings settings;
    private final List<Known> known = new ArrayList<>();
    private final Map<PublicKey, Integer> places = new HashMap<>();
    private final List<RebalanceCosts.Cost> costs = new ArrayList<>();
    private FeeEngine.State state = FeeEngine.State.FIRST;

    /** A peer under the names that the engine uses. */
    private static final class Known {
        private final PublicKey id;
        private final ChannelRef channel;
        private final OptionalLong othersPpm;
        private final long returnPpm;
        private Traffic total = Traffic.NONE;
        private PeerSignals.Control control = PeerSignals.Control.DEFAULT;

        Known(Peer peer) {
            byte[] number = ByteBuffer.allocate(32).putInt(28, peer.node() + 1).array();
            id = PrivateKey.wrap(number).publicKey();
            channel = new ChannelRef(Bytes32.wrap(number));
            othersPpm = PeerSignals.cheapestTenthPpm(peer.competing().stream().map(edge ->
                    new PeerSignals.Offer(edge.policy().feeProportionalMillionths(), edge.capacityMsat())).toList());
            returnPpm = peer.incoming().stream().mapToLong(edge -> edge.policy().feeProportionalMillionths()).min()
                    .orElseThrow();
        }
    }

    /** All other settings are the defaults. */
    EngineStrategy(boolean rebalance) {
        FeeSettings defaults = FeeSettings.DEFAULT;
        this.settings = new FeeSettings(FeeSettings.Mode.AUTO, defaults.floorPpm(), defaults.ceilingPpm(), rebalance,
                defaults.dailyBudgetMsat());
    }

    @Override
    public RelayPolicy opening(Peer peer) {
        return peer.policy(Baselines.BASE_MSAT, Baselines.DEFAULT_PPM);
    }

    @Override
    public void adjust(SimulatedHub hub) {
        if (known.isEmpty()) {
            hub.peers().forEach(peer -> known.add(new Known(peer)));
            known.forEach(peer -> places.put(peer.id, places.size()));
        }
        long nowMs = START.plusHours(hub.hour()).toMillis();
        RebalanceCosts spent = new RebalanceCosts(costs, nowMs);
        FeeEngine.Round round = FeeEngine.round(state, IntStream.range(0, known.size())
                .mapToObj(peer -> signals(hub, peer, spent)).toList(), spent, settings, nowMs);
        state = round.state();
        for (FeeDecision decision : round.decisions()) {
            int peer = places.get(decision.peer());
            hub.announce(peer, decision.after(), FeeEngine.FORMER_ACCEPTED_FOR);
            known.get(peer).control = PeerSignals.Control.ENGINE;
        }
        round.rebalances().forEach(rebalance -> pay(hub, rebalance, nowMs));
    }

    private PeerSignals signals(SimulatedHub hub, int place, RebalanceCosts spent) {
        Known peer = known.get(place);
        Account account = hub.account(place);
        Traffic before = peer.total;
        peer.total = new Traffic(account.inMsat(), account.outMsat(), account.forwardsOut(), account.feesMsat());
        Peer channels = hub.peers().get(place);
        return new PeerSignals(peer.id, true, List.of(new PeerSignals.Channel(peer.channel, channels.capacityMsat(),
                account.sendableMsat(), channels.largest().capacityMsat(), hub.policy(place), peer.control)),
                peer.total.minus(before), peer.othersPpm, peer.returnPpm, spent.paidPpm(peer.id));
    }

    private void pay(SimulatedHub hub, Rebalance rebalance, long nowMs) {
        for (PublicKey source : rebalance.sources()) {
            OptionalLong feeMsat = hub.rebalance(places.get(source), places.get(rebalance.target()),
                    rebalance.amountMsat(), rebalance.maxFeeMsat());
            if (feeMsat.isPresent()) {
                costs.add(new RebalanceCosts.Cost(nowMs, rebalance, feeMsat));
                return;
            }
        }
    }
}
