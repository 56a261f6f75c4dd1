package lnhub.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import lnhub.actors.node.NodeActors;

/** Parses a file of settings, and refuses what in its text HOCON reads otherwise than it was meant. */
final class ConfigFile {
    private static final Pattern LND_CONF = Pattern.compile("(?mi)^\\W?\\s*(\\[(application options|bitcoind?)]"
            + "|((bitcoind?|btcd|neutrino|tor)\\.[a-z.]+|rpclisten|restlisten|externalip|debuglevel)\\s*=)");
    private static final char NOT_UTF_8 = '\uFFFD';

    private final Path file;
    private final List<String> misread = new ArrayList<>();

    private ConfigFile(Path file) {
        this.file = file;
    }

    /**
     * @return the file's settings above the defaults, resolved
     * @throws IllegalArgumentException when it is not there, is not HOCON, or would be misread
     */
    static Config read(Path file) {
        try {
            return new ConfigFile(file).read();
        } catch (StackOverflowError tooDeep) {
            // Dotted keys and substitutions nest without brackets.
            throw ConfigText.unreadable(file, "its keys or substitutions are nested deeper than "
                    + ConfigText.MAX_DEPTH + " levels");
        }
    }

    static Config aboveDefaults(Config own) {
        return own.withFallback(ConfigFactory.parseResourcesAnySyntax(NodeActors.class.getClassLoader(),
                "lnhub/actors/cluster.conf")).withFallback(ConfigFactory.defaultReference()).resolve();
    }

    private Config read() {
        boolean pipe = Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file);
        String text = pipe || Files.isRegularFile(file) ? ConfigText.read(file) : "";
        UnquotedValues.misread(file, text).forEach(misread::add);
        Config own;
        Config all;
        try {
            ConfigParseOptions options = ConfigParseOptions.defaults().setAllowMissing(false)
                    .setIncluder(new Includes(misread::add));
            own = pipe ? ConfigFactory.parseString(text, options.setOriginDescription(file.toString()))
                    : ConfigFactory.parseFile(file.toFile(), options);
            all = aboveDefaults(own);
        } catch (ConfigException e) {
            refuseLndConf(text);
            throw unreadable(Stream.concat(misread.stream(), UnquotedValues.withCommas(file, text))
                    .findFirst().orElse(e.getMessage()));
        }
        if (!own.root().containsKey("hub")) {
            refuseLndConf(text);
        }
        misread.addAll(SettingNames.outsideHub(own, all));
        checkValues(all);
        if (!misread.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", misread));
        }
        return all;
    }

    /** The values and not the text, so that a comment in Latin-1 does no harm. */
    private void checkValues(Config all) {
        for (Map.Entry<String, ConfigValue> setting : Settings.entries(all, "hub")) {
            ConfigOrigin origin = setting.getValue().origin();
            if (setting.getValue().unwrapped().toString().indexOf(NOT_UTF_8) >= 0) {
                misread.add("hub." + setting.getKey() + " is not in UTF-8 (" + origin.description()
                        + "): the file's encoding is probably Latin-1 or Windows-1252; save it as UTF-8");
            }
        }
    }

    private void refuseLndConf(String text) {
        if (LND_CONF.matcher(text).find()) {
            throw unreadable("it looks like an lnd.conf. The hub's settings are HOCON and have other names:"
                    + " ops/guide/from-lnd.md has the table of lnd's settings beside ours");
        }
    }

    private IllegalArgumentException unreadable(String why) {
        return ConfigText.unreadable(file, why);
    }
}
