package lnhub.ops.api;

import java.util.List;
import java.util.function.Supplier;
import lnhub.ops.page.DatabaseCheck;

/**
 * What the API shows and changes of the process that serves it, as opposed to the node.
 *
 * @param misreadSettings a message for each setting that the process runs with although it is wrong
 * @param databaseChecks never blocks
 */
public record ProcessControl(List<String> misreadSettings, Supplier<List<DatabaseCheck>> databaseChecks, Log log,
        Upgrades upgrades) {
    /** The levels of the process's log. */
    public interface Log {
        List<String> subsystems();

        /**
         * @param levels a level for all, or a list like "info,peer=debug"
         * @return the level of each subsystem afterwards
         * @throws IllegalArgumentException saying what is allowed; nothing is changed then
         */
        String set(String levels);
    }
}
