package lnhub.ops.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

/** Everything that a process tells of the hub. Money is in satoshis, with fractions; time is in seconds. */
enum Metric {
    CHANNELS("hub_channels", "Channels that this process hosts.", "state"),
    ACTIVE("hub_channel_active", "1 while the channel can carry payments; of \"other\" how many can.",
            "channel", "peer"),
    LOCAL("hub_channel_local_satoshis", "What is ours in the channel.", "channel", "peer"),
    REMOTE("hub_channel_remote_satoshis", "What is the peer's in the channel.", "channel", "peer"),
    IN_FLIGHT("hub_channel_in_flight_satoshis", "What is in HTLCs.", "channel", "peer"),
    HTLCS("hub_channel_htlcs", "HTLCs under way; in: those that the peer has offered.",
            "channel", "peer", "direction"),
    FORWARDS("hub_channel_forwards_total", "Forwards that were paid, at the channel that they came in or went out by.",
            "channel", "peer", "direction"),
    FORWARDED("hub_channel_forwarded_satoshis_total", "What these forwards carried.",
            "channel", "peer", "direction"),
    FEES("hub_channel_fees_satoshis_total", "Fees earned with what went out by the channel.", "channel", "peer"),
    CHANNEL_FAILURES("hub_channel_failures_total", "HTLCs that were to go out by the channel and were not paid.",
            "channel", "peer", "fault"),
    FAILURES("hub_failures_total", "HTLCs of peers that were not paid.", "fault", "code"),
    FORWARD_DURATION("hub_forward_duration_seconds", "From an HTLC that is there for good to its payment."),
    JOURNAL_DURATION("hub_journal_write_duration_seconds", "How long writing to the journal took."),
    JOURNAL_TRANSACTIONS("hub_journal_transactions_total", "Writes to the journal."),
    JOURNAL_EVENTS("hub_journal_events_total", "Events written to the journal."),
    JOURNAL_BYTES("hub_journal_written_bytes_total", "Size of these events."),
    JOURNAL_LAG("hub_journal_lag_seconds", "How long the last write took, or the database has not answered so far."),
    DATABASE_UNSAFE("hub_database_unsafe", "1 while the database can lose a confirmed commit for this reason.",
            "reason"),
    HEIGHT("hub_chain_height", "The last block that this process knows."),
    BLOCK("hub_chain_block_timestamp_seconds", "When this process heard of that block, or began."),
    AWAKE("hub_channels_awake", "Channels that were awake at that block; the others did not hear of it."),
    HEARD("hub_chain_heard_timestamp_seconds", "When the chain had nothing new for this process; 0: never yet."),
    CLAIMS("hub_claims", "Outputs on chain that are still to be taken.", "waits_for"),
    CLAIMED("hub_claims_satoshis", "What is in these outputs.", "waits_for"),
    CLAIM_DEADLINE("hub_claims_deadline_height", "The first block in which somebody else may take one of them."),
    WALLET("hub_wallet_satoshis", "Coins of the node, which has one wallet for all processes.", "state"),
    FEE_RESERVE("hub_wallet_fee_reserve_satoshis", "What must stay there to pay for closing channels by force."),
    PROMISED_FEERATE("hub_wallet_promised_feerate_sat_per_vbyte",
            "The feerate up to which the wallet keeps the sweeper's promise; at most 100."),
    MEMBERS("hub_members", "Processes of the node as this one sees them.", "state"),
    SHARDS("hub_shards", "Parts of the node's channels that this process hosts."),
    SHARDS_MOVING("hub_shards_moving", "Those of them that are to move to other processes."),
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
    String title() {
        return title;
    }

    String help() {
        return help;
    }

    List<String> labels() {
        return labels;
    }

    /** @param values one for each label */
    Labels with(String... values) {
        return Labels.of(labels, List.of(values));
    }
}
