package lnhub.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Finds keys that are no setting, and the setting that was meant. */
final class SettingNames {
    private static final String HUB = "hub";
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\{\\??([^}]+)}");
    /** As from "hbu" or "lnhub". */
    private static final int MAX_TYPOS = 2;

    private SettingNames() {
    }

    /** A misspelt setting would otherwise leave its default in force without a word. */
    static void refuseUnknown(Config config) {
        Config known = ConfigFactory.defaultReference();
        for (Map.Entry<String, ConfigValue> setting : Settings.entries(config, HUB)) {
            String path = HUB + "." + setting.getKey();
            if (!known.hasPathOrNull(path)) {
                throw new Settings.InvalidSetting(path + " is not a setting ("
                        + setting.getValue().origin().description() + "); the nearest is " + HUB + "."
                        + nearest(setting.getKey()) + ", and reference.conf lists them all");
            }
        }
    }

    /**
     * A message for each setting that stands outside {@code hub}, where nothing reads it. Keys that resemble no
     * setting may be a library's, and one that is substituted somewhere is in use.
     *
     * @param own the file alone, unresolved
     * @param all the same above the defaults, resolved
     */
    static List<String> outsideHub(Config own, Config all) {
        List<String> substituted = SUBSTITUTION.matcher(own.root().render(ConfigRenderOptions.concise())).results()
                .map(found -> found.group(1) + ".").toList();
        Config outside = own.root().keySet().stream().filter(root -> !root.equals(HUB))
                .map(root -> all.root().withOnlyKey(root).toConfig())
                .reduce(ConfigFactory.empty(), Config::withFallback);
        List<String> known = known();
        return outside.entrySet().stream().sorted(Map.Entry.comparingByKey())
                .filter(entry -> entry.getValue().origin().resource() == null)
                .filter(entry -> substituted.stream().noneMatch((entry.getKey() + ".")::startsWith))
                .flatMap(entry -> meant(entry.getKey(), known).stream().map(meant -> entry.getKey() + " ("
                        + entry.getValue().origin().description() + ") is outside \"hub\" and has no effect: write "
                        + meant)).toList();
    }

    private static Optional<String> meant(String key, List<String> known) {
        String typed = plain(key);
        int dot = typed.indexOf('.');
        boolean misspeltRoot = dot > 0 && distance(typed.substring(0, dot), HUB) <= MAX_TYPOS;
        return known.stream().filter(setting -> ("." + plain(setting)).endsWith("." + typed)
                        || misspeltRoot && plain(setting).equals(typed.substring(dot + 1)))
                .map(setting -> HUB + "." + setting).reduce((one, other) -> one + " or " + other);
    }

    /** A right name in the wrong section is nearer than a wrong name in the right one. */
    private static String nearest(String key) {
        String typed = plain(key);
        return known().stream().min(Comparator
                .comparingInt((String setting) -> Math.min(typos(typed, plain(setting)),
                        1 + typos(lastPart(typed), lastPart(plain(setting)))))
                .thenComparingInt(setting -> distance(typed, plain(setting)))).orElseThrow();
    }

    /** A name that stops short, as "fee-base" does, has one. */
    private static int typos(String typed, String setting) {
        return setting.startsWith(typed) && !setting.equals(typed) ? 1 : distance(typed, setting);
    }

    private static List<String> known() {
        return Settings.entries(ConfigFactory.defaultReference(), HUB).stream().map(Map.Entry::getKey).sorted()
                .toList();
    }

    private static String plain(String key) {
        return key.toLowerCase(Locale.ROOT).replaceAll("[-_\"]", "");
    }

    private static String lastPart(String key) {
        return key.substring(key.lastIndexOf('.') + 1);
    }

    private static int distance(String one, String other) {
        return LevenshteinDistance.getDefaultInstance().apply(one, other);
    }
}
