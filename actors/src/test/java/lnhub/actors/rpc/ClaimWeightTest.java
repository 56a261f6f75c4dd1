package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClaimWeightTest {
    /** Else 400 small HTLCs that nobody settles would keep large payments from all channels of the node. */
    @Test
    void whatIsNotWorthAClaimNeedsNoCoins() {
        assertThat(TestStates.withIncoming(TestStates.normal(1), 3_000_000).claimWeight()).isZero();
        assertThat(TestStates.withIncoming(TestStates.normal(1), 4_000_000).claimWeight()).isPositive();
    }
}
