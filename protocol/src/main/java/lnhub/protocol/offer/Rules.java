package lnhub.protocol.offer;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.LongPredicate;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvBuilder;
import lnhub.protocol.wire.TlvFields;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.WireReader;
import lnhub.protocol.wire.WireWriter;

/** What the readers of offers, requests and invoices share. */
final class Rules {
    static final long SIGNATURE = 240;
    private static final long LAST_SIGNATURE = 1_000;
    private static final long EXPERIMENTAL = 1_000_000_000;
    /** What is meant where no chain is named. */
    static final Bytes32 BITCOIN = Bytes32.fromHex("6fe28c0ab6f1b372c1a6a246ae63f74f931e8365e15a089c68d6190000000000");

    private Rules() {
    }

    static MalformedMessage broken(String cause) {
        return new MalformedMessage(MalformedMessage.NO_TYPE, cause);
    }

    static void require(boolean holds, String otherwise) throws MalformedMessage {
        if (!holds) {
            throw broken(otherwise);
        }
    }

    static boolean isOfOffer(long type) {
        return type >= 1 && type < 80 || type >= EXPERIMENTAL && type < 2 * EXPERIMENTAL;
    }

    static boolean isOfRequest(long type) {
        return type >= 0 && type < 160 || type >= EXPERIMENTAL && type < 3 * EXPERIMENTAL;
    }

    static boolean isSignature(long type) {
        return type >= SIGNATURE && type <= LAST_SIGNATURE;
    }

    static TlvStream only(TlvStream stream, LongPredicate types) {
        return new TlvStream(stream.records().stream().filter(record -> types.test(record.type())).toList());
    }

    static TlvBuilder copy(TlvStream stream) {
        TlvBuilder copy = new TlvBuilder();
        stream.records().forEach(record -> copy.put(record.type(), record.value()));
        return copy;
    }

    static String text(WireReader value, String field) throws MalformedMessage {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(value.rest().unsafeArray())).toString();
        } catch (CharacterCodingException notUtf8) {
            throw broken(field + " is not UTF-8");
        }
    }

    static void text(WireWriter out, String text) {
        out.bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /** A tu64 that fits a long. */
    static long number(WireReader value, String field) throws MalformedMessage {
        long number = value.tu64(field);
        require(number >= 0, field + " is too large");
        return number;
    }

    static Features features(TlvFields fields, long type, Set<Integer> known) throws MalformedMessage {
        Features features = fields.take(type, value -> new Features(value.rest())).orElse(Features.EMPTY);
        OptionalInt unknown = features.unknownCompulsory(known);
        require(unknown.isEmpty(), "it requires the unknown feature bit " + unknown.orElse(0));
        return features;
    }
}
