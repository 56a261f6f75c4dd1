package lnhub.actors;

import akka.pattern.CircuitBreakerOpenException;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Tells the failures that only say that the database is unreachable. */
public final class DatabaseOutage {
    private DatabaseOutage() {
    }

    /** Also if a pool has connections, and none became free: they may all wait for a frozen server. */
    public static boolean caused(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(why -> why instanceof SQLTransientConnectionException || is(why));
    }

    /** Of this failure itself, whatever its causes. */
    public static boolean is(Throwable why) {
        String text = String.valueOf(why.getMessage());
        return switch (why) {
            // A pool that is merely exhausted has connections.
            case SQLTransientConnectionException pool -> text.contains("(total=0,");
            // The pool's, of one that broke at a commit: Slick uses it once more, and forgets the first failure.
            case SQLException closed when text.equals("Connection is closed") -> true;
            // The connection has broken, or stalled in a transaction, or the server ends, starts or only reads
            // (PostgreSQL, "Error Codes").
            case SQLException sql -> String.valueOf(sql.getSQLState()).matches("08...|57P0[123]|25006|25P03");
            // The journal's, after ten failures.
            case CircuitBreakerOpenException open -> true;
            case TimeoutException late -> text.startsWith("Circuit Breaker");
            default -> false;
        };
    }
}
