package lnhub.ops.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.UnknownFieldSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import lnhub.actors.services.Refusals;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.PastedText;

/** Reads the fields of requests; whatever does not fit is refused with the field's name and what is allowed. */
public final class Requests {
    /** One bitcoin is 10^8 satoshi, and there are never more than 21 million. */
    public static final long MAX_SAT = 21_000_000L * 100_000_000L;
    private static final int WEIGHT_PER_VBYTE = 4;
    /** One satoshi per virtual byte, rounded up as bitcoind rounds the size: 250 would not be relayed. */
    private static final int LEAST_PER_KW = 253;

    private Requests() {
    }

    /**
     * Refuses what is asked for beyond our means: the named fields, and any that our version of the API lacks.
     * Ignoring a field silently would mean doing something else than what was asked. One that holds its zero asks for
     * nothing: many clients send all fields that they know.
     */
    public static void refuse(MessageOrBuilder request, String... unsupported) {
        Set<String> names = Set.of(unsupported);
        for (Map.Entry<FieldDescriptor, Object> field : request.getAllFields().entrySet()) {
            if (names.contains(field.getKey().getName()) && !isZero(field.getKey(), field.getValue())) {
                throw Refusals.invalid(field.getKey().getName() + " is not supported by this node: leave it out");
            }
        }
        request.getUnknownFields().asMap().forEach((number, field) -> {
            if (!isZero(field)) {
                throw Refusals.invalid("field number " + number + " of " + request.getDescriptorForType().getName()
                        + " is not supported by this node: leave it out");
            }
        });
    }

    private static boolean isZero(FieldDescriptor field, Object value) {
        return switch (value) {
            case Message message -> message.getUnknownFields().asMap().values().stream().allMatch(Requests::isZero)
                    && message.getAllFields().entrySet().stream()
                            .allMatch(each -> isZero(each.getKey(), each.getValue()));
            case List<?> several -> several.isEmpty();
            default -> value.equals(field.getDefaultValue());
        };
    }

    private static boolean isZero(UnknownFieldSet.Field field) {
        return field.getVarintList().stream().allMatch(value -> value == 0)
                && field.getFixed32List().stream().allMatch(value -> value == 0)
                && field.getFixed64List().stream().allMatch(value -> value == 0)
                && field.getLengthDelimitedList().stream().allMatch(ByteString::isEmpty)
                && field.getGroupList().isEmpty();
    }

    public static PublicKey publicKey(String name, ByteString value) {
        return publicKey(name, value.toByteArray());
    }

    public static PublicKey publicKey(String name, String hex) {
        return publicKey(name, bytes(name, hex));
    }

    private static PublicKey publicKey(String name, byte[] value) {
        try {
            return PublicKey.wrap(value);
        } catch (IllegalArgumentException e) {
            throw Refusals.invalid(
                    name + " must be a compressed public key of 33 bytes, got " + value.length + " bytes");
        }
    }

    public static Bytes32 bytes32(String name, ByteString value) {
        return bytes32(name, value.toByteArray());
    }

    public static Bytes32 bytes32(String name, String hex) {
        return bytes32(name, bytes(name, hex));
    }

    private static Bytes32 bytes32(String name, byte[] value) {
        if (value.length != Bytes32.SIZE) {
            throw Refusals.invalid(name + " must be 32 bytes, got " + value.length);
        }
        return Bytes32.wrap(value);
    }

    private static byte[] bytes(String name, String hex) {
        try {
            return HexFormat.of().parseHex(PastedText.strip(hex));
        } catch (IllegalArgumentException e) {
            throw Refusals.invalid(name + " must be hexadecimal");
        }
    }

    public static Optional<Bytes32> optional32(String name, ByteString value) {
        return value.isEmpty() ? Optional.empty() : Optional.of(bytes32(name, value));
    }

    public static OutPoint outPoint(ChannelPoint point) {
        Bytes32 txid = switch (point.getFundingTxidCase()) {
            case FUNDING_TXID_BYTES -> bytes32("funding_txid_bytes", point.getFundingTxidBytes());
            case FUNDING_TXID_STR -> bytes32("funding_txid_str", point.getFundingTxidStr()).reversed();
            case FUNDINGTXID_NOT_SET -> throw Refusals.invalid("channel_point must name a funding transaction");
        };
        return new OutPoint(txid, point.getOutputIndex());
    }

