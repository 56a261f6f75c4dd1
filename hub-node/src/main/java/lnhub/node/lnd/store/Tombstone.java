package lnhub.node.lnd.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lnhub.protocol.units.Bytes;

/** The marker on which lnd refuses to start: a text in a top-level bucket of its channel store, under the same key. */
final class Tombstone {
    private static final Bytes KEY = Bucket.key("data-migration-tombstone");
    /** Stored, so it cannot change. What follows it can. */
    private static final String PREFIX = "moved to the hub by import ";
    private static final Pattern OURS = Pattern.compile(PREFIX + "([!-~]{1,128}) .*");

    private Tombstone() {
    }

    /** lnd shows this text when it refuses to start. */
    static String text(String importId) {
        String text = PREFIX + importId + " - running lnd on these channels loses their funds, see hub import-lnd undo";
        if (!importId(text).equals(Optional.of(importId))) {
            throw new IllegalArgumentException("an import id has 1 to 128 ASCII characters and no space: " + importId);
        }
        return text;
    }

    /** Empty if the text is not ours. */
    static Optional<String> importId(String text) {
        Matcher matcher = OURS.matcher(text);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    static Optional<String> read(Bucket channels) throws IOException {
        Optional<Bucket> bucket = channels.bucket(KEY);
        Optional<Bytes> value = bucket.isPresent() ? bucket.get().get(KEY) : Optional.empty();
        // lnd takes an empty value for no marker.
        return value.filter(text -> !text.isEmpty())
                .map(text -> new String(text.unsafeArray(), StandardCharsets.US_ASCII));
    }

    /** Sets or removes it in the key-value table, within the caller's transaction. */
    static void write(Connection connection, Optional<String> text) throws SQLException {
        String bucket = "channeldb_kv WHERE parent_id IS NULL AND key = ?";
        update(connection, "DELETE FROM channeldb_kv WHERE parent_id IN (SELECT id FROM " + bucket + ")", KEY);
        update(connection, "DELETE FROM " + bucket, KEY);
        if (text.isPresent()) {
            update(connection, "INSERT INTO channeldb_kv (key) VALUES (?)", KEY);
            update(connection, "INSERT INTO channeldb_kv (parent_id, key, value) SELECT id, key, ? FROM " + bucket,
                    Bucket.key(text.get()), KEY);
        }
    }

    private static void update(Connection connection, String sql, Bytes... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setBytes(i + 1, parameters[i].unsafeArray());
            }
            statement.executeUpdate();
        }
    }
}
