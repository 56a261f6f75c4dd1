package lnhub.actors.api;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.actors.messages.PeerCommand;
import lnhub.actors.peer.PeerAddress;
import lnhub.actors.rpc.TestStates;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerAddressTest {
    @ParameterizedTest
    @CsvSource({"LOCALHOST, localhost", "Abc.ONION, abc.onion", "2001:DB8::1, 2001:db8::1",
        "fe80::1%enP2s1, fe80::1%enP2s1"})
    void hostsIgnoreCase(String typed, String kept) {
        assertThat(new PeerAddress(TestStates.PEER, typed, 9735).host()).isEqualTo(kept);
        assertThat(new PeerCommand.Address(typed, 9735).host()).isEqualTo(kept);
    }
}
