package lnhub.node.config;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Includes files as HOCON does, and reports misread values in them, and missing ones, which HOCON skips. */
final class Includes implements ConfigIncluder, ConfigIncluderFile {
    private final Consumer<String> faults;
    private final Optional<ConfigIncluder> standard;

    Includes(Consumer<String> faults) {
        this(faults, Optional.empty());
    }

    private Includes(Consumer<String> faults, Optional<ConfigIncluder> standard) {
        this.faults = faults;
        this.standard = standard;
    }

    /** The parser calls this with its own includer, once more for each nested file. */
    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
        return standard.isPresent() ? this : new Includes(faults, Optional.of(fallback));
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
        checkText(name, each -> Optional.ofNullable(context.relativeTo(each))
                .map(found -> found.origin().filename()));
        return checked(name, context.parseOptions(),
                options -> standard.orElseThrow().include(context.setParseOptions(options), name));
    }

    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File file) {
        checkText(file.toString(), Optional::of);
        return checked(file.toString(), context.parseOptions(),
                options -> ConfigFactory.parseFileAnySyntax(file, options).root());
    }

    /** A name may lack its extension. @param locate gives the file that a name stands for */
    private void checkText(String name, Function<String, Optional<String>> locate) {
        Stream.of("", ".conf", ".json", ".properties").flatMap(extension -> locate.apply(name + extension).stream())
                .map(Path::of).filter(file -> Files.isRegularFile(file) && Files.isReadable(file))
                .flatMap(file -> UnquotedValues.misread(file, ConfigText.read(file))).forEach(faults);
    }

    private ConfigObject checked(String name, ConfigParseOptions options,
            Function<ConfigParseOptions, ConfigObject> parse) {
        ConfigObject included = parse.apply(options);
        if (included.isEmpty()) {
            try {
                parse.apply(options.setAllowMissing(false));
            } catch (ConfigException.IO absent) {
                faults.accept("the included file \"" + name + "\" is missing or cannot be read, so its settings are"
                        + " not in force: correct the path, or remove the include");
            }
        }
        return included;
    }
}
