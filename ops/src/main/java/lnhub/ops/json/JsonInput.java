package lnhub.ops.json;

import com.google.gson.stream.JsonReader;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.io.StringReader;

/** Reads JSON from a client or the command line. The libraries recurse without a limit, and quote it all in errors. */
public final class JsonInput {
    /** No message of the API comes near it. */
    private static final int MAX_DEPTH = 64;
    private static final int MAX_ERROR_LENGTH = 300;

    private JsonInput() {
    }

    public static void merge(String json, Message.Builder message) throws InvalidProtocolBufferException {
        merge(JsonFormat.parser(), json, message);
    }

    /** @throws InvalidProtocolBufferException with a short text */
    public static void merge(JsonFormat.Parser parser, String json, Message.Builder message)
            throws InvalidProtocolBufferException {
        check(json);
        try {
            parser.merge(json, message);
        } catch (InvalidProtocolBufferException wrong) {
            throw shortened(wrong);
        }
    }

    /** @throws InvalidProtocolBufferException when its first value is no JSON, or is nested too deeply */
    public static void check(String json) throws InvalidProtocolBufferException {
        try (JsonReader reader = new JsonReader(new StringReader(json))) {
            // As JsonFormat reads it.
            reader.setLenient(true);
            int depth = 0;
            do {
                depth += step(reader);
                if (depth > MAX_DEPTH) {
                    throw new IOException("the JSON is nested deeper than " + MAX_DEPTH + " levels");
                }
            } while (depth > 0);
        } catch (IOException | NumberFormatException wrong) {
            throw shortened(wrong);
        }
    }

    /** Reads one token. @return by how much it changes the depth */
    private static int step(JsonReader reader) throws IOException {
        switch (reader.peek()) {
            case BEGIN_ARRAY -> {
                reader.beginArray();
                return 1;
            }
            case BEGIN_OBJECT -> {
                reader.beginObject();
                return 1;
            }
            case END_ARRAY -> {
                reader.endArray();
                return -1;
            }
            case END_OBJECT -> {
                reader.endObject();
                return -1;
            }
            case NAME -> reader.nextName();
            case BOOLEAN -> reader.nextBoolean();
            case NULL -> reader.nextNull();
            default -> reader.nextString();
        }
        return 0;
    }

    private static InvalidProtocolBufferException shortened(Exception wrong) {
        String text = String.valueOf(wrong.getMessage());
        return new InvalidProtocolBufferException(
                text.length() <= MAX_ERROR_LENGTH ? text : text.substring(0, MAX_ERROR_LENGTH) + "...");
    }
}
