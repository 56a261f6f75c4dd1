package lnhub.node;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import lnhub.ops.page.DatabaseCheck;
import lnhub.persistence.tables.Durability.Risk;

/** The database's durability as the status page and the metrics show it. */
final class DatabaseChecks {
    private DatabaseChecks() {
    }

    /** H2 is the default for trials, so it needs the operator's attention only on mainnet. */
    static List<DatabaseCheck> of(Set<Risk> found, boolean mainnet) {
        return Stream.of(Risk.values()).map(risk -> new DatabaseCheck(risk.name().toLowerCase(Locale.ROOT),
                found.contains(risk) && (mainnet || risk != Risk.EMBEDDED), risk.problem(), risk.remedy())).toList();
    }
}
