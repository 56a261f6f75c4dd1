package lnhub.actors.rpc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.backup.ChannelBackups;
import lnhub.actors.backup.ChannelSeal;
import lnhub.actors.backup.ReturnedChannels;
import lnhub.actors.backup.SavedChannel;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.AwakeChannels;
import lnhub.actors.services.Refusals;
import lnhub.persistence.kryo.Capability;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.LaterBackup;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/** Makes backups of what the node's processes show of their channels, and gives them back to channels that are lost. */
public final class BackupCalls implements ChannelBackups {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(30);
    private static final Duration PEER_WITHIN = Duration.ofSeconds(5);

    private final ApiServices services;
    private final ChannelSeal seal;
    private final BackupFeed feed;
    private final ReturnedChannels returned = new ReturnedChannels();

    public BackupCalls(ApiServices services) {
        this.services = services;
        this.seal = services.seal();
        this.feed = new BackupFeed(services.system(), services.news().channels(), this::made);
    }

    // --- making ---

    /**
     * Refuses with NOT_FOUND when there is no such channel, or nothing of it yet that could be saved, and with
     * UNAVAILABLE while it may still wake up.
     */
    public CompletionStage<Backup> backup(OutPoint channel) {
        return services.channels().members().find(channel).thenCompose(found -> found.map(ShownChannel::state)
                .filter(Live.class::isInstance).map(Live.class::cast).filter(SavedChannel::isWorthIt)
                .map(state -> saved(List.of(state)).thenApply(this::of)).orElseGet(() -> amongAll(channel)));
    }

    /** One that still wakes up, or that only the kept backup knows. */
    private CompletionStage<Backup> amongAll(OutPoint channel) {
        return made().thenApply(made -> made.stream().flatMap(all -> all.single().stream())
                .filter(single -> single.channels().contains(channel)).findFirst()
                .orElseThrow(() -> Refusals.notFound("no channel that has its funding is at " + text(channel))));
    }

    private static String text(OutPoint channel) {
        return channel.txid().reversed() + ":" + Integer.toUnsignedString(channel.index());
    }

    /**
     * Of every channel that is not over. Refuses with UNAVAILABLE while some of them still wake up, and with
     * FAILED_PRECONDITION where there was never one: who has lost his database must not put nothing in the place of the
     * backup that he has.
     */
    public CompletionStage<Backups> backups() {
        return made().thenApply(made -> made.orElseThrow(() -> Refusals.precondition("there was never a channel here, "
                + "so there is nothing to save. If this node has lost its database, keep the backup that you have, and "
                + "restore that")));
    }

