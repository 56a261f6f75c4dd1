package lnhub.actors.directory;

import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import lnhub.actors.BriefFailure;
import lnhub.actors.DistinctMailbox;
import lnhub.actors.api.Refused;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainView;
import lnhub.actors.forward.ChannelStateChanges;
import lnhub.actors.messages.Entities;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.persistence.tables.BookChannels;
import lnhub.persistence.tables.ChannelClosings;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.protocol.books.ChannelAccount;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.enforcement.OnChainBalances;
import lnhub.protocol.channel.enforcement.Resolution;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.units.VisibleText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes down which channels there are, how they ended, and what the books need of them. A row says
 * that its channel has ended only once the rest of it is known and stored: until then, also over a restart, the
 * channel is woken to be asked again. What cannot be written is tried again. Runs on a dispatcher that may block,
 * with a {@link DistinctMailbox}.
 */
public final class DirectoryLog extends AbstractBehavior<DirectoryLog.Message> {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryLog.class);
    private static final int MAX_OPEN = 1_000_000;
    /** Names of the states before a channel is open, as {@link ChannelState#name} gives them and rows have them. */
    private static final Set<String> NEVER_OPEN = Set.of("AwaitingSignature", "AwaitingReady");

    /** What the log receives. */
    public sealed interface Message {
    }

    /** Each connection of a stranger is one, and faster than a row is written. An end has what was before it. */
    public record StateChanged(ChannelStateChanges.Change change) implements Message, DistinctMailbox.Revised {
        @Override
        public Object about() {
            return List.of(change.ref(), change.after() instanceof Closed ? revision() : change.after().name());
        }

        @Override
        public long revision() {
            return change.revision();
        }
    }

    private record Found(ChannelStateChanges.Change change, Optional<ClosingTransactions.Spender> spender)
            implements Message {
    }

    private record NotFound(ChannelStateChanges.Change change, Throwable failure) implements Message {
    }

    private final Tables tables;
    private final Chain chain;
    private final ChainView view;
    private final ClosingListeners closingListeners;
    private final Function<ChannelRef, ChannelPublicKeys> keys;
    private final Duration retry;
    private final ClusterVersion clusterVersion;
    private final TimerScheduler<Message> timers;
    /** Ends whose last write has failed, and may have been done all the same. */
    private final Map<ChannelRef, ChannelClosings.Closing> untold = new HashMap<>();
    /** Channels for whose end blocks are being read. That may take many minutes, in each of which they are woken. */
    private final Set<ChannelRef> sought = new HashSet<>();

    /**
     * @param closingListeners told of every channel that has ended, once that is stored
     * @param keys of our channels, for what a channel on chain has brought in; they may block, or be refused
     * @param wake wakes a channel, which then tells its change
     * @param retry how long after a failure it is tried again
     */
    public static Behavior<Message> create(Tables tables, Chain chain, ChainView view,
            ClosingListeners closingListeners, Function<ChannelRef, ChannelPublicKeys> keys, Consumer<ChannelRef> wake,
            Duration retry, ClusterVersion clusterVersion) {
        return Behaviors.<Message>supervise(Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            wakeOpen(tables.directory(), wake);
            return new DirectoryLog(tables, chain, view, closingListeners, keys, retry, clusterVersion, context, timers);
        }))).onFailure(SupervisorStrategy.restartWithBackoff(retry, retry.multipliedBy(10), 0.2));
    }

    private static void wakeOpen(ChannelDirectory directory, Consumer<ChannelRef> wake) throws SQLException {
        open(directory).forEach(row -> wake.accept(new ChannelRef(Bytes32.fromHex(row.entityId()))));
    }

    /** Every channel that has recorded anything and is not closed. */
    public static List<ChannelDirectory.Listing> open(ChannelDirectory directory) throws SQLException {
        return Tables.all((after, limit) -> directory.page(false, after, limit), ChannelDirectory.Listing::entityId,
                MAX_OPEN);
    }

    private DirectoryLog(Tables tables, Chain chain, ChainView view, ClosingListeners closingListeners,
            Function<ChannelRef, ChannelPublicKeys> keys, Duration retry, ClusterVersion clusterVersion,
            ActorContext<Message> context, TimerScheduler<Message> timers) {
        super(context);
        this.tables = tables;
        this.chain = chain;
        this.view = view;
        this.closingListeners = closingListeners;
        this.keys = keys;
        this.retry = retry;
        this.clusterVersion = clusterVersion;
        this.timers = timers;
    }

    @Override
    public Receive<Message> createReceive() {
        return newReceiveBuilder().onMessage(Message.class, this::onMessage).build();
    }

    private Behavior<Message> onMessage(Message message) {
        ChannelStateChanges.Change change = switch (message) {
            case StateChanged stateChanged -> stateChanged.change();
            case Found found -> found.change();
            case NotFound missing -> missing.change();
        };
        if (!(message instanceof StateChanged)) {
            sought.remove(change.ref());
        }
        try {
            switch (message) {
                case StateChanged stateChanged -> stateChanged(change);
                case Found found -> ended(change, (Closed) change.after(), found.spender());
                case NotFound missing -> again(change, missing.failure());
            }
        } catch (SQLException | Refused failed) {
            again(change, failed);
        }
        return this;
    }

    private void again(ChannelStateChanges.Change change, Throwable failure) {
        LOG.warn("channel {} could not be written down, it will be tried again: {}", change.ref(),
                new BriefFailure(failure));
        timers.startSingleTimer(change.ref(), new StateChanged(change), retry);
    }

    private void stateChanged(ChannelStateChanges.Change change) throws SQLException {
        switch (change.after()) {
            case Unfunded unfunded -> { }
            case Live live -> living(change, live);
            case Closed closed when closed.mayBeFunded() -> {
                // A later row may be of its restoration, or of a record that was lost: only the journal tells.
                tables.directory().rewind(Entities.CHANNEL.name() + "|", change.ref().toHex(), change.revision());
                ending(change, closed);
            }
            case Closed closed -> ending(asLatest(change), closed);
        }
    }

    /**
     * Nothing follows the end of a channel that cannot be restored. A row with a higher revision is of a record that a
     * failover has lost, and would keep it open for ever.
     */
    private ChannelStateChanges.Change asLatest(ChannelStateChanges.Change end) throws SQLException {
        String id = end.ref().toHex();
        long written = Math.max(tables.directory().get(id).map(ChannelDirectory.Listing::revision).orElse(0L),
                tables.closings().get(id).map(ChannelClosings.Closing::revision).orElse(0L));
        return new ChannelStateChanges.Change(end.ref(), end.before(), end.after(), Math.max(end.revision(), written));
    }

    private void living(ChannelStateChanges.Change change, Live live) throws SQLException {
        ChannelParams params = live.funded().params();
        Optional<ShortChannelId> id = live.funded().routingId();
        Optional<CloseKind> kind = ClosingTransactions.expected(live);
        if (kind.isPresent()) {
            tables.closings().put(closing(change, params, id, kind.get(),
                    ClosingTransactions.known(live).orElse(Bytes32.ZEROES), 0,
                    settledSat(change.ref(), live, kind.get()), false));
        }
        if (live instanceof OnChain closing && !live.funded().awaitsFunding() && closing.ownCause().isPresent()) {
            tables.closings().putCause(change.ref().toHex(), VisibleText.escape(closing.ownCause().get()));
        }
        if (!live.funded().awaitsFunding()) {
            tables.books().channels().put(ChannelAccount.of(live, keys.apply(change.ref())), change.revision(),
                    false, now());
        }
        ChannelDirectory.Listing now = listing(change, params, id, live.name(), false);
        if (change.before().isPresent() || !isWritten(now)) {
            tables.directory().put(now);
        }
    }

    /** At a start thousands wake up, and hardly one has changed: to look takes a tenth of what writing does. */
    private boolean isWritten(ChannelDirectory.Listing now) throws SQLException {
        return tables.directory().get(now.entityId()).filter(row -> now.equals(new ChannelDirectory.Listing(
                row.entityId(), now.revision(), row.channelId(), row.peer(), row.shortChannelId(), row.capacitySat(),
                row.state(), row.closed()))).isPresent();
    }

    /** Nothing of a channel that was never funded is in the chain. */
    private void ending(ChannelStateChanges.Change change, Closed closed) throws SQLException {
        Optional<ChannelDirectory.Listing> row = tables.directory().get(change.ref().toHex());
        if (row.map(ChannelDirectory.Listing::closed).orElse(false)) {
            Optional.ofNullable(untold.remove(change.ref())).ifPresent(closingListeners::tell);
            return;
        }
        String before = change.before().map(ChannelState::name)
                .orElseGet(() -> row.map(ChannelDirectory.Listing::state).orElse(""));
        Optional<ClosingTransactions.Spender> known = change.before().flatMap(ClosingTransactions::spender);
        boolean neverFunded = known.isEmpty() && (closed.mayBeFunded() || change.before().filter(state ->
                state instanceof Live live && live.funded().awaitsFunding()).isPresent());
        if (closed.abandoned() || NEVER_OPEN.contains(before) || neverFunded) {
            ended(change, closing(change, closed.params(), Optional.empty(), CloseKind.FUNDING_CANCELED, Bytes32.ZEROES,
                    0, 0, true));
            return;
        }
        if (known.isPresent()) {
            ended(change, closed, known);
        } else if (sought.add(change.ref())) {
            getContext().pipeToSelf(ClosingTransactions.find(chain, closed.funding().outPoint(), view.height()),
                    (spender, failure) -> failure == null ? new Found(change, spender) : new NotFound(change, failure));
        }
    }

    private void ended(ChannelStateChanges.Change change, Closed closed, Optional<ClosingTransactions.Spender> spender)
            throws SQLException {
        Optional<ChannelClosings.Closing> expected = tables.closings().get(change.ref().toHex());
        Optional<Live> before = change.before().map(state -> state instanceof Live live ? live : null);
        CloseKind guess = expected.map(row -> CloseKind.valueOf(row.kind())).orElse(CloseKind.REMOTE_FORCE);
        Optional<ShortChannelId> id = before.flatMap(live -> live.funded().routingId())
                .or(() -> expected.flatMap(ChannelClosings.Closing::shortChannelId));
        long recoveredSat = before.map(live -> recoveredSat(change.ref(), live))
                .or(() -> expected.map(ChannelClosings.Closing::settledSat)).orElse(0L);
        if (spender.isEmpty()) {
            LOG.warn("the transaction that ended channel {} is not in the last blocks", change.ref());
            Bytes32 txid = expected.map(ChannelClosings.Closing::txid).orElse(Bytes32.ZEROES);
            ended(change, closing(change, closed.params(), id, guess, txid, 0, recoveredSat, true));
            return;
        }
        var transaction = spender.get().transaction();
        CloseKind kind = ClosingTransactions.kind(transaction, closed.params(), guess, before);
        long settledSat = kind == CloseKind.COOPERATIVE
                ? before.map(live -> ClosingTransactions.settledSat(transaction, live.funded().deliveryScript()))
                        .or(() -> expected.filter(row -> row.txid().equals(transaction.txid()) && row.settledSat() > 0)
                                .map(ChannelClosings.Closing::settledSat))
                        .orElseGet(() -> ClosingTransactions.settledSat(transaction, closed.params().closeScript()))
                : recoveredSat;
        ChannelClosings.Closing closing = closing(change, closed.params(), id, kind, transaction.txid(),
                spender.get().height(), settledSat, true);
        ended(change, kind == CloseKind.COOPERATIVE ? closing : AnchorResolution.of(closed, spender.get(),
                tables.transactions(), clusterVersion).map(closing::withAnchor).orElse(closing));
    }

    private long settledSat(ChannelRef ref, Live live, CloseKind kind) {
        return kind != CloseKind.COOPERATIVE ? recoveredSat(ref, live) : ClosingTransactions.transaction(live)
                .map(raw -> ClosingTransactions.settledSat(ChainTransaction.parse(raw), live.funded().deliveryScript()))
                .orElse(0L);
    }

    /** Written down as it grows: a channel that wakes up closed does not know it any more. */
    private long recoveredSat(ChannelRef ref, Live live) {
        return live instanceof OnChain onChain && !onChain.facts().taken().isEmpty()
                ? OnChainBalances.of(onChain, keys.apply(ref)).map(OnChainBalances::recoveredSat).orElse(0L) : 0;
    }

    private void ended(ChannelStateChanges.Change change, ChannelClosings.Closing closing) throws SQLException {
        endAccount(change, closing.kind().equals(CloseKind.FUNDING_CANCELED.name()));
        tables.closings().put(closing);
        untold.put(change.ref(), closing);
        tables.directory().put(listing(change, ((Closed) change.after()).params(), closing.shortChannelId(),
                change.after().name(), true));
        closingListeners.tell(untold.remove(change.ref()));
    }

    private void endAccount(ChannelStateChanges.Change change, boolean unfunded) throws SQLException {
        if (change.before().orElse(null) instanceof Live last && !last.funded().awaitsFunding()) {
            tables.books().channels().put(unfunded ? ChannelAccount.abandoned(last)
                    : ChannelAccount.of(last, keys.apply(change.ref())), change.revision(), true, now());
        } else {
            tables.books().channels().end(change.ref(), change.revision());
        }
    }

    private BookChannels.Now now() {
        return new BookChannels.Now(System.currentTimeMillis(), view.height());
    }

    private ChannelClosings.Closing closing(ChannelStateChanges.Change change, ChannelParams params,
            Optional<ShortChannelId> id, CloseKind kind, Bytes32 txid, int height, long settledSat, boolean ended)
            throws SQLException {
        // A closed channel has forgotten it.
        Optional<Boolean> localShutdownFirst = Stream.concat(Stream.of(change.after()), change.before().stream())
                .flatMap(state -> state instanceof Live live ? live.funded().localShutdownFirst().stream()
                        : Stream.empty()).findFirst();
        if (localShutdownFirst.isEmpty() && kind == CloseKind.COOPERATIVE) {
            localShutdownFirst = tables.closings().get(change.ref().toHex())
                    .flatMap(ChannelClosings.Closing::localShutdownFirst);
        }
        return new ChannelClosings.Closing(change.ref().toHex(), change.revision(), funding(change).outPoint(),
                params.remoteNodeId(), id, funding(change).capacitySat(), params.funder(), kind.name(), txid, height,
                settledSat, ended, localShutdownFirst, resolutions(change));
    }

    /** Written down with each change: a channel that wakes up closed does not know them any more. */
    private List<Resolution> resolutions(ChannelStateChanges.Change change) throws SQLException {
        ChannelState last = change.after() instanceof Closed ? change.before().orElse(change.after()) : change.after();
        return switch (last) {
            case OnChain onChain -> Resolution.of(onChain, keys.apply(change.ref()));
            case Closed _ -> tables.closings().get(change.ref().toHex()).map(ChannelClosings.Closing::resolutions)
                    .orElse(List.of());
            default -> List.of();
        };
    }

    private static ChannelDirectory.Listing listing(ChannelStateChanges.Change change, ChannelParams params,
            Optional<ShortChannelId> id, String state, boolean closed) {
        return new ChannelDirectory.Listing(change.ref().toHex(), change.revision(), params.channelId(),
                params.remoteNodeId(), id, funding(change).capacitySat(), state, closed);
    }

    private static FundingOutput funding(ChannelStateChanges.Change change) {
        return change.after() instanceof Live live ? live.funded().funding().output()
                : ((Closed) change.after()).funding();
    }
}
