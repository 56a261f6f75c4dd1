package lnhub.ops.json;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.units.VisibleText;

/**
 * Messages as lnd writes them: the proto's own field names, empty fields included, 64-bit integers as strings. lncli
 * has four spaces per level and bytes in hexadecimal; the gateway has no spaces, and bytes in base 64.
 */
public final class MessageJson {
    private static final int INDENT = 4;
    private static final int PIECE = 1 << 16;
    /** To these lncli adds the short channel id in both of its forms. */
    private static final Set<String> WITH_SCID = Set.of("lnrpc.Channel", "lnrpc.ChannelCloseSummary");

    private final StringBuilder out = new StringBuilder();
    private final boolean forPeople;
    private final Consumer<String> pieces;

    private MessageJson(boolean forPeople, Consumer<String> pieces) {
        this.forPeople = forPeople;
        this.pieces = pieces;
    }

    private MessageJson(boolean forPeople) {
        this(forPeople, piece -> {
            throw new IllegalStateException("nobody takes pieces");
        });
    }

    /** For programs, in one line. @param pieces in order: the whole network at once would take much memory */
    public static void gateway(Message message, Consumer<String> pieces) {
        var json = new MessageJson(false, pieces);
        json.message(message, 0);
        json.pass();
    }

    private void pass() {
        pieces.accept(out.toString());
        out.setLength(0);
    }

    /** Several are printed as one that has the fields of all. */
    public static String lncli(Message... messages) {
        var json = new MessageJson(true);
        Map<String, Field> fields = new LinkedHashMap<>();
        for (Message message : messages) {
            fields.putAll(fields(message));
        }
        json.object(fields, 0, json::field);
        return json.out.toString();
    }

    /** An object of texts, numbers and lists of texts, in the order of {@code fields}. */
    public static String lncli(Map<String, ?> fields) {
        return object(fields, true);
    }

    /** The same in one line. */
    public static String line(Map<String, ?> fields) {
        return object(fields, false);
    }

    private static String object(Map<String, ?> fields, boolean forPeople) {
        var json = new MessageJson(forPeople);
        json.object(fields, 0, json::plain);
        return json.out.toString();
    }

    private void plain(Object value, int depth) {
        switch (value) {
            case List<?> several -> array(several, depth, this::plain);
            case Number number -> out.append(number);
            case Field field -> field(field, depth);
            default -> string(value.toString());
        }
    }

    private interface Writer<T> {
        void write(T value, int depth);
    }

    private record Field(Message of, FieldDescriptor descriptor) {
    }

    private static Map<String, Field> fields(Message message) {
        Map<String, Field> fields = new LinkedHashMap<>();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            boolean absent = field.getContainingOneof() != null && !message.hasField(field);
            if (!absent) {
                fields.put(field.getName(), new Field(message, field));
            }
        }
        return fields;
    }

    private void message(Message message, int depth) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields(message).forEach((name, field) -> {
            fields.put(name, field);
            if (forPeople && name.equals("chan_id")
                    && WITH_SCID.contains(message.getDescriptorForType().getFullName())) {
                long id = (Long) message.getField(field.descriptor);
                fields.put("scid", Long.toUnsignedString(id));
                fields.put("scid_str", new ShortChannelId(id).toString());
            }
        });
        object(fields, depth, this::plain);
    }

    private void field(Field field, int depth) {
        field(field.of, field.descriptor, depth);
    }

    private void field(Message message, FieldDescriptor field, int depth) {
        Object value = message.getField(field);
        if (field.isMapField()) {
            object(entries((List<?>) value), depth, (entry, inner) -> field(entry, valueField(entry), inner));
        } else if (field.isRepeated()) {
            array((List<?>) value, depth, (element, inner) -> single(field, element, inner));
        } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && !message.hasField(field)) {
            out.append("null");
        } else {
            single(field, value, depth);
        }
    }

    /** Sorted by key, so that the same answer is always printed the same. */
    private static Map<String, Message> entries(List<?> map) {
        Map<String, Message> entries = new TreeMap<>(MessageJson::byLengthThenText);
        for (Object element : map) {
            Message entry = (Message) element;
            entries.put(String.valueOf(entry.getField(entry.getDescriptorForType().findFieldByNumber(1))), entry);
        }
        return entries;
    }

    private static int byLengthThenText(String a, String b) {
        return a.length() != b.length() ? Integer.compare(a.length(), b.length()) : a.compareTo(b);
    }

    private static FieldDescriptor valueField(Message entry) {
        return entry.getDescriptorForType().findFieldByNumber(2);
    }

    private void single(FieldDescriptor field, Object value, int depth) {
        switch (value) {
            case Message message -> message(message, depth);
            case EnumValueDescriptor constant -> string(constant.getName());
            case ByteString bytes -> string(forPeople ? HexFormat.of().formatHex(bytes.toByteArray())
                    : Base64.getEncoder().encodeToString(bytes.toByteArray()));
            case String text -> string(text);
            case Long number -> string(unsigned(field) ? Long.toUnsignedString(number) : Long.toString(number));
            case Integer number -> out.append(unsigned(field) ? Integer.toUnsignedString(number) : number);
            default -> out.append(value);
        }
    }

    private static boolean unsigned(FieldDescriptor field) {
        return field.getType() == FieldDescriptor.Type.UINT64 || field.getType() == FieldDescriptor.Type.UINT32;
    }

    private <T> void object(Map<String, T> fields, int depth, Writer<T> writer) {
        if (fields.isEmpty()) {
            out.append("{}");
            return;
        }
        String separator = "{";
        for (Map.Entry<String, T> field : fields.entrySet()) {
            out.append(separator);
            newLine(depth + 1);
            string(field.getKey());
            out.append(forPeople ? ": " : ":");
            writer.write(field.getValue(), depth + 1);
            separator = ",";
        }
        newLine(depth);
        out.append('}');
    }

    private <T> void array(List<T> elements, int depth, Writer<T> writer) {
        if (elements.isEmpty()) {
            out.append("[]");
            return;
        }
        String separator = "[";
        for (T element : elements) {
            out.append(separator);
            newLine(depth + 1);
            writer.write(element, depth + 1);
            separator = ",";
            if (!forPeople && out.length() >= PIECE) {
                pass();
            }
        }
        newLine(depth);
        out.append(']');
    }

    private void newLine(int depth) {
        if (forPeople) {
            out.append('\n').repeat(' ', depth * INDENT);
        }
    }

    private void string(String text) {
        String quoted = text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\t", "\\t")
                .replace("\r", "\\r");
        // A peer's alias or a payee's description must not steer the terminal.
        out.append('"').append(VisibleText.escape(quoted)).append('"');
    }
}
