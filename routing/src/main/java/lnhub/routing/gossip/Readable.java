package lnhub.routing.gossip;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.protocol.wire.TlvCodec;
import lnhub.protocol.wire.TlvStream;

/**
 * Whether everybody can decode a message. lnd and Eclair end the connection over which one comes that they cannot,
 * whoever has signed it, and again at the next: what a stranger has made so must not go on from here.
 */
final class Readable {
    /** "must_be_one": without it lnd takes htlc_maximum_msat for the beginning of the extension. */
    private static final int HAS_MAXIMUM = 1;
    /** lnd's fees for what comes in: two numbers of 4 bytes. */
    private static final long INBOUND_FEE = 55_555;
    private static final int INBOUND_FEE_BYTES = 8;
    /** With this feature lnd looks for a taproot output, and bans who has told it of a hundred others. */
    private static final int LNDS_TAPROOT = 180;
    /** Below this Eclair takes no even type that it does not know, and it knows none. */
    private static final long CUSTOM_TYPES = 65_536;
    /** Eclair's offer of liquidity: a count and so many rates, a length and so many bytes. */
    private static final long WILL_FUND = 1_339;
    private static final int RATE_BYTES = 20;

    private Readable() {
    }

    static boolean is(ChannelAnnouncement m) {
        return records(m.extra()).isPresent() && !m.features().supports(LNDS_TAPROOT);
    }

    static boolean is(ChannelUpdate m) {
        return (m.messageFlags() & HAS_MAXIMUM) != 0
                && isStream(m.extra(), INBOUND_FEE, fee -> fee.length() == INBOUND_FEE_BYTES);
    }

    /** BOLT 7 wants the alias in UTF-8 and a hostname in ASCII. */
    static boolean is(NodeAnnouncement m) {
        byte[] alias = m.alias().toArray();
        return Arrays.equals(alias, new String(alias, UTF_8).getBytes(UTF_8))
                && AddressDescriptors.areHostnamesAscii(m.addresses())
                && isStream(m.extra(), WILL_FUND, Readable::areRates);
    }

    private static boolean isStream(Bytes extension, long known, Predicate<Bytes> fits) {
        return records(extension).filter(all -> all.get(known).map(fits::test).orElse(true)).isPresent();
    }

    /** @param extension what follows the fields that are known */
    private static Optional<TlvStream> records(Bytes extension) {
        return TlvCodec.records(extension).filter(all -> all.records().stream()
                .noneMatch(one -> one.type() % 2 == 0 && Long.compareUnsigned(one.type(), CUSTOM_TYPES) < 0));
    }

    private static boolean areRates(Bytes value) {
        if (value.length() < Short.BYTES) {
            return false;
        }
        ByteBuffer bytes = ByteBuffer.wrap(value.unsafeArray());
        int behindRates = Short.BYTES + bytes.getChar(0) * RATE_BYTES;
        int rest = value.length() - behindRates - Short.BYTES;
        return rest >= 0 && bytes.getChar(behindRates) == rest;
    }
}
