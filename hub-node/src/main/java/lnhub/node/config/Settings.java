package lnhub.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads settings; a wrong one is refused with its name, what is allowed, what it is, and where it was set. */
final class Settings {
    private static final Pattern THOUSANDS = Pattern.compile("[1-9]\\d{0,2}\\.\\d{3}");
    private static final Pattern PASSWORD_IN_URL = Pattern.compile("(?i)(?<=://).*(?=@)|(?<=password=)[^&\\s]*");

    private final Config config;
    private final String path;

    private Settings(Config config, String path) {
        this.config = config;
        this.path = path;
    }

    /** @throws InvalidSetting when it is missing or not an object */
    static Settings at(Config config, String path) {
        return new Settings(read(path, "a section in braces", () -> config.getConfig(path)), path);
    }

    /** Every leaf below a path, by its path from there; none when there is nothing. */
    static Set<Map.Entry<String, ConfigValue>> entries(Config config, String path) {
        return config.hasPath(path) ? config.getConfig(path).entrySet() : Set.of();
    }

    Settings section(String name) {
        return new Settings(read(path + "." + name, "a section in braces", () -> config.getConfig(name)),
                path + "." + name);
    }

    /** The whole path of a setting of this section. */
    String name(String name) {
        return path + "." + name;
    }

    long integer(String name, long min, long max) {
        String allowed = "a whole number from " + min + " to " + max;
        long value = read(path + "." + name, allowed, () -> config.getLong(name));
        if (value < min || value > max) {
            throw wrong(name, allowed);
        }
        // HOCON drops a fraction, and so reads 0.0001 as 0 and 1.000 as 1; "10d" is Java's way to write 10.0.
        String typed = text(name).strip();
        Optional<BigDecimal> exact = decimal(typed);
        if (exact.filter(it -> it.compareTo(BigDecimal.valueOf(value)) == 0).isEmpty()
                || THOUSANDS.matcher(typed).matches()) {
            String asRate = exact.filter(it -> name.endsWith("millionths") && value == 0).map(rate -> "; " + typed
                    + " as a rate is " + rate.movePointRight(6).stripTrailingZeros().toPlainString()).orElse("");
            throw new InvalidSetting(message(name, "a whole number", typed) + ", which is read as " + value + asRate);
        }
        return value;
    }

    private static Optional<BigDecimal> decimal(String text) {
        try {
            return Optional.of(new BigDecimal(text));
        } catch (NumberFormatException other) {
            return Optional.empty();
        }
    }

    boolean flag(String name) {
        return read(path + "." + name, "true or false", () -> config.getBoolean(name));
    }

    String text(String name) {
        return read(path + "." + name, "a text", () -> config.getString(name));
    }

    String oneOf(String name, Set<String> values) {
        String value = text(name);
        if (!values.contains(value)) {
            throw wrong(name, "one of " + String.join(", ", values.stream().sorted().toList()));
        }
        return value;
    }

    List<String> texts(String name) {
        return read(path + "." + name, "a list of texts", () -> config.getStringList(name));
    }

    /** A list, or one text; an empty text is an empty list. */
    List<String> oneOrMoreTexts(String name) {
        return read(path + "." + name, "a text or a list of texts", () ->
                config.getValue(name).valueType() == ConfigValueType.LIST ? config.getStringList(name)
                        : Stream.of(config.getString(name)).filter(text -> !text.isBlank()).toList());
    }

    /** @param parse throws IllegalArgumentException when the text is not {@code allowed} */
    <T> T parsed(String name, String allowed, Function<String, T> parse) {
        try {
            return parse.apply(text(name));
        } catch (IllegalArgumentException e) {
            throw wrong(name, allowed);
        }
    }

    InvalidSetting wrong(String name, String allowed) {
        return new InvalidSetting(message(name, allowed, config.getValue(name).unwrapped()));
    }

    /** A password is not repeated to whoever reads the error. */
    private String message(String name, String allowed, Object value) {
        String got = name.contains("password") ? ""
                : ", got " + PASSWORD_IN_URL.matcher(value.toString()).replaceAll("***");
        return path + "." + name + " must be " + allowed + got
                + " (" + config.getValue(name).origin().description() + ")";
    }

    private interface Reading<T> {
        T read();
    }

    private static <T> T read(String path, String allowed, Reading<T> reading) {
        try {
            return reading.read();
        } catch (ConfigException.Missing e) {
            throw new InvalidSetting(path + " is missing: it must be " + allowed);
        } catch (ConfigException.WrongType | ConfigException.BadValue e) {
            throw new InvalidSetting(path + " must be " + allowed + " (" + e.origin().description() + ")");
        }
    }

    /** The configuration cannot be used; the message says which setting, what is allowed and where it was set. */
    static final class InvalidSetting extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        InvalidSetting(String message) {
            super(message);
        }
    }
}
