package lnhub.persistence.journal;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import lnhub.persistence.tables.Epoch;
import org.postgresql.util.PSQLState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * PostgreSQL's driver for a URL with several servers. By itself it asks them in turn and takes the first that can
 * write: it waits for each that is silent, and takes an old primary that has started again. This one asks all at once,
 * and takes the one that was promoted last, which has the highest timeline; but not a copy that is only tried out.
 */
public final class LatestPrimary extends org.postgresql.Driver {
    private static final Logger LOG = LoggerFactory.getLogger(LatestPrimary.class);
    private static final Pattern SEVERAL = Pattern.compile("(jdbc:postgresql://)([^/?]*,[^/?]*)(.*)");
    private static final String WHO = """
            SELECT LEFT(pg_walfile_name(pg_current_wal_lsn()), 8), current_setting('server_version_num')::int / 10000,
                pg_postmaster_start_time(), GREATEST(pg_postmaster_start_time(), pg_last_xact_replay_timestamp()),
                to_regclass('hub_epoch') IS NOT NULL""";
    /** For the server that we work with, once a later one has answered. Far less than a pool waits. */
    private static final Duration GRACE = Duration.ofSeconds(1);
    /** By URL, for all pools of the process: they must not write to different servers. */
    private static final Map<String, Taken> TAKEN = new ConcurrentHashMap<>();

    static {
        try {
            DriverManager.registerDriver(new LatestPrimary());
        } catch (SQLException failed) {
            throw new ExceptionInInitializerError(failed);
        }
    }

    /** One that has started again is another. @param release counts before the timeline, which pg_upgrade resets */
    record Server(int release, long timeline, Instant started) {
        static final Comparator<Server> SUCCESSION =
                Comparator.comparingInt(Server::release).thenComparingLong(Server::timeline);

        boolean succeeds(Server other) {
            return SUCCESSION.compare(this, other) > 0;
        }
    }

    /** @param writableAfter it has become a primary no earlier @param epoch how far the node has come on it */
    record Answer(Server server, Instant writableAfter, long epoch, Connection connection) {
        /** The other has not stopped for it, and the node has not gone on here: so it has not taken over. */
        boolean isCopyOf(Answer other) {
            return wasPromotedBeside(other) && epoch <= other.epoch;
        }

        /** The operator's word makes the epoch jump in a rehearsal too: then it says nothing of where the node is. */
        boolean mayBeCopyOf(Answer other) {
            return wasPromotedBeside(other) && (epoch == other.epoch || Epoch.wasAccepted(other.epoch, epoch));
        }

        private boolean wasPromotedBeside(Answer other) {
            return server.succeeds(other.server) && other.server.started().isBefore(writableAfter);
        }
    }

    /** The server of a URL, and what is connected to it. */
    private static final class Taken {
        private final Set<Connection> connections = Collections.newSetFromMap(new WeakHashMap<>());
        private volatile Optional<Server> server = Optional.empty();

        /** The former server may run on: what pools have kept of it is ended, or each would get some events. */
        synchronized Connection take(Answer best) throws SQLException {
            if (server.filter(known -> known.succeeds(best.server())).isPresent()) {
                throw new SQLException("the only server that can write was replaced by a standby, which does not"
                        + " answer", PSQLState.CONNECTION_UNABLE_TO_CONNECT.getState());
            }
            if (!server.equals(Optional.of(best.server()))) {
                for (Connection former : connections) {
                    former.abort(Runnable::run);
                }
                connections.clear();
                server = Optional.of(best.server());
            }
            connections.add(best.connection());
            return best.connection();
        }
    }

    static boolean isFor(String url) {
        return SEVERAL.matcher(url).matches();
    }