    /** Empty where there was never a channel. */
    private CompletionStage<Optional<Backups>> made() {
        return new AwakeChannels(services).now().thenCompose(there ->
                saved(there.stream().map(ShownChannel::state).filter(Live.class::isInstance).map(Live.class::cast)
                        .filter(SavedChannel::isWorthIt).toList()))
                // Thousands of channels take a while, which is not an actor's to lose.
                .thenCompose(known -> services.tables().ask(() -> {
                    List<SavedChannel> all = with(known, services.keptBackup().get());
                    return all.isEmpty() && !hadAny() ? Optional.<Backups>empty() : Optional.of(new Backups(
                            all.stream().map(one -> of(List.of(one))).toList(), of(all),
                            unknown(all.subList(known.size(), all.size()))));
                })).exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        StageFailure.cause(failure) instanceof SQLException away
                                ? Refusals.unavailable("the database does not answer, so no backup is made: " + away
                                        .getMessage()) : failure));
    }

    /** One that has just ended is shown no more, and its row says so only a moment later: the database knows it. */
    private int unknown(List<SavedChannel> onlyInBackup) throws SQLException {
        int unknown = 0;
        for (SavedChannel channel : onlyInBackup) {
            unknown += services.tables().directory().get(channel.ref().toHex()).isEmpty() ? 1 : 0;
        }
        return unknown;
    }

    private boolean hadAny() throws SQLException {
        ChannelDirectory directory = services.tables().directory();
        return !directory.page(true, "", 1).isEmpty() || !directory.page(false, "", 1).isEmpty();
    }

    private Backup of(List<SavedChannel> channels) {
        return new Backup(channels.stream().map(saved -> saved.funding().outPoint()).toList(), seal.seal(channels));
    }

    private CompletionStage<List<SavedChannel>> saved(List<Live> states) {
        Map<PublicKey, CompletableFuture<PeerCommand.Located>> peers = new HashMap<>();
        states.forEach(state -> peers.computeIfAbsent(state.funded().params().remoteNodeId(), this::locate));
        return all(peers.values()).thenApply(done -> states.stream().map(state -> SavedChannel.of(state,
                peers.get(state.funded().params().remoteNodeId()).join().addresses())).toList());
    }

    /** One that does not answer must not keep all others from being saved. */
    private CompletableFuture<PeerCommand.Located> locate(PublicKey peer) {
        return services.ask(peer, PeerCommand.Locate::new, PEER_WITHIN)
                .exceptionally(silent -> new PeerCommand.Located(List.of())).toCompletableFuture();
    }

    private static CompletionStage<Void> all(Collection<? extends CompletableFuture<?>> answers) {
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new)).exceptionallyCompose(failure ->
                CompletableFuture.failedFuture(StageFailure.cause(failure) instanceof TimeoutException
                        ? Refusals.unavailable("a channel does not answer now: ask again, which does no harm")
                        : failure));
    }

    @Override
    public Subscription follow(Updates<Backups> updates) {
        return feed.follow(updates);
    }

    // --- reading ---

    private List<SavedChannel> open(Bytes backup) {
        return Refusals.read("the backup cannot be used", backup, seal::open);
    }

    @Override
    public List<OutPoint> verify(Bytes backup) {
        return open(backup).stream().map(saved -> saved.funding().outPoint()).toList();
    }

    @Override
    public void written(Backup onDisk) {
        List<SavedChannel> channels = open(onDisk.bytes());
        services.channels().savedSplices().written(channels);
        returned.written(channels);
    }

    @Override
    public CompletionStage<Void> keep(Bytes backup) {
        CompletionStage<Void> onDisk = returned.add(open(backup));
        feed.changed();
        return onDisk;
    }

    @Override
    public CompletionStage<Backup> with(Backup all, Bytes earlier) {
        List<SavedChannel> known = open(all.bytes());
        return services.tables().ask(() -> of(with(known, earlier)));
    }

    /** What only an earlier backup has, too, unless it has ended; and where peers were, if that is not known now. */
    private List<SavedChannel> with(List<SavedChannel> known, Bytes earlier) throws SQLException {
        Map<ChannelRef, SavedChannel> others = new LinkedHashMap<>();
        seal.readable(earlier).forEach(channel -> others.put(channel.ref(), channel));
        returned.all().forEach(channel -> others.merge(channel.ref(), channel, SavedChannel::orLater));
        List<SavedChannel> channels = new ArrayList<>();
        known.forEach(channel -> channels.add(channel.after(Optional.ofNullable(others.remove(channel.ref())))));
        for (SavedChannel other : others.values()) {
            Optional<ChannelDirectory.Listing> row = services.tables().directory().get(other.ref().toHex());
            if (row.filter(ChannelDirectory.Listing::closed).isEmpty()) {
                channels.add(other);
            }
        }
        return channels;
    }

    // --- restoring ---

    @Override
    public CompletionStage<Integer> restore(List<Bytes> backups) {
        List<SavedChannel> channels =
                SavedChannel.latestOfEach(backups.stream().flatMap(backup -> open(backup).stream()));
        channels.forEach(this::requireOwn);
        return states(channels).thenCompose(before -> {
            List<SavedChannel> lost = channels.stream().filter(channel -> isForgotten(before.get(channel.ref()))
                    || replaces(channel, before.get(channel.ref()))).toList();
            if (lost.isEmpty() && channels.stream().noneMatch(channel -> isLost(before.get(channel.ref())))) {
                requireNoneInUse(channels, before);
            }
            lost.forEach(channel -> services.tell(channel.ref(), channel.restore()));
            // Each answers after it has taken the backup: what was told first is done first.
            return states(lost).thenCompose(after -> {
                List<CompletableFuture<Void>> recalled = channels.stream()
                        .filter(channel -> isLost(before.get(channel.ref()))).map(this::recall).toList();
                feed.changed();
                requireHeard(lost.stream().noneMatch(channel -> isForgotten(after.get(channel.ref()))
                        || replaces(channel, after.get(channel.ref()))));
                return all(recalled).thenApply(done ->
                        (int) after.values().stream().filter(Live.class::isInstance).count());
            });
        });
    }

    /** The seed opens the backup, but a node that has moved in from lnd has its id from lnd's root key. */
    private void requireOwn(SavedChannel channel) {
        PublicKey owner = channel.params().localNodeId();
        if (!owner.equals(services.facts().nodeId())) {
            throw Refusals.precondition("the backup is of node " + owner + ", and this is " + services.facts().nodeId()
                    + ". If that node had moved in from lnd, stop this one, run \"hub import-lnd key\", and restore"
                    + " into an empty database");
        }
    }

    /** The peers know us, and may never dial: where they are is told again with each restoration. */
    private CompletableFuture<Void> recall(SavedChannel channel) {
        PublicKey peer = channel.params().remoteNodeId();
        services.channels().peers().apply(peer).tell(new PeerCommand.Recall(channel.addresses()));
        return services.ask(peer, PeerCommand.Locate::new, ANSWER_WITHIN)
                .thenAccept(now -> requireHeard(now.hasTaken(channel.addresses()))).toCompletableFuture();
    }

    /** A shard that moves drops what waits for it, and only the operator can say it again. */
    private static void requireHeard(boolean heard) {
        if (!heard) {
            throw Refusals.unavailable("a part of the backup was lost inside this node: ask again, which does no harm");
        }
    }

    private static boolean isForgotten(ChannelState state) {
        return state instanceof Unfunded || state instanceof Closed closed && closed.mayBeFunded();
    }

    private boolean replaces(SavedChannel backup, ChannelState state) {
        return !LaterBackup.news(state, backup.restore()).isEmpty() && services.allows(Capability.LATER_BACKUPS);
    }

    private static boolean isLost(ChannelState state) {
        return isForgotten(state) || state instanceof Live live && live.isLost();
    }

    private static boolean isInUse(ChannelState state) {
        return state instanceof Live live && !live.isLost();
    }

    private static void requireNoneInUse(List<SavedChannel> channels, Map<ChannelRef, ChannelState> states) {
        channels.stream().filter(channel -> isInUse(states.get(channel.ref()))).findFirst().ifPresent(known -> {
            throw Refusals.precondition("this node knows every channel of the backup, and channel "
                    + text(known.funding().outPoint()) + " is in state " + states.get(known.ref()).name()
                    + ": only a channel that it has lost can be restored");
        });
    }

    private CompletionStage<Map<ChannelRef, ChannelState>> states(List<SavedChannel> channels) {
        Map<ChannelRef, CompletableFuture<ChannelCommand.Snapshot>> asked = new LinkedHashMap<>();
        channels.forEach(channel -> asked.computeIfAbsent(channel.ref(), ref ->
                services.ask(ref, ChannelCommand.Query::new, ANSWER_WITHIN).toCompletableFuture()));
        return all(asked.values()).thenApply(done -> asked.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, answer -> answer.getValue().join().state())));
    }
}
