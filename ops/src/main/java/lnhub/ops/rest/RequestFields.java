package lnhub.ops.rest;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lnhub.protocol.units.ShortChannelId;

/** Fields of a request that stand in the path or the query of an HTTP request. */
final class RequestFields {
    /** An entry of a map; without a key it is how PHP and jQuery write a list. */
    private static final Pattern KEYED = Pattern.compile("([^\\[]+)\\[(.*)]");
    private static final Pattern CHANNEL_ID = Pattern.compile(".*chan(nel)?_ids?");

    private RequestFields() {
    }

    /**
     * Sets one; lnd ignores a name that the message does not have, and so do we.
     *
     * @param name  as in the .proto or in camel case; of a field within another one with dots; of an entry of a
     *              map as name[key]
     * @param texts several for a repeated field, else the last one counts
     * @throws IllegalArgumentException when a text is not what the field holds
     */
    static void set(Message.Builder message, String name, List<String> texts) {
        Matcher keyed = KEYED.matcher(name);
        set(message, keyed.matches() ? keyed.group(1) : name, keyed.matches() ? keyed.group(2) : "", texts);
    }

    private static void set(Message.Builder message, String name, String key, List<String> texts) {
        int dot = name.indexOf('.');
        FieldDescriptor field = find(message.getDescriptorForType(), dot < 0 ? name : name.substring(0, dot));
        if (field == null) {
            return;
        }
        boolean nested = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
        if (dot >= 0 && nested && !field.isRepeated()) {
            set(message.getFieldBuilder(field), name.substring(dot + 1), key, texts);
        } else if (dot < 0 && field.isMapField() != !key.isEmpty()) {
            throw new IllegalArgumentException(name + (field.isMapField() ? " is a map: write " + name + "[KEY]=VALUE"
                    : " is no map: write " + name + "=VALUE"));
        } else if (dot < 0 && field.isMapField()) {
            Message.Builder entry = message.newBuilderForField(field);
            set(entry, "key", "", List.of(key));
            set(entry, "value", "", texts);
            message.addRepeatedField(field, entry.build());
        } else if (nested || dot >= 0) {
            throw new IllegalArgumentException(name + " cannot be given in the address: send it in the body");
        } else if (field.isRepeated()) {
            texts.forEach(text -> message.addRepeatedField(field, value(field, text)));
        } else {
            message.setField(field, value(field, texts.getLast()));
        }
    }

    /** @return null when there is none of that name */
    static FieldDescriptor find(Descriptor message, String name) {
        FieldDescriptor field = message.findFieldByName(name);
        return field != null ? field : message.getFields().stream()
                .filter(each -> each.getJsonName().equals(name)).findFirst().orElse(null);
    }

    private static Object value(FieldDescriptor field, String text) {
        try {
            return switch (field.getType()) {
                case STRING -> text;
                case BYTES -> ByteString.copyFrom(base64(text));
                case BOOL -> flag(text);
                case ENUM -> constant(field, text);
                case DOUBLE -> Double.valueOf(text);
                case FLOAT -> Float.valueOf(text);
                case UINT32, FIXED32 -> Integer.parseUnsignedInt(text);
                case INT32, SINT32, SFIXED32 -> Integer.valueOf(text);
                case UINT64, FIXED64 -> CHANNEL_ID.matcher(field.getName()).matches()
                        ? ShortChannelId.parse(text).value() : Long.parseUnsignedLong(text);
                default -> Long.valueOf(text);
            };
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException((field.getContainingType().getOptions().getMapEntry()
                    ? "a map's " : "") + field.getName() + " cannot be \"" + text + "\"", e);
        }
    }

    /** Both alphabets are in use, the one of addresses too. */
    private static byte[] base64(String text) {
        return Base64.getDecoder().decode(text.replace('-', '+').replace('_', '/').replace(' ', '+'));
    }

    private static boolean flag(String text) {
        return switch (text) {
            case "true", "True", "TRUE", "t", "T", "1" -> true;
            case "false", "False", "FALSE", "f", "F", "0" -> false;
            default -> throw new IllegalArgumentException("neither true nor false");
        };
    }

    private static EnumValueDescriptor constant(FieldDescriptor field, String text) {
        EnumValueDescriptor constant = text.matches("[0-9]{1,9}")
                ? field.getEnumType().findValueByNumber(Integer.parseInt(text))
                : field.getEnumType().findValueByName(text);
        if (constant == null) {
            throw new IllegalArgumentException("no such name");
        }
        return constant;
    }
}
