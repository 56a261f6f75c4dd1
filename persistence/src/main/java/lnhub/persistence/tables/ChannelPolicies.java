package lnhub.persistence.tables;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;

/** What is asked for forwarding through single channels, where it is not the node's default. */
public final class ChannelPolicies {
    public static final int MAX_LIMIT = 10_000;

    private static final Table TABLE = Table.of("channel_policy", "entity_id VARCHAR(255), fee_base_msat BIGINT, "
            + "fee_proportional_millionths BIGINT, cltv_expiry_delta INTEGER, htlc_minimum_msat BIGINT, "
            + "htlc_maximum_msat BIGINT, inbound_base_msat INTEGER, inbound_proportional_millionths INTEGER, "
            + "pinned BOOLEAN, former_ppm BIGINT, former_inbound_ppm INTEGER, former_until_ms BIGINT",
            "entity_id");
    private static final Table DISABLED = Table.of("disabled_channel", "entity_id VARCHAR(255)", "entity_id");
    private static final Table REJECT = Table.of("reject_htlc", "id SMALLINT", "id");
    private static final String COLUMNS = TABLE.list();

    /**
     * Fields as in channel_update (BOLT 7).
     *
     * @param entityId of the channel's entity, at most 255 characters
     * @param pinned whether the fee engine must leave it alone
     * @param formerUntilMs since 1970; until then the two former rates are accepted too
     */
    public record Policy(String entityId, long feeBaseMsat, long feeProportionalMillionths, int cltvExpiryDelta,
            long htlcMinimumMsat, long htlcMaximumMsat, int inboundBaseMsat, int inboundProportionalMillionths,
            boolean pinned, long formerPpm, int formerInboundPpm, long formerUntilMs) {
    }

    private final DataSource dataSource;

    public ChannelPolicies(DataSource dataSource) {
        this.dataSource = dataSource;
    }

    /** Adds or replaces them: all or, when it fails, none. */
    public void put(List<Policy> policies) throws SQLException {
        Sql.transaction(dataSource, connection -> {
            FeeRounds.outdate(connection);
            return put(connection, policies);
        });
    }

    static int[] put(Connection connection, List<Policy> policies) throws SQLException {
        return Sql.batch(connection, Dialect.of(connection).put(TABLE), policies, policy -> List.of(policy.entityId(),
                policy.feeBaseMsat(), policy.feeProportionalMillionths(), policy.cltvExpiryDelta(),
                policy.htlcMinimumMsat(), policy.htlcMaximumMsat(), policy.inboundBaseMsat(),
                policy.inboundProportionalMillionths(), policy.pinned(), policy.formerPpm(), policy.formerInboundPpm(),
                policy.formerUntilMs()));
    }

    /**
     * All of them, by entity id.
     *
     * @param after the last entity id of the page before, "" for the first page
     * @param limit 1 to {@link #MAX_LIMIT}
     */
    public List<Policy> page(String after, int limit) throws SQLException {
        Sql.requireLimit(limit, MAX_LIMIT);
        return Sql.query(dataSource, "SELECT " + COLUMNS + " FROM channel_policy WHERE entity_id > ? "
                + "ORDER BY entity_id FETCH FIRST ? ROWS ONLY", ChannelPolicies::read, after, limit);
    }

    /** Whether a channel is announced as disabled though it can be used. This does not pin its policy. */
    public void setDisabled(String entityId, boolean disabled) throws SQLException {
        Sql.transaction(dataSource, connection -> disabled ? Sql.insertIfAbsent(connection, DISABLED, entityId)
                : Sql.update(connection, "DELETE FROM disabled_channel WHERE entity_id = ?", entityId) > 0);
    }

    /** The entity ids of the disabled channels. */
    public List<String> disabled() throws SQLException {
        return Sql.query(dataSource, "SELECT entity_id FROM disabled_channel", row -> row.getString(1));
    }

    /** Whether the node forwards nothing, over any channel. */
    public void setRejectHtlc(boolean reject) throws SQLException {
        Sql.transaction(dataSource, connection -> {
            FeeRounds.outdate(connection);
            return reject ? Sql.insertIfAbsent(connection, REJECT, 1)
                    : Sql.update(connection, "DELETE FROM reject_htlc") > 0;
        });
    }

    public boolean rejectsHtlc() throws SQLException {
        return !Sql.query(dataSource, "SELECT id FROM reject_htlc", _ -> true).isEmpty();
    }

    private static Policy read(ResultSet row) throws SQLException {
        return new Policy(row.getString(1), row.getLong(2), row.getLong(3), row.getInt(4), row.getLong(5),
                row.getLong(6), row.getInt(7), row.getInt(8), row.getBoolean(9), row.getLong(10), row.getInt(11),
                row.getLong(12));
    }
}
