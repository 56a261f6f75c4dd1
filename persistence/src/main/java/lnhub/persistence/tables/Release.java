package lnhub.persistence.tables;

import java.util.List;

/**
 * What a build stores and sends, as far as other builds on the same database have to know.
 *
 * @param clusterVersion rises by one with each release that changes a table, a stored record or a message between
 *                       processes; see ops/guide/recipes.md
 * @param migrations     the names of its SQL files; the first one makes schema version 1
 */
public record Release(int clusterVersion, List<String> migrations) {
    /** This build. */
    public static final Release OWN = new Release(3, List.of("001-journal.sql", "002-hub.sql", "003-operator.sql",
            "004-epoch.sql", "005-revoked.sql", "006-wallet.sql", "007-process.sql", "008-fence.sql",
            "009-history.sql", "010-gap.sql", "011-macaroon.sql", "012-ledger.sql",
            "013-wallet-transactions.sql", "014-success.sql", "015-learned.sql", "016-deaf.sql",
            "017-inbound.sql", "018-program.sql", "019-snapshot.sql", "020-writer.sql", "021-deletion.sql",
            "022-replacement.sql", "023-runs.sql", "024-accepted.sql", "025-backlog.sql",
            "026-cluster-version.sql", "027-fees.sql", "028-graph.sql", "029-permanent-peers.sql",
            "030-disabled.sql", "031-resolutions.sql", "032-lnd-import.sql", "033-books.sql",
            "034-offers-addresses.sql", "035-towers.sql", "036-tower-turns.sql", "037-book-peers.sql",
            "038-fee-refusals.sql", "039-key-families.sql", "040-reject-htlc.sql", "041-reputation.sql",
            "042-book-imports.sql", "043-channel-history.sql"));

    /** The lowest committed version at which it runs beside other processes: it writes only one older format. */
    public int oldestClusterVersion() {
        return Math.max(1, clusterVersion - 1);
    }
}
