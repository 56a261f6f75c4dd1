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
import lnhub.actors.api.Refused;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.forward.PolicyUpdate;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.forward.ForwardLimits;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.graph.Direction;

/** What we ask for forwarding, and what it has brought. */
public final class PolicyCalls {
    private static final Executor NEXT_LOOK = CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS);
    /** Three seconds. */
    private static final int LOOKS = 150;

    private final ApiServices services;

    public record FeeReport(List<NodeChannel> channels, long dayFeesMsat, long weekFeesMsat, long monthFeesMsat) {
    }

    /**
     * In millionths of the amount.
     *
     * @param theirsPpm empty until the peer has announced it
     * @param pinned whether the fee engine leaves ours alone
     */
    public record FeeRates(long oursPpm, OptionalLong theirsPpm, boolean pinned) {
    }

    public PolicyCalls(ApiServices services) {
        this.services = services;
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
        Map<ChannelRef, RelayPolicy> changes = new LinkedHashMap<>();
        List<NodeChannel> channels = services.channels().all().all().stream()
                .filter(c -> funding.map(c::isAt).orElse(true))
                .map(services.channels().all()::withoutEngine).toList();
        if (funding.isPresent() && channels.isEmpty()) {
            failures.put(funding.get(), "no open channel has this funding output");
        }
        for (NodeChannel channel : channels) {
            reason(channel, update).ifPresentOrElse(
                    reason -> failures.put(channel.funding().outPoint(), reason),
                    () -> changes.put(channel.ref(), changed(channel, update)));
        }
        if (changes.isEmpty() && funding.isPresent()) {
            return CompletableFuture.completedFuture(failures);
        }
        return services.tables().ask(() -> {
            if (funding.isEmpty()) {
                services.tables().requireAll(channels);
            }
            services.tables().storePolicies(services.channels().all(), changes);
            return failures;
        }).thenCompose(answer -> shown(channels, changes, LOOKS).thenApply(_ -> answer));
    }

    /**
     * Tools read the graph right after the answer: Balance of Satoshis waits two minutes when it finds the old fee. The
     * policy is in force whatever gossip does, so that is waited for only briefly.
     */
    private CompletableFuture<Void> shown(List<NodeChannel> channels, Map<ChannelRef, RelayPolicy> changes, int looks) {
        List<NodeChannel> behind = channels.stream().dropWhile(channel -> !changes.containsKey(channel.ref())
                || inGraph(channel).map(RelayPolicy::of).map(channel.possible(changes.get(channel.ref()))::equals)
                        .orElse(true)).toList();
        CompletableFuture<Void> now = CompletableFuture.completedFuture(null);
        return behind.isEmpty() || looks == 0 ? now
                : now.thenComposeAsync(_ -> shown(behind, changes, looks - 1), NEXT_LOOK);
    }

    private Optional<ChannelUpdate> inGraph(NodeChannel ours) {
        return services.network().graph().get().channel(ours.shortChannelId())
                .flatMap(channel -> channel.direction(channel.nodeId(0).equals(ours.peer()) ? 1 : 0))
                .map(Direction::update).or(() -> services.network().ownUpdates().apply(ours.shortChannelId()));
    }

    /** Stored first, as a policy is. The order lets the call end only when the channel's process knows. */
    CompletionStage<Void> setDisabled(ChannelRef ref, boolean disabled) {
        return services.tables().ask(() -> {
            services.tables().storeDisabled(services.channels().all(), ref, disabled);
            return new ChannelCommand.Announce(disabled);
        }).thenCompose(order -> services.order(ref, order));
    }

    private static void check(PolicyUpdate update) {
        Refusals.within("the cltv_expiry_delta in blocks", update.cltvExpiryDelta(),
                ForwardLimits.MIN_CLTV_EXPIRY_DELTA, ForwardLimits.MAX_CLTV_EXPIRY_DELTA);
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

    private RelayPolicy changed(NodeChannel channel, PolicyUpdate update) {
        return new RelayPolicy(update.feeBaseMsat(), update.feeProportionalMillionths(), update.cltvExpiryDelta(),
                update.htlcMinimumMsat().orElse(channel.policy().htlcMinimumMsat()),
                update.htlcMaximumMsat().orElse(services.channels().all().operatorsPolicy(channel).htlcMaximumMsat()),
                update.inbound().orElse(channel.policy().inbound()));
    }

    /** Of every open channel. */
    public Map<ShortChannelId, FeeRates> feeRates() {
        NodeChannels all = services.channels().all();
        Map<ShortChannelId, FeeRates> rates = new HashMap<>();
        all.all().forEach(channel -> rates.put(channel.shortChannelId(), new FeeRates(
                channel.policy().feeProportionalMillionths(),
                services.network().peerUpdates().apply(channel.shortChannelId()).stream()
                        .mapToLong(ChannelUpdate::feeProportionalMillionths).findFirst(),
                all.isPinned(channel.ref()))));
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
                throw new Refused(Refused.Code.FAILED_PRECONDITION, "the channel is not active: its peer is away");
            }
            return setDisabled(channel.ref(), disabled);
        });
    }
}
