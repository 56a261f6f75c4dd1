package lnhub.persistence.journal;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;

/**
 * H2's driver, with one transaction at a time that may write. A commit writes H2's maps to the file one after the
 * other, and what another transaction changes meanwhile gets there in part (h2database issue 2080). After a kill an
 * event would be there for some who read and not for others: a channel could sign on it, and be recovered without it.
 */
public final class OneWriterH2 extends org.h2.Driver {
    private static final int PATIENCE_SECONDS = 9;
    /**
     * The file's header may be 22 commits old, and after a kill H2 finds the latest by going from each to the next. One
     * of them that is overwritten ends that way early, and all behind it are lost without a word. H2 relies on its
     * retention time for that, which is too short here, and has no setting for this.
     */
    private static final int COMMITS_KEPT = 24;
    /** One for each database that this process has open. */
    private static final Map<String, Semaphore> TURNS = new ConcurrentHashMap<>();

    static {
        try {
            DriverManager.registerDriver(new OneWriterH2());
        } catch (SQLException failed) {
            throw new ExceptionInInitializerError(failed);
        }
    }

    @Override
    public Connection connect(String url, Properties properties) throws SQLException {
        Connection connection = super.connect(url, properties);
        if (connection == null) {
            return null;
        }
        if (connection.unwrap(JdbcConnection.class).getSession() instanceof SessionLocal embedded) {
            embedded.getDatabase().getStore().getMvStore().setVersionsToKeep(COMMITS_KEPT);
        }
        return new Writer(connection, TURNS.computeIfAbsent(url, any -> new Semaphore(1, true))).proxy();
    }

    private interface Call {
        Object run(Method method, Object[] arguments) throws Throwable;
    }

    private static <T> T proxy(Class<T> type, Call call) {
        return type.cast(Proxy.newProxyInstance(OneWriterH2.class.getClassLoader(), new Class<?>[] {type},
                (self, method, arguments) -> {
                    try {
                        return call.run(method, arguments);
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                }));
    }

    /** A connection: it has its turn for as long as a transaction, or else for a single statement. */
    private static final class Writer {
        private final Connection connection;
        private final Semaphore turn;
        private boolean inTransaction;

        Writer(Connection connection, Semaphore turn) {
            this.connection = connection;
            this.turn = turn;
        }

        Connection proxy() {
            return OneWriterH2.proxy(Connection.class, (method, arguments) -> switch (method.getName()) {
                case "setAutoCommit" -> {
                    autoCommit((boolean) arguments[0]);
                    yield null;
                }
                case "close", "abort" -> {
                    try {
                        yield method.invoke(connection, arguments);
                    } finally {
                        end();
                    }
                }
                case "createStatement", "prepareStatement", "prepareCall" -> statement(method.getReturnType(),
                        method.invoke(connection, arguments), arguments);
                default -> {
                    try {
                        yield method.invoke(connection, arguments);
                    } finally {
                        endIfClosed();
                    }
                }
            });
        }

        /** H2 closes itself when it cannot write: then whatever would end a transaction fails. */
        private void endIfClosed() throws SQLException {
            if (connection.isClosed()) {
                end();
            }
        }

        private void autoCommit(boolean each) throws SQLException {
            if (!each && !inTransaction) {
                await();
                inTransaction = true;
            }
            try {
                connection.setAutoCommit(each);
            } finally {
                if (each) {
                    end();
                }
                endIfClosed();
            }
        }

        private void end() {
            if (inTransaction) {
                inTransaction = false;
                turn.release();
            }
        }

        private Object statement(Class<?> type, Object statement, Object[] prepared) {
            return OneWriterH2.proxy(type.asSubclass(Statement.class), (method, arguments) -> {
                Object[] sql = arguments == null ? prepared : arguments;
                if (inTransaction || !method.getName().startsWith("execute") || isQuery(sql)) {
                    return method.invoke(statement, arguments);
                }
                await();
                try {
                    return method.invoke(statement, arguments);
                } finally {
                    turn.release();
                }
            });
        }

        private static boolean isQuery(Object[] sql) {
            return sql != null && sql.length > 0 && sql[0] instanceof String text
                    && text.stripLeading().regionMatches(true, 0, "select", 0, 6);
        }

        /** A thread that is interrupted writes all the same: to stop there would close the file for all others. */
        private void await() throws SQLException {
            boolean interrupted = false;
            long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
            try {
                while (true) {
                    try {
                        if (turn.tryAcquire(until - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                            return;
                        }
                        throw new SQLTransientException("another transaction has not ended for " + PATIENCE_SECONDS
                                + " seconds");
                    } catch (InterruptedException again) {
                        interrupted = true;
                    }
                }
            } finally {
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }
}
