package lnhub.persistence.journal;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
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
import org.postgresql.util.PSQLState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * PostgreSQL's driver for a URL with several servers. By itself it asks them in turn and takes the first that can
 * write: it waits for each that is silent, and takes an old primary that has started again. This one asks all at once,
 * and takes the one that was promoted last, which has the highest timeline.
 */
public final class LatestPrimary extends org.postgresql.Driver {
    private static final Logger LOG = LoggerFactory.getLogger(LatestPrimary.class);
    private static final Pattern SEVERAL = Pattern.compile("(jdbc:postgresql://)([^/?]*,[^/?]*)(.*)");
    private static final String WHO =
            "SELECT LEFT(pg_walfile_name(pg_current_wal_lsn()), 8), EXTRACT(EPOCH FROM pg_postmaster_start_time())";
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

    /** One that has started again is another. */
    private record Server(long timeline, String started) {
    }

    private record Answer(Server server, Connection connection) {
    }

    /** The server of a URL, and what is connected to it. */
    private static final class Taken {
        private final Set<Connection> connections = Collections.newSetFromMap(new WeakHashMap<>());
        private volatile Optional<Server> server = Optional.empty();

        /** The former server may run on: what pools have kept of it is ended, or each would get some events. */
        synchronized Connection take(Answer best) throws SQLException {
            if (server.filter(known -> best.server().timeline() < known.timeline()).isPresent()) {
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
                return new Answer(new Server(Long.parseLong(row.getString(1), 16), row.getString(2)), connection);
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
            } else if (answer.server().timeline() > known.timeline()) {
                enough.completeOnTimeout(null, GRACE.toMillis(), TimeUnit.MILLISECONDS);
            }
        })));
        enough.join();
        return asked.stream().filter(one -> one.isDone() && !one.isCompletedExceptionally())
                .map(CompletableFuture::join)
                .max(Comparator.comparing((Answer answer) -> before.equals(Optional.of(answer.server())))
                        .thenComparingLong(answer -> answer.server().timeline()))
                .orElseThrow(() -> whyNone(asked));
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
