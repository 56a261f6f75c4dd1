package lnhub.node;

import io.grpc.Channel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A golden file of calls and their answers. A line is a comment ("#"), a {@link RecordedCall} (">"), or masks ("~"),
 * or it is indented and part of the answer. Masks are regular expressions for {@link AnswerText}. They apply to the
 * call above them, or to all calls if they stand before the first.
 */
record Recording(Path file, List<String> lines) {
    private static final String MASKS = "~ ";

    static Recording read(Path file) {
        try {
            return new Recording(file, Files.readAllLines(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void write(Path to) throws IOException {
        Files.createDirectories(to.getParent());
        Files.writeString(to, String.join("\n", lines) + "\n");
    }

    Stream<String> calls() {
        return lines.stream().filter(Recording::isCall);
    }

    private static boolean isCall(String line) {
        return line.startsWith(RecordedCall.PREFIX);
    }

    /** The same calls, with the answers of this node. */
    Recording replay(Channel node) {
        List<String> script = lines.stream().filter(line -> !line.startsWith(" ")).toList();
        List<String> common = masks(script.stream().takeWhile(line -> !isCall(line)).toList());
        Map<List<String>, String> earlier = new HashMap<>();
        List<String> replayed = new ArrayList<>();
        while (!script.isEmpty()) {
            String line = script.getFirst();
            List<String> maskLines = script.stream().skip(1).takeWhile(next -> next.startsWith(MASKS)).toList();
            replayed.add(line);
            replayed.addAll(maskLines);
            if (isCall(line)) {
                List<String> answer = answer(RecordedCall.parse(line).send(node),
                        Stream.concat(common.stream(), masks(maskLines).stream()).toList());
                String same = answer.size() > 2 ? earlier.putIfAbsent(answer, line) : null;
                replayed.addAll(same == null ? answer : List.of("  as " + same));
            }
            script = script.subList(1 + maskLines.size(), script.size());
        }
        return new Recording(file, replayed);
    }

    private static List<String> masks(List<String> lines) {
        return lines.stream().filter(line -> line.startsWith(MASKS))
                .flatMap(line -> Stream.of(line.substring(MASKS.length()).split(" "))).toList();
    }

    private static List<String> answer(RecordedCall.Answer answer, List<String> masks) {
        AnswerText text = new AnswerText(Pattern.compile(String.join("|", masks)).asMatchPredicate());
        return Stream.concat(answer.messages().stream().flatMap(message -> text.lines(message).stream()),
                Stream.of(answer.status()).filter(status -> !status.isOk())
                        .map(status -> "  " + status.getCode() + ": " + status.getDescription())).toList();
    }
}