    @Override
    public Connection connect(String url, Properties properties) throws SQLException {
        Matcher parts = SEVERAL.matcher(url);
        if (!parts.matches()) {
            // JDBC's word for "another driver's".
            return null;
        }
        List<CompletableFuture<Answer>> asked = Stream.of(parts.group(2).split(","))
                .map(server -> parts.group(1) + server + parts.group(3))
                .map(one -> CompletableFuture.supplyAsync(() -> ask(one, properties), Thread::startVirtualThread))
                .toList();
        List<Connection> kept = new ArrayList<>();
        try {
            Taken taken = TAKEN.computeIfAbsent(url, same -> new Taken());
            kept.add(taken.take(choose(asked, taken.server)));
            return kept.getFirst();
        } finally {
            asked.forEach(one -> one.thenApply(Answer::connection).thenAccept(connection -> {
                if (!kept.contains(connection)) {
                    close(connection);
                }
            }));
        }
    }

    private Answer ask(String url, Properties properties) {
        Connection connection = null;
        try {
            connection = super.connect(url, properties);
            try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(WHO)) {
                row.next();
                Server server = new Server(row.getInt(2), Long.parseLong(row.getString(1), 16),
                        row.getTimestamp(3).toInstant());
                return new Answer(server, row.getTimestamp(4).toInstant(),
                        row.getBoolean(5) ? Epoch.reached(connection) : 0, connection);
            }
        } catch (SQLException failed) {
            Optional.ofNullable(connection).ifPresent(LatestPrimary::close);
            throw new CompletionException(failed);
        }
    }

    /**
     * The one taken before while it runs: a standby may have been promoted beside it, to try something out. All others
     * are waited for only where what answers may be an old primary.
     */
    private static Answer choose(List<CompletableFuture<Answer>> asked, Optional<Server> before) throws SQLException {
        CompletableFuture<Void> enough = new CompletableFuture<>();
        CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new)).whenComplete((_, _) -> enough.complete(null));
        before.ifPresent(known -> asked.forEach(one -> one.thenAccept(answer -> {
            if (answer.server().equals(known)) {
                enough.complete(null);
            } else if (answer.server().succeeds(known)) {
                enough.completeOnTimeout(null, GRACE.toMillis(), TimeUnit.MILLISECONDS);
            }
        })));
        enough.join();
        return best(asked.stream().filter(one -> one.isDone() && !one.isCompletedExceptionally())
                .map(CompletableFuture::join).toList(), before).orElseThrow(() -> whyNone(asked));
    }

    /** Two standbys that were promoted can have the same timeline: the node goes on where it has come further. */
    static Optional<Answer> best(List<Answer> answers, Optional<Server> before) throws SQLException {
        if (answers.stream().noneMatch(answer -> before.equals(Optional.of(answer.server()))) && answers.stream()
                .anyMatch(one -> answers.stream().anyMatch(one::mayBeCopyOf))) {
            throw new SQLException("two servers of the URL can write, and nothing tells whether the later one has taken"
                    + " over or is a copy: shut one off, or take it out of the URL",
                    PSQLState.CONNECTION_UNABLE_TO_CONNECT.getState());
        }
        return answers.stream().max(Comparator.comparing((Answer answer) -> before.equals(Optional.of(answer.server())))
                .thenComparing(answer -> answers.stream().noneMatch(answer::isCopyOf))
                .thenComparing(Answer::server, Server.SUCCESSION).thenComparingLong(Answer::epoch));
    }

    /** That one is away or only reads is to be expected: a refusal says more. */
    private static SQLException whyNone(List<CompletableFuture<Answer>> asked) {
        return asked.stream().map(CompletableFuture::exceptionNow)
                .map(why -> why instanceof SQLException sql ? sql : new SQLException(why))
                .min(Comparator.comparing(why -> PSQLState.isConnectionError(why.getSQLState()))).orElseThrow();
    }

    private static void close(Connection connection) {
        try {
            connection.close();
        } catch (SQLException gone) {
            LOG.debug("a connection that is not needed could not be closed", gone);
        }
    }
}
