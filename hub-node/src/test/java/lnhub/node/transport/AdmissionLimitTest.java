package lnhub.node.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdmissionLimitTest {
    /** Whoever had to give way. */
    private final List<String> ended = new ArrayList<>();

    private AdmissionLimit.Admission admit(AdmissionLimit limit, String name, String address)
            throws UnknownHostException {
        return limit.admit(InetAddress.getByName(address), () -> ended.add(name));
    }

    @Test
    void theOldestOfAnAddressGivesWay() throws Exception {
        AdmissionLimit limit = new AdmissionLimit(10, 2);
        AdmissionLimit.Admission first = admit(limit, "first", "192.0.2.1");
        admit(limit, "second", "192.0.2.1");
        admit(limit, "another", "192.0.2.2");
        assertThat(ended).isEmpty();
        admit(limit, "third", "192.0.2.1");
        assertThat(ended).containsExactly("first");
        first.release();
        admit(limit, "fourth", "192.0.2.1");
        assertThat(ended).as("a place is given back once").containsExactly("first", "second");
    }

    @Test
    void whoeverHasFinishedNeedsNoPlace() throws Exception {
        AdmissionLimit limit = new AdmissionLimit(10, 1);
        for (int i = 0; i < 5; i++) {
            admit(limit, "peer", "192.0.2.1").release();
        }
        assertThat(ended).isEmpty();
    }

    @Test
    void whenAllPlacesAreTakenTheAddressWithMostOfThemGivesWay() throws Exception {
        AdmissionLimit limit = new AdmissionLimit(4, 3);
        admit(limit, "other", "192.0.2.9");
        for (int i = 1; i <= 3; i++) {
            admit(limit, "flood " + i, "192.0.2.1");
        }
        admit(limit, "honest", "192.0.2.2");
        assertThat(ended).containsExactly("flood 1");
    }

    /** As after a restart, when many come at once, each from elsewhere: nobody must always be the one. */
    @Test
    void amongAddressesWithEquallyManyTheOldestGivesWay() throws Exception {
        AdmissionLimit limit = new AdmissionLimit(3, 3);
        List<String> came = new ArrayList<>();
        for (int i = 9; i > 0; i--) {
            admit(limit, "peer " + i, "192.0.2." + i);
            came.add("peer " + i);
        }
        assertThat(ended).isEqualTo(came.subList(0, 6));
    }

    @Test
    void anIpv6SubscriberIsOneAddress() throws Exception {
        AdmissionLimit limit = new AdmissionLimit(10, 1);
        admit(limit, "first", "2001:db8:0:1::1");
        admit(limit, "second", "2001:db8:0:2::1");
        assertThat(ended).isEmpty();
        admit(limit, "third", "2001:db8:0:1:ffff::2");
        assertThat(ended).containsExactly("first");
    }

    /** All peers of a hidden service come from here, and after a restart all at once. */
    @Test
    void whoeverSpeaksForManyPeersMayHaveHalfOfThePlaces() throws Exception {
        for (String proxy : new String[] {"127.0.0.1", "::1", "10.0.0.1", "fd00:10::1", "100.64.0.1"}) {
            AdmissionLimit limit = new AdmissionLimit(100, 1);
            for (int i = 0; i < 50; i++) {
                admit(limit, "peer", proxy);
            }
            assertThat(ended).as(proxy).isEmpty();
        }
    }

    /** A /48 is had for nothing, and is 65,536 addresses with one handshake each. */
    @ParameterizedTest
    @ValueSource(strings = {"2001:db8:0:0::%x", "2001:db8:0:%x::1"})
    void aStrangerDoesNotTakeThePlacesOfThoseWhoComeThroughAProxy(String addresses) throws Exception {
        TransportSettings settings = TransportSettings.DEFAULT;
        AdmissionLimit limit = new AdmissionLimit(settings.maxUnauthenticated(),
                settings.maxUnauthenticatedPerAddress());
        for (int i = 0; i < settings.maxUnauthenticated(); i++) {
            admit(limit, "stranger", addresses.formatted(i));
        }
        for (int i = 0; i < 200; i++) {
            admit(limit, "peer", "127.0.0.1");
        }
        assertThat(ended.stream().filter("peer"::equals).count()).as("peers that gave way").isZero();
    }

    @Test
    void proxiesThatHaveMostOfThePlacesGiveWay() throws Exception {
        AdmissionLimit limit = new AdmissionLimit(4, 1);
        admit(limit, "far", "192.0.2.1");
        admit(limit, "first", "10.0.0.1");
        admit(limit, "second", "10.0.0.2");
        admit(limit, "third", "10.0.0.3");
        admit(limit, "another", "192.0.2.2");
        assertThat(ended).containsExactly("first");
    }
}
