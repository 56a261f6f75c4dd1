package lnhub.node.lnd.records;

import io.netty.util.NetUtil;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.NodeAddress;
import lnhub.protocol.wire.WireReader;

/** Node addresses as lnd stores them, and the order in which to try a peer's. All are host:port. */
final class LndAddresses {
    private static final int IPV4 = 0;
    private static final int IPV6 = 1;
    private static final int TOR_V2 = 2;
    private static final int TOR_V3 = 3;
    private static final int OPAQUE = 4;
    private static final int DNS = 5;
    /** Of a node_announcement's descriptor (BOLT 7). */
    private static final int DNS_DESCRIPTOR = 5;
    private static final Pattern USABLE = Pattern.compile("\\p{Graph}+:[1-9]\\d*");

    private LndAddresses() {
    }

    static List<String> decode(WireReader in, long count) throws MalformedMessage {
        List<String> addresses = new ArrayList<>();
        for (long left = count; left > 0; left--) {
            int type = in.u8("address type");
            switch (type) {
                case IPV4 -> addresses.add(ip(in, 4) + port(in));
                case IPV6 -> addresses.add("[" + ip(in, 16) + "]" + port(in));
                case TOR_V2 -> in.skip(12, "Tor v2 address");
                case TOR_V3 -> addresses.add(new NodeAddress.TorV3(in.bytes(35, "onion"), 0).host() + port(in));
                case DNS -> addresses.add(hostName(in));
                case OPAQUE -> opaque(in.bytesWithLength("opaque address")).ifPresent(addresses::add);
                default -> throw in.malformed("address type " + type + " is unknown");
            }
        }
        return usable(addresses);
    }

    /** A peer chooses its host name and port, and lnd stores them unchecked. */
    static List<String> usable(List<String> addresses) {
        return addresses.stream().filter(USABLE.asMatchPredicate()).toList();
    }

    /**
     * The address of a peer that connected to lnd has an ephemeral port, so one that is also announced comes first.
     *
     * @param connected where the peer was when a channel with it was opened
     */
    static List<String> bestFirst(List<String> connected, List<String> announced) {
        return Stream.of(connected.stream().filter(announced::contains),
                announced.stream().filter(address -> !address.contains(".onion:")), announced.stream(),
                connected.stream()).flatMap(group -> group).distinct().toList();
    }

    /** In the short form of RFC 5952, which lnd's SQL tables have too. */
    private static String ip(WireReader in, int size) throws MalformedMessage {
        return NetUtil.bytesToIpAddress(in.bytes(size, "IP address").unsafeArray());
    }

    private static String port(WireReader in) throws MalformedMessage {
        return ":" + in.u16("port");
    }

    private static String hostName(WireReader in) throws MalformedMessage {
        Bytes name = in.bytes(in.u8("host name"), "host name");
        return new String(name.unsafeArray(), StandardCharsets.ISO_8859_1) + port(in);
    }

    /** The announcement's descriptors from the first that lnd did not know: before 0.20, a host name. */
    private static Optional<String> opaque(Bytes descriptors) {
        WireReader in = WireReader.of(descriptors);
        try {
            return in.u8("type") == DNS_DESCRIPTOR ? Optional.of(hostName(in)) : Optional.empty();
        } catch (MalformedMessage incomplete) {
            return Optional.empty();
        }
    }
}
