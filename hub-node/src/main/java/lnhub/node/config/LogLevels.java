package lnhub.node.config;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import lnhub.ops.api.ProcessControl;
import org.slf4j.LoggerFactory;

/** The level of the hub's own log, in the form of lnd's {@code debuglevel}: "debug", or "info,peer=debug". */
public final class LogLevels implements ProcessControl.Log {
    private static final String HUB = "lnhub";
    private static final Map<String, Level> LEVELS = Map.of("trace", Level.TRACE, "debug", Level.DEBUG,
            "info", Level.INFO, "warn", Level.WARN, "error", Level.ERROR, "critical", Level.ERROR, "off", Level.OFF,
            "all", Level.TRACE);
    /** No library is among them: at its debug level one may log keys and statements with secrets. */
    private static final SortedMap<String, String> SUBSYSTEMS = new TreeMap<>(Map.of(
            "api", "lnhub.ops", "bitcoind", "lnhub.node.bitcoind", "chain", "lnhub.actors.chain",
            "channel", "lnhub.actors.channel", "cluster", "lnhub.node.membership", "database", "lnhub.persistence",
            "gossip", "lnhub.actors.gossip", "peer", "lnhub.actors.peer", "wallet", "lnhub.node.wallet"));

    static final String ALLOWED = "trace, debug, info, warn, error or off, or a list like info,peer=debug with the"
            + " subsystems " + String.join(", ", SUBSYSTEMS.keySet());

    static String checked(String levels) {
        parse(levels);
        return levels;
    }

    @Override
    public List<String> subsystems() {
        return List.copyOf(SUBSYSTEMS.keySet());
    }

    @Override
    public synchronized String set(String levels) {
        Map<String, Level> wanted = parse(levels);
        if (wanted.containsKey(HUB)) {
            SUBSYSTEMS.values().forEach(name -> logger(name).setLevel(null));
        }
        wanted.forEach((name, level) -> logger(name).setLevel(level));
        return SUBSYSTEMS.entrySet().stream().map(each -> each.getKey() + "="
                + logger(each.getValue()).getEffectiveLevel().toString().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", "));
    }

    /** By the name of the logger. */
    private static Map<String, Level> parse(String levels) {
        Map<String, Level> wanted = new HashMap<>();
        for (String item : levels.toLowerCase(Locale.ROOT).split(",", -1)) {
            String[] parts = item.strip().split("\\s*=\\s*", 2);
            String name = parts.length == 1 ? HUB : SUBSYSTEMS.get(parts[0]);
            Level level = LEVELS.get(parts[parts.length - 1].replace("warning", "warn"));
            if (name == null || level == null) {
                throw new IllegalArgumentException("the level must be " + ALLOWED);
            }
            wanted.put(name, level);
        }
        return wanted;
    }

    private static Logger logger(String name) {
        return (Logger) LoggerFactory.getLogger(name);
    }
}
