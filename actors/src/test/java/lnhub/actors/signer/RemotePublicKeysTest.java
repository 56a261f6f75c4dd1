package lnhub.actors.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import lnhub.actors.api.Refused;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Test;

class RemotePublicKeysTest {
    private static final ChannelRef ONE = TestStates.ref(1);
    private static final ChannelRef OTHER = TestStates.ref(2);

    private final FakeRemoteSigner signer = new FakeRemoteSigner();
    private final RemotePublicKeys keys = new RemotePublicKeys(signer);

    @Test
    void aKeyIsAskedForWhenItIsUsedAndThenKnownWithoutTheSigner() {
        keys.of(ONE);
        assertThat(signer.asked).isEmpty();

        for (boolean away : List.of(false, true)) {
            signer.away = away;
            for (ChannelRef channel : List.of(ONE, OTHER)) {
                ChannelPublicKeys expected = TestStates.SIGNERS.channel(channel);
                assertThat(keys.of(channel).commitmentPoint(7)).isEqualTo(expected.commitmentPoint(7));
                assertThat(keys.of(channel).commitmentPoint(8)).isEqualTo(expected.commitmentPoint(8));
                assertThat(keys.of(channel).fundingKey()).isEqualTo(expected.fundingKey());
                assertThat(keys.of(channel).basepoints()).isEqualTo(expected.basepoints());
            }
        }
        assertThat(signer.asked).hasSize(6);
    }

    @Test
    void anAbsentSignerIsNotWaitedFor() {
        signer.away = true;

        assertUnavailable("the signer is away");
        assertThat(signer.asked).isEmpty();
    }

    @Test
    void aRefusalIsToldAndNotKept() {
        signer.refused.add(ONE);
        assertUnavailable(FakeRemoteSigner.REFUSAL.text());

        signer.refused.clear();
        assertThat(keys.of(ONE).commitmentPoint(0)).isEqualTo(TestStates.SIGNERS.channel(ONE).commitmentPoint(0));
    }

    private void assertUnavailable(String message) {
        assertThatExceptionOfType(Refused.class).isThrownBy(() -> keys.of(ONE).commitmentPoint(0))
                .withMessageStartingWith(message).extracting(Refused::code).isEqualTo(Refused.Code.UNAVAILABLE);
    }
}
