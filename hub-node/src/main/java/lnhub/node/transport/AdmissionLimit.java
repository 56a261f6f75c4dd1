package lnhub.node.transport;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import lnhub.protocol.units.Bytes;

/**
 * How many strangers may be in the middle of a handshake: a handshake costs us curve operations and memory, and
 * anyone who reaches the port can start one. Whoever comes when all places are taken gets that of the one who has taken
 * longest: an honest peer is done in a moment, and lnd stays away for minutes when it was refused.
 */
final class AdmissionLimit {
    private final int total;
    private final int perAddress;
    /** The oldest first, and among addresses with equally many the one that has been here for longest. */
    private final Map<Bytes, SequencedSet<Admission>> byAddress = new LinkedHashMap<>();
    private int admitted;
    private int admittedNearby;

    AdmissionLimit(int total, int perAddress) {
        this.total = total;
        this.perAddress = perAddress;
    }

    /** One stranger's place, to be given back exactly when the handshake is over, however it ended. */
    final class Admission {
        private final Bytes address;
        private final boolean nearby;
        private final Runnable giveWay;

        private Admission(Bytes address, boolean nearby, Runnable giveWay) {
            this.address = address;
            this.nearby = nearby;
            this.giveWay = giveWay;
        }

        /** Any call after the first does nothing. */
        void release() {
            synchronized (AdmissionLimit.this) {
                SequencedSet<Admission> here = byAddress.get(address);
                if (here != null && here.remove(this)) {
                    admitted--;
                    admittedNearby -= nearby ? 1 : 0;
                    if (here.isEmpty()) {
                        byAddress.remove(address);
                    }
                }
            }
        }
    }

    /** @param giveWay ends the handshake, when another one needs its place */
    Admission admit(InetAddress remote, Runnable giveWay) {
        Admission admission = new Admission(network(remote), isNearby(remote), giveWay);
        Admission oldest = null;
        synchronized (this) {
            SequencedSet<Admission> here = byAddress.get(admission.address);
            if (here != null && here.size() >= limit(admission)) {
                oldest = here.getFirst();
            } else if (admitted >= total) {
                oldest = oldestOfTheGreediest();
            }
            if (oldest != null) {
                oldest.release();
            }
            admitted++;
            admittedNearby += admission.nearby ? 1 : 0;
            byAddress.computeIfAbsent(admission.address, _ -> new LinkedHashSet<>()).add(admission);
        }
        if (oldest != null) {
            oldest.giveWay.run();
        }
        return admission;
    }

    /** Those from nearby keep half of the places: beside a stranger's thousands of addresses theirs has always most. */
    private Admission oldestOfTheGreediest() {
        boolean nearby = admittedNearby > total / 2;
        return byAddress.values().stream().filter(here -> here.getFirst().nearby == nearby)
                .max(Comparator.comparingInt(SequencedSet::size)).orElseThrow().getFirst();
    }

    /**
     * From nearby come Tor and load balancers, which speak for many: after a restart all their peers are back at once.
     */
    private int limit(Admission admission) {
        return admission.nearby ? Math.max(perAddress, total / 2) : perAddress;
    }

    static boolean isNearby(InetAddress remote) {
        return remote.isLoopbackAddress() || remote.isSiteLocalAddress() || remote.isLinkLocalAddress()
                || isPrivate(remote.getAddress());
    }

    /** Those that Java does not take for local: fc00::/7 (RFC 4193) and 100.64.0.0/10 (RFC 6598). */
    private static boolean isPrivate(byte[] address) {
        return address.length == 16 ? (address[0] & 0xfe) == 0xfc : address[0] == 100 && (address[1] & 0xc0) == 64;
    }

    /** An IPv4 address, or the /64 that one IPv6 subscriber usually has for himself. */
    private static Bytes network(InetAddress remote) {
        byte[] address = remote.getAddress();
        return Bytes.wrap(address.length == 16 ? Arrays.copyOf(address, 8) : address);
    }
}
