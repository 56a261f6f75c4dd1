package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/** What an operator is told of a channel on chain. The hub is Alice, and Bob has closed with an HTLC of hers. */
class OnChainBalancesTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 40;
    private static final long HTLC_SAT = 200_000;

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT));

    /** A miner may take one that she had replaced, and has no record of any more. */
    @Test
    void whatAForgottenClaimHasTakenIsRecovered() {
        close();
        chained.bob.mute = true;
        chained.mine(EXPIRY + 1 - chained.ledger.height());

        assertThat(withoutClaims().recoveredSat()).isEqualTo(aliceHadSat());
    }

    @Test
    void whatThePeerHasTakenIsNot() {
        close();
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(
                Onions.preimage(1)), Optional.empty()));
        chained.mine(2);

        assertThat(withoutClaims().recoveredSat()).isEqualTo(aliceHadSat() - HTLC_SAT);
    }

    private void close() {
        chained.payAndPart(1, HTLC_SAT * 1000, EXPIRY);
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(2);
    }

    private long aliceHadSat() {
        return ChainedPair.CAPACITY_SAT / 2 - chained.commitmentFeeSat();
    }

    private OnChainBalances withoutClaims() {
        OnChain state = Records.with((OnChain) chained.alice.end.state(), "claims", List.of());
        return OnChainBalances.of(state, chained.alice.end.node.signer(chained.alice.end.ref)).orElseThrow();
    }
}
