package lnhub.ops.command;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Stack;
import java.util.function.Function;
import lnhub.ops.access.HomePaths;
import lnhub.protocol.units.PastedText;
import lnhub.protocol.units.ShortChannelId;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.TypeConversionException;

/** How the words of a command line become values. */
public final class Arguments {
    private Arguments() {
    }

    /**
     * Applies to the subcommands that {@code root} has by now.
     *
     * @return {@code root}
     */
    public static CommandLine readAsTyped(CommandLine root) {
        // Else a memo "@alice" would be replaced by the contents of the file alice.
        root.setExpandAtFiles(false).getCommandSpec().preprocessor(Arguments::moveNodeOptions);
        return root.registerConverter(String.class, PastedText::strip)
                .registerConverter(Path.class, text -> HomePaths.of(text.replaceFirst("\\R\\z", "")))
                .registerConverter(Long.class, whole(Long::valueOf))
                .registerConverter(long.class, whole(Long::valueOf))
                .registerConverter(Integer.class, whole(Integer::valueOf))
                .registerConverter(int.class, whole(Integer::valueOf));
    }

    /** The first word behind the options that name the node, each of which has a value. */
    public static Optional<String> command(List<String> words) {
        int at = 0;
        while (at < words.size() && words.get(at).startsWith("-")) {
            at += words.get(at).contains("=") ? 1 : 2;
        }
        return words.stream().skip(at).findFirst();
    }

    private static <T> ITypeConverter<T> whole(Function<String, T> parse) {
        return text -> {
            try {
                return parse.apply(PastedText.strip(text));
            } catch (NumberFormatException other) {
                throw new TypeConversionException("'" + text + "' is not a whole number in digits, or is too large");
            }
        };
    }

    /** lncli takes the options that name the node before the verb; here they belong to each verb. */
    private static boolean moveNodeOptions(Stack<String> words, CommandSpec root, ArgSpec none, Map<String, ?> info) {
        List<String> options = new ArrayList<>();
        Set<String> names = words.isEmpty() || !words.peek().startsWith("-") ? Set.of()
                : CommandSpec.forAnnotatedObject(new NodeOptions()).optionsMap().keySet();
        while (words.size() > 1 && names.contains(words.peek().split("=", 2)[0])) {
            options.add(words.pop());
            if (!options.getLast().contains("=")) {
                options.add(words.pop());
            }
        }
        List<String> verb = new ArrayList<>();
        for (CommandSpec command = root; !words.isEmpty() && command.subcommands().containsKey(words.peek());
                command = command.subcommands().get(verb.getLast()).getCommandSpec()) {
            verb.add(words.pop());
        }
        options.reversed().forEach(words::push);
        verb.reversed().forEach(words::push);
        return false;
    }

    /** For text of the user's own, such as a memo or a message to sign: its white space stays. */
    static final class Verbatim implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            return text;
        }
    }

    /** A short channel id in any of its forms, as the API's number. */
    static final class ChannelId implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            try {
                return ShortChannelId.parse(text).value();
            } catch (IllegalArgumentException other) {
                throw new TypeConversionException(other.getMessage());
            }
        }
    }
}
