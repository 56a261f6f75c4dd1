package lnhub.actors.rpc;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.forward.PolicyUpdate;
import lnhub.actors.forward.StoredPolicy;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.persistence.kryo.Capability;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.forward.ForwardLimits;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.graph.Direction;

/** What we ask for forwarding, and what it has brought. */
public record PolicyCalls(ApiServices services) {
    private static final Executor NEXT_LOOK = CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS);
    /** Three seconds. */
    private static final int LOOKS = 150;

    public record FeeReport(List<NodeChannel> channels, long dayFeesMsat, long weekFeesMsat, long monthFeesMsat) {
    }

    /**
     * In millionths of the amount.
     *
     * @param theirsPpm empty until the peer has announced it
     * @param pinned whether the fee engine leaves ours alone
     */
    public record FeeRates(long oursPpm, OptionalLong theirsPpm, boolean pinned, InboundFee inbound) {
    }

    /**
     * A policy takes effect once it is stored, so that a restart does not undo what peers were told.
     *
     * @param funding of the channel to change; empty: all
     * @return those that could not be changed, with the reason
     */
    public CompletionStage<Map<OutPoint, String>> update(Optional<OutPoint> funding, PolicyUpdate update) {
        check(update);
        Map<OutPoint, String> failures = new LinkedHashMap<>();
        Map<ChannelRef, StoredPolicy> changes = new LinkedHashMap<>();
        NodeChannels all = services.channels().all();
        return services.tables().ask(() -> {
            // Under the lock of all writers of policies, so that no value of a concurrent update is undone.
            synchronized (services.tables().policies()) {
                if (update.isPartial()) {
                    // Another process may have stored a value that is to stay.
                    services.tables().loadPolicies(all);
                }
                List<NodeChannel> channels = all.all().stream().filter(c -> funding.map(c::isAt).orElse(true)).toList();
                if (funding.isEmpty()) {
                    services.tables().requireAll(channels);
                } else if (channels.isEmpty()) {
                    failures.put(funding.get(), "no open channel has this funding output");
                }
                for (NodeChannel channel : channels) {
                    reason(all.withoutEngine(channel), update).or(() -> undoneByEngine(channel, update))
                            .ifPresentOrElse(reason -> failures.put(channel.funding().outPoint(), reason),
                                    () -> changes.put(channel.ref(), changed(channel, update)));
                }
                services.tables().store(all, changes);
                return channels;
            }
        }).thenCompose(channels -> shown(channels, changes, LOOKS)).thenApply(_ -> failures);
    }

    /**
     * Tools read the graph right after the answer: Balance of Satoshis waits two minutes when it finds the old fee. The
     * policy is in force whatever gossip does, so that is waited for only briefly.
     */
    private CompletableFuture<Void> shown(List<NodeChannel> channels, Map<ChannelRef, StoredPolicy> changes,
            int looks) {
        List<NodeChannel> behind = channels.stream().dropWhile(channel -> !changes.containsKey(channel.ref())
                || inGraph(channel).map(RelayPolicy::of)
                        .map(channel.possible(changes.get(channel.ref()).policy())::equals).orElse(true)).toList();
        CompletableFuture<Void> now = CompletableFuture.completedFuture(null);
        return behind.isEmpty() || looks == 0 ? now
                : now.thenComposeAsync(_ -> shown(behind, changes, looks - 1), NEXT_LOOK);
    }

    private Optional<ChannelUpdate> inGraph(NodeChannel ours) {
        return services.graph().channel(ours.shortChannelId())
                .flatMap(channel -> channel.direction(channel.nodeId(0).equals(ours.peer()) ? 1 : 0))
                .map(Direction::update).or(() -> services.ownUpdate(ours.shortChannelId()));
    }

    /** Stored first, as a policy is. The order lets the call end only when the channel's process knows. */
    CompletionStage<Void> setDisabled(ChannelRef ref, boolean disabled) {
        return services.tables().ask(() -> {
            services.tables().storeDisabled(services.channels().all(), ref, disabled);
            return new ChannelCommand.Announce(disabled);
        }).thenCompose(order -> services.order(ref, order));
    }

    private static void check(PolicyUpdate update) {
        update.cltvExpiryDelta().ifPresent(delta -> Refusals.within("the cltv_expiry_delta in blocks", delta,
                ForwardLimits.MIN_CLTV_EXPIRY_DELTA, ForwardLimits.MAX_CLTV_EXPIRY_DELTA));
        update.inbound().ifPresent(fee -> Refusals.check(fee.baseMsat() <= 0 && fee.proportionalMillionths() <= 0,
                "positive values for inbound fees are not supported: most payers do not know of them, and would not"
                        + " pay them"));
    }

    /** Why this channel cannot have it: its peer's limits and its capacity bound what it can carry. */
    private static Optional<String> reason(NodeChannel channel, PolicyUpdate update) {
        long least = channel.params().remote().htlcMinimumMsat();
        long most = channel.largestHtlcMsat();
        long minimum = update.htlcMinimumMsat().orElse(channel.policy().htlcMinimumMsat());
        long maximum = update.htlcMaximumMsat().orElse(channel.policy().htlcMaximumMsat());
        if (minimum < least) {
            return Optional.of("the peer takes no HTLC below " + least + " msat, so the smallest cannot be " + minimum);
        }
        if (maximum > most) {
            return Optional.of("the capacity and the peer let at most " + most
                    + " msat be in flight, so the largest HTLC cannot be " + maximum);
        }
        return minimum > maximum ? Optional.of("the smallest HTLC, " + minimum + " msat, would be above the largest, "
                + maximum + " msat") : Optional.empty();
    }

    /** Without a fee the channel stays with the fee engine, which would soon replace these values. */
    private Optional<String> undoneByEngine(NodeChannel channel, PolicyUpdate update) {
        NodeChannels all = services.channels().all();
        if (update.namesFee() || !all.isManagedByEngine(channel.ref())) {
            return Optional.empty();
        }
        int least = all.defaults().cltvExpiryDelta();
        return update.htlcMaximumMsat().map(_ -> "sets its largest HTLC")
                .or(() -> update.cltvExpiryDelta().filter(delta -> delta < least)
                        .map(_ -> "keeps its cltv_expiry_delta at " + least + " or more"))
                .map(what -> "the fee engine " + what + ": pin the channel first, with hub fees pin");
    }

    private StoredPolicy changed(NodeChannel channel, PolicyUpdate update) {
        NodeChannels all = services.channels().all();
        Optional<StoredPolicy> ofEngine = all.stored(channel.ref()).filter(StoredPolicy::isByEngine);
        if (ofEngine.isPresent() && all.isManagedByEngine(channel.ref()) && !update.namesFee()) {
            RelayPolicy policy = update.applyTo(ofEngine.get().policy());
            // As under the fee engine, the largest HTLC follows a smallest that has passed it.
            return new StoredPolicy(policy.between(policy.htlcMinimumMsat(),
                    Math.max(policy.htlcMinimumMsat(), policy.htlcMaximumMsat())), false, ofEngine.get().former());
        }
        return new StoredPolicy(update.applyTo(all.operatorsPolicy(channel)),
                update.namesFee() || all.isPinned(channel.ref()), StoredPolicy.Former.NONE);
    }

    /** Whether this process fails every new forward. */
    public boolean rejectsHtlc() {
        return services.channels().all().rejectHtlc().isOn();
    }

    /** For all processes, and over restarts. HTLCs that were forwarded already are resolved as usual. */
    public CompletionStage<Boolean> rejectHtlc(boolean reject) {
        if (!reject && services.channels().all().rejectHtlc().isOnBySetting()) {
            throw Refusals.precondition("hub.relay.reject-htlc is set: remove it from the settings, and restart");
        }
        if (reject && !services.allows(Capability.REJECT_HTLC)) {
            throw Refusals.precondition("processes of the previous release would go on forwarding: end the upgrade"
                    + " with hub cluster commit-version first");
        }
        return services.tables().ask(() -> {
            services.tables().storeRejectHtlc(services.channels().all(), reject);
            return reject;
        });
    }

    /** Of every open channel. */
    public Map<ShortChannelId, FeeRates> feeRates() {
        NodeChannels all = services.channels().all();
        Map<ShortChannelId, FeeRates> rates = new HashMap<>();
        all.all().forEach(channel -> rates.put(channel.shortChannelId(), new FeeRates(
                channel.policy().feeProportionalMillionths(),
                services.gossip().peerUpdate(channel.shortChannelId()).stream()
                        .mapToLong(ChannelUpdate::feeProportionalMillionths).findFirst(),
                all.isPinned(channel.ref()), channel.policy().inbound())));
        return rates;
    }

    public CompletionStage<FeeReport> report() {
        List<NodeChannel> channels = List.copyOf(services.channels().all().all());
        Instant now = services.facts().clock().instant();
        return services.tables().ask(() -> new FeeReport(channels, feesMsat(now, 1), feesMsat(now, 7),
                feesMsat(now, 30)));
    }

    private long feesMsat(Instant now, int days) throws SQLException {
        return services.tables().history().totals(now.minus(Duration.ofDays(days)).toEpochMilli(), Long.MAX_VALUE)
                .feeMsat();
    }

    public CompletionStage<Void> announce(OutPoint funding, boolean disabled, boolean mustBeActive) {
        return services.channels().members().find(funding).thenCompose(found -> {
            ShownChannel channel = found.filter(shown -> shown.state() instanceof Normal).orElseThrow(() ->
                    Refusals.notFound("no open channel has this funding output"));
            if (mustBeActive && !channel.connected()) {
                throw Refusals.precondition("the channel is not active: its peer is away");
            }
            return setDisabled(channel.ref(), disabled);
        });
    }
}
