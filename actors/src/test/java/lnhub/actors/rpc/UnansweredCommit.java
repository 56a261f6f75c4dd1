package lnhub.actors.rpc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import lnhub.actors.directory.Tables;

/** A database whose connection breaks after it has done a commit, and before it has said so. */
final class UnansweredCommit {
    private UnansweredCommit() {
    }

    /** @param which commit it is, from 1; 0 for none */
    static Tables tables(DataSource real, int which) {
        AtomicInteger commits = new AtomicInteger();
        return Tables.of(proxy(DataSource.class, (source, asked, with) -> {
            Object connection = call(real, asked, with);
            return !(connection instanceof Connection) ? connection : proxy(Connection.class, (self, method, args) -> {
                Object answer = call(connection, method, args);
                if (method.getName().equals("commit") && commits.incrementAndGet() == which) {
                    throw new SQLException("the connection has broken", "08006");
                }
                return answer;
            });
        }), Runnable::run);
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(UnansweredCommit.class.getClassLoader(), new Class<?>[] {type},
                handler));
    }

    private static Object call(Object target, Method method, Object[] args) throws Throwable {
        try {
            return method.invoke(target, args);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }
}
