package lnhub.ops.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

/** Everything that a process tells of the hub. Money is in satoshis, with fractions; time is in seconds. */
public enum Metric {
    CHANNELS("hub_channels", "Channels that this process hosts.", "state"),
    ACTIVE("hub_channel_active", "1 while the channel is active; for \"other\", how many are.",
            "channel", "peer"),
    LOCAL("hub_channel_local_satoshis", "Our balance.", "channel", "peer"),
    REMOTE("hub_channel_remote_satoshis", "The peer's balance.", "channel", "peer"),
    IN_FLIGHT("hub_channel_in_flight_satoshis", "The amount in HTLCs.", "channel", "peer"),
    HTLCS("hub_channel_htlcs", "Pending HTLCs; in: offered by the peer.",
            "channel", "peer", "direction"),
    COMMON_PART_FULL("hub_channel_common_part_full", "1 while new peers find no room in it.", "channel", "peer"),
    REPUTATION("hub_peer_reputation_satoshis", "The peer's reputation with the whole node.", "peer"),
    REFUSED("hub_peer_refused_forwards", "Its forwards of 24 weeks that the whole node had no room for.", "peer"),
    FORWARDS("hub_channel_forwards_total", "Settled forwards.",
            "channel", "peer", "direction"),
    FORWARDED("hub_channel_forwarded_satoshis_total", "The amount of settled forwards.",
            "channel", "peer", "direction"),
    FEES("hub_channel_fees_satoshis_total", "Fees earned, by outgoing channel.", "channel", "peer"),
    CHANNEL_FAILURES("hub_channel_failures_total", "Failed forwards, by outgoing channel.",
            "channel", "peer", "fault"),
    FAILURES("hub_failures_total", "Failed HTLCs of peers.", "fault", "code"),
    FORWARD_DURATION("hub_forward_duration_seconds", "From lock-in to settlement, later hops included."),
    JOURNAL_DURATION("hub_journal_write_duration_seconds", "The time of a journal write."),
    JOURNAL_TRANSACTIONS("hub_journal_transactions_total", "Writes to the journal."),
    JOURNAL_EVENTS("hub_journal_events_total", "Events written to the journal."),
    JOURNAL_BYTES("hub_journal_written_bytes_total", "The size of those events."),
    JOURNAL_LAG("hub_journal_lag_seconds", "The time of the last write, or of one that still waits."),
    DATABASE_UNSAFE("hub_database_unsafe", "1 if the last check found that a confirmed commit can be lost.",
            "reason"),
    HEIGHT("hub_chain_height", "The last block that this process knows."),
    BLOCK("hub_chain_block_timestamp_seconds", "When this process got that block, or started."),
    AWAKE("hub_channels_awake", "Channels that processed that block; idle ones do not."),
    HEARD("hub_chain_heard_timestamp_seconds", "When this process was last in sync with bitcoind; 0: never."),
    CLAIMS("hub_claims", "Outputs of closed channels that are not swept yet.", "waits_for"),
    CLAIMED("hub_claims_satoshis", "The amount in those outputs.", "waits_for"),
    CLAIM_DEADLINE("hub_claims_deadline_height", "The nearest deadline of one of them; absent if none has one."),
    WALLET("hub_wallet_satoshis", "The on-chain balance.", "state"),
    FEE_RESERVE("hub_wallet_fee_reserve_satoshis", "The reserve for the fees of force closes."),
    PROMISED_FEERATE("hub_wallet_promised_feerate_sat_per_vbyte",
            "The feerate, at most 100, at which the wallet pays for 4 force closes with 20 HTLCs each."),
    TOWER_BACKLOG("hub_watchtower_backlog", "Revoked states of the whole node that no watchtower has yet."),
    TOWER_WAIT("hub_watchtower_backlog_age_seconds", "How long the oldest of them has waited."),
    TOWER_SENT("hub_watchtower_sent_total", "States of the whole node that watchtowers have taken."),
    TOWER_DROPPED("hub_watchtower_dropped_total", "States of the whole node that were dropped from a full backlog."),
    SIGNER_UP("hub_signer_up", "1 while this process reaches the signer; absent without a signer."),
    SIGNER_STOPPED("hub_signer_stopped", "1 while the signer signs only what brings funds home."),
    SIGNER_REFUSALS("hub_signer_refusals_total", "Requests that the signer's process has refused.", "rule"),
    SIGNER_USED("hub_signer_used_satoshis", "What counts against a limit of the signer.", "limit"),
    SIGNER_LIMIT("hub_signer_limit_satoshis", "That limit, with what the operator has approved.", "limit"),
    SIGNER_HEIGHT("hub_signer_height", "The last block that the signer takes as buried."),
    MEMBERS("hub_members", "Processes of the node as this one sees them.", "state"),
    SHARDS("hub_shards", "Shards of channels that this process hosts."),
    SHARDS_MOVING("hub_shards_moving", "Those that are moving to other processes."),
    CONNECTIONS("hub_connections", "Connections of peers to this process.");

    private final String title;
    private final String help;
    private final List<String> labels;

    Metric(String title, String help, String... labels) {
        this.title = title;
        this.help = help;
        this.labels = List.of(labels);
    }

    /** As Prometheus knows it. */
    public String title() {
        return title;
    }

    public String help() {
        return help;
    }

    public List<String> labels() {
        return labels;
    }

    /** @param values one for each label */
    Labels with(String... values) {
        return Labels.of(labels, List.of(values));
    }
}
