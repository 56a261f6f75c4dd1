package lnhub.node.config;

import java.net.InetAddress;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.postgresql.jdbc.SslMode;

/** Checks the URL of a PostgreSQL journal as the driver reads it. No name is looked up. */
final class JournalUrl {
    /** Checked first, since the driver logs a URL of another shape with its password. */
    private static final Pattern SHAPE = Pattern.compile("jdbc:postgresql:(//[^/?@]*/)?[^/?]*(\\?.*)?");

    private JournalUrl() {
    }

    /** The setting url of a section such as hub.journal. */
    static String read(Settings journal) {
        String url = journal.text("url");
        Properties parsed = Optional.of(url).filter(SHAPE.asMatchPredicate())
                .map(shaped -> Driver.parseURL(shaped, new Properties()))
                .orElseThrow(() -> journal.wrong("url", "like jdbc:postgresql://host:5432/database, with the login in "
                        + journal.name("user") + " and " + journal.name("password")));
        Optional<String> remote = Stream.of(PGProperty.PG_HOST.getOrDefault(parsed).split(","))
                .filter(host -> !isLoopback(host)).findFirst();
        if (!namesSslMode(journal, parsed) && remote.isPresent()) {
            throw journal.wrong("url", "one with an sslmode, since " + remote.get() + " is no loopback address and"
                    + " the driver would accept any server there: add sslmode=verify-full and sslrootcert=FILE, or"
                    + " sslmode=disable on a network that you trust");
        }
        return url;
    }

    /** To the driver, ssl=true is another name of verify-full. */
    private static boolean namesSslMode(Settings journal, Properties parsed) {
        try {
            return SslMode.of(parsed).verifyPeerName() || PGProperty.SSL_MODE.isPresent(parsed);
        } catch (SQLException unknown) {
            throw journal.wrong("url", "one that the driver takes (" + unknown.getMessage() + ")");
        }
    }

    private static boolean isLoopback(String host) {
        try {
            return host.isEmpty() || host.equalsIgnoreCase("localhost")
                    || InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException name) {
            return false;
        }
    }
}
