package lnhub.ops.service.channels;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.ops.walletrpc.WitnessType;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.channel.enforcement.Resolution;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweepServiceTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            DELAYED,         COMMIT,        true,  COMMITMENT_TIME_LOCK
            DELAYED,         OUTGOING_HTLC, true,  HTLC_OFFERED_TIMEOUT_SECOND_LEVEL
            DELAYED,         INCOMING_HTLC, true,  HTLC_ACCEPTED_SUCCESS_SECOND_LEVEL
            TO_REMOTE,       COMMIT,        true,  COMMITMENT_TO_REMOTE_CONFIRMED
            TO_REMOTE,       COMMIT,        false, COMMITMENT_NO_DELAY_TWEAKLESS
            PENALTY_DELAYED, COMMIT,        true,  COMMITMENT_REVOKE
            PENALTY_DELAYED, INCOMING_HTLC, true,  HTLC_SECOND_LEVEL_REVOKE
            PENALTY_HTLC,    OUTGOING_HTLC, true,  HTLC_OFFERED_REVOKE
            PENALTY_HTLC,    INCOMING_HTLC, true,  HTLC_ACCEPTED_REVOKE
            """)
    void theWitnessTypeDependsOnWhatTheOutputStandsFor(Claim.Kind kind, Resolution.Type type, boolean anchors,
            WitnessType expected) {
        assertThat(SweepService.witnessType(new PendingClaim.Sweep(kind, type, 0),
                anchors ? CommitmentFormat.ANCHORS : CommitmentFormat.STATIC_REMOTE_KEY)).isEqualTo(expected);
    }
}
