package lnhub.node;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import lnhub.protocol.crypto.Hashes;

/**
 * An answer of the API as lines for a golden file. Fields with default values are left out, so a new field changes
 * only the answers that fill it.
 *
 * @param masked tested with "field" and "Message.field", with each line of a text that has several, and with
 *               "order:field" for a list of messages whose order is to be ignored
 */
record AnswerText(Predicate<String> masked) {
    private static final String INDENT = "  ";
    private static final int WIDTH = 120;
    /** Longer values and lists are abbreviated, with a hash of the whole. */
    private static final int MAX_VALUE_LENGTH = 300;
    private static final int MAX_ELEMENTS = 25;

    List<String> lines(Message answer) {
        return message("answer", answer).stream().map(line -> INDENT + line).toList();
    }

    private List<String> message(String name, Message message) {
        List<String> lines = new ArrayList<>(List.of(name + ":"));
        List<String> nested = new ArrayList<>();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (masked.test(field.getName())
                    || masked.test(field.getContainingType().getName() + "." + field.getName())) {
                append(lines, field.getName() + "=*");
                continue;
            }
            List<?> values = values(message, field);
            if (values.size() > MAX_ELEMENTS) {
                append(lines, "%s=(%d elements, SHA-256 %s)".formatted(field.getName(), values.size(),
                        hash(values.stream().map(value -> value instanceof Message inner
                                ? String.join("\n", lines(inner)) : scalar(field, value)).toList().toString())));
                values = values.subList(0, 2);
            }
            for (Object value : values) {
                switch (value) {
                    case Message entry when field.isMapField() && mapValue(entry) instanceof Message inner ->
                            nested.addAll(message(field.getName() + "[" + mapKey(entry) + "]", inner));
                    case Message inner -> nested.addAll(message(field.getName(), inner));
                    case String text when text.contains("\n") ->
                            text.lines().filter(masked.negate()).forEach(line -> nested.add("| " + line));
                    default -> append(lines, field.getName() + "=" + abbreviated(scalar(field, value)));
                }
            }
        }
        nested.forEach(line -> lines.add(INDENT + line));
        return lines;
    }

    private List<?> values(Message message, FieldDescriptor field) {
        if (!field.isRepeated()) {
            return message.hasField(field) ? List.of(message.getField(field)) : List.of();
        }
        List<?> values = (List<?>) message.getField(field);
        if (masked.test("order:" + field.getName())) {
            return values.stream().map(Message.class::cast)
                    .sorted(Comparator.comparing(element -> lines(element).toString())).toList();
        }
        return !field.isMapField() ? values
                : values.stream().map(Message.class::cast).sorted(Comparator.comparing(AnswerText::mapKey)).toList();
    }

    private static String mapKey(Message entry) {
        return entry.getField(entry.getDescriptorForType().findFieldByName("key")).toString();
    }

    private static Object mapValue(Message entry) {
        return entry.getField(entry.getDescriptorForType().findFieldByName("value"));
    }

    private static String scalar(FieldDescriptor field, Object value) {
        return switch (value) {
            case ByteString bytes -> "0x" + HexFormat.of().formatHex(bytes.toByteArray());
            case String text -> text.contains(" ") ? '"' + text + '"' : text;
            case Long number when field.getType() == FieldDescriptor.Type.UINT64 -> Long.toUnsignedString(number);
            default -> value.toString();
        };
    }

    private static String abbreviated(String value) {
        return value.length() <= MAX_VALUE_LENGTH ? value : "%s...(%d characters, SHA-256 %s)".formatted(
                value.substring(0, 16), value.length(), hash(value));
    }

    private static String hash(String text) {
        return Hashes.sha256(text.getBytes(StandardCharsets.UTF_8)).toHex().substring(0, 16);
    }

    private static void append(List<String> lines, String field) {
        boolean fits = lines.getLast().length() + field.length() < WIDTH;
        lines.add(fits ? lines.removeLast() + " " + field : INDENT + INDENT + field);
    }
}