    /** Of two fields for one amount, satoshi and millisatoshi, at most one may be set, as lnd has it. */
    public static long amountMsat(String name, long sat, long msat) {
        if (sat != 0 && msat != 0) {
            throw Refusals.invalid(name + ": sat and msat arguments are mutually exclusive");
        }
        checkSat(name, sat);
        if (msat < 0 || msat > MAX_SAT * 1000) {
            throw Refusals.invalid(name + " must be 0 to " + MAX_SAT * 1000 + " msat, got " + msat);
        }
        return msat != 0 ? msat : sat * 1000;
    }

    /** Some clients send the largest number that they know when they mean no limit: no fee is above all coins. */
    public static long feeLimitMsat(long sat, long msat) {
        return amountMsat("fee_limit", Math.min(sat, MAX_SAT), Math.min(msat, MAX_SAT * 1000));
    }

    public static long checkSat(String name, long sat) {
        if (sat < 0 || sat > MAX_SAT) {
            throw Refusals.invalid(name + " must be 0 to " + MAX_SAT + " sat, got " + sat);
        }
        return sat;
    }

    /** @return satoshi per 1,000 weight units; empty: the node chooses */
    public static OptionalInt feeratePerKw(long satPerVbyte, long satPerByte) {
        if (satPerVbyte != 0 && satPerByte != 0) {
            throw Refusals.invalid("sat_per_vbyte and sat_per_byte are mutually exclusive");
        }
        long rate = satPerVbyte != 0 ? satPerVbyte : satPerByte;
        if (rate < 0 || rate > 100_000) {
            throw Refusals.invalid("sat_per_vbyte must be 1 to 100000, or 0 for the node to choose, got " + rate);
        }
        return rate == 0 ? OptionalInt.empty() : OptionalInt.of(
                Math.max((int) rate * 1000 / WEIGHT_PER_VBYTE, LEAST_PER_KW));
    }

    /**
     * The same, or what confirms within so many blocks.
     *
     * @param within the chain's estimate for a number of blocks
     */
    public static OptionalInt feeratePerKw(long satPerVbyte, long satPerByte, int targetConf, IntUnaryOperator within) {
        OptionalInt chosen = feeratePerKw(satPerVbyte, satPerByte);
        if (targetConf == 0) {
            return chosen;
        }
        if (chosen.isPresent()) {
            throw Refusals.invalid("target_conf and sat_per_vbyte are mutually exclusive");
        }
        int estimate = within.applyAsInt(targetConf);
        return estimate == 0 ? OptionalInt.empty() : OptionalInt.of(estimate);
    }

    /** @return empty for 0, which asks for the default */
    public static OptionalInt optionalInt(String name, long value, int max) {
        return value == 0 ? OptionalInt.empty() : OptionalInt.of(within(name, value, 0, max));
    }

    public static int within(String name, long value, int min, int max) {
        if (value < min || value > max) {
            throw Refusals.invalid(name + " must be " + min + " to " + max + ", got " + Long.toUnsignedString(value));
        }
        return (int) value;
    }

    public static Optional<String> optional(String value) {
        return value.isEmpty() ? Optional.empty() : Optional.of(value);
    }

    /** Splits "host:port" or "[IPv6]:port"; without a port it is the Lightning Network's own, 9735. */
    public static String[] hostAndPort(String pasted) {
        return hostAndPort(pasted, 9735);
    }

    public static String[] hostAndPort(String pasted, int usualPort) {
        String address = PastedText.strip(pasted);
        int colon = address.lastIndexOf(':');
        boolean bareIpv6 = address.indexOf(':') != colon && !address.startsWith("[");
        if (colon < 0 || bareIpv6 || address.endsWith("]")) {
            return new String[] {unbracketed(address), Integer.toString(usualPort)};
        }
        return new String[] {unbracketed(address.substring(0, colon)), address.substring(colon + 1)};
    }

    public static int port(String text) {
        if (!text.matches("[0-9]{1,5}")) {
            throw Refusals.invalid("port must be 1 to 65535, got \"" + text + "\"");
        }
        return within("port", Integer.parseInt(text), 1, 65_535);
    }

    private static String unbracketed(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }
}
