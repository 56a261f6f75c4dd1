package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import lnhub.actors.api.Refused;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * As {@link SignatureThatIsCommittedLateTest}, before the channel is read again. The standby went away right after its
 * first record, so its row in the directory waits as the signature does.
 */
@Tag("ci")
class OpeningWithoutItsRowTest extends HubFixture {

    @Test
    void theListIsRefusedWhileOnlyTheJournalHasTheChannel() throws Exception {
        hub.journal(1, 1);
        hub.show(1, TestStates.awaitingSignature(1));
        hub.channels.left(TestStates.ref(1));
        hub.awake = false; // as Awakening says while one is missed

        assertThatThrownBy(() -> TestHub.get(hub.channelQueries.pending())).cause().isInstanceOfSatisfying(
                Refused.class,
                refused -> assertThat(refused.code()).isEqualTo(Refused.Code.UNAVAILABLE));
    }
}
