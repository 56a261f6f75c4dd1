package lnhub.node.lnd.store;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** lnd's {@code db.postgres.dsn}, a libpq URL or key=value list, for JDBC. No text from here has the password. */
final class PostgresDsn {
    private static final Pattern URL = Pattern.compile("postgres(?:ql)?://"
            + "(?:(?<user>[^:/?]*)(?::(?<password>[^/?]*))?@)?"
            + "(?<host>\\[[^\\]]*]|[^:/?]*)(?::(?<port>[^/?]*))?(?:/(?<dbname>[^?]*))?(?:\\?(?<query>.*))?");
    private static final Pattern PAIR =
            Pattern.compile("\\G\\s*(\\w+)\\s*=\\s*(?:'((?:[^'\\\\]|\\\\.)*+)'|(?!')((?:[^\\s\\\\]|\\\\.)*+))");
    /** libpq's names and the driver's. Other settings do not change which data is read. */
    private static final Map<String, String> PROPERTIES = Map.of("user", "user", "password", "password",
            "sslmode", "sslmode", "sslrootcert", "sslrootcert", "sslcert", "sslcert", "sslkey", "sslkey",
            "sslpassword", "sslpassword", "connect_timeout", "connectTimeout", "options", "options",
            "search_path", "currentSchema");

    private final String server;
    private final String database;
    private final Properties properties = new Properties();

    PostgresDsn(String dsn) throws IOException {
        Map<String, String> settings = dsn.matches("postgres(ql)?://.*") ? ofUrl(dsn) : ofPairs(dsn.strip());
        settings.values().removeIf(String::isEmpty);
        String host = settings.getOrDefault("host", "").replaceAll("^\\[(.*)]$", "$1");
        String port = settings.getOrDefault("port", "5432");
        // libpq's defaults come from lnd's environment and user, which are not ours. JDBC has no Unix sockets.
        if (!host.matches("[\\w.:-]+") || !port.matches("\\d{1,5}") || !settings.containsKey("user")) {
            throw new IOException("the PostgreSQL DSN must name a user and one TCP host, not a Unix socket:"
                    + " give --postgres-dsn postgres://USER@HOST:PORT/DATABASE");
        }
        server = (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        database = settings.getOrDefault("dbname", settings.getOrDefault("database", settings.get("user")));
        PROPERTIES.forEach((libpq, jdbc) -> {
            if (settings.containsKey(libpq)) {
                properties.setProperty(jdbc, settings.get(libpq));
            }
        });
    }

    private static Map<String, String> ofUrl(String dsn) throws IOException {
        Matcher url = URL.matcher(dsn);
        if (!url.matches()) {
            throw malformed();
        }
        Map<String, String> settings = new HashMap<>();
        try {
            for (String part : List.of("user", "password", "host", "port", "dbname")) {
                if (url.group(part) != null) {
                    // A plus stands for a space only in the query.
                    settings.put(part, decode(url.group(part).replace("+", "%2B")));
                }
            }
            for (String pair : url.group("query") == null ? new String[0] : url.group("query").split("&")) {
                String[] parts = pair.split("=", 2);
                settings.put(parts[0], parts.length == 2 ? decode(parts[1]) : "");
            }
        } catch (IllegalArgumentException quotesThePassword) {
            throw malformed();
        }
        return settings;
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    private static Map<String, String> ofPairs(String dsn) throws IOException {
        Map<String, String> settings = new HashMap<>();
        Matcher pair = PAIR.matcher(dsn);
        int end = 0;
        while (pair.find()) {
            String value = pair.group(2) != null ? pair.group(2) : pair.group(3);
            settings.put(pair.group(1), value.replaceAll("\\\\(['\\\\])", "$1"));
            end = pair.end();
        }
        if (end < dsn.length()) {
            throw malformed();
        }
        return settings;
    }

    private static IOException malformed() {
        return new IOException("the PostgreSQL DSN is neither a postgres:// URL nor a list of key=value");
    }

    String url() {
        return "jdbc:postgresql://" + server + "/" + URLEncoder.encode(database, StandardCharsets.UTF_8);
    }

    Properties properties() {
        return properties;
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection(url(), properties);
    }

    @Override
    public String toString() {
        return "PostgreSQL database " + database + " at " + server;
    }
}
