package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.CoinSpend;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.SignerMode;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.ValidatingSigner;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/** Closes of a node with a validating signer, which fails the test if it refuses. Bob is that node. */
class ValidatedCloseTest {

    @Test
    void anApprovedCloseToAStrangerIsSignedThoughAnHtlcHasRaisedItsAmount() {
        Pair pair = new Pair();
        pair.features = pair.features.withoutUpfrontShutdown();
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 100_000_000);
        ValidatingSigner signer = new ValidatingSigner(pair.bob.node, SignerMode.VALIDATING, List.of(pair.bob.state()));
        pair.hold = true;
        pair.pay(pair.alice, 1, 20_000_000);
        pair.exchange();
        pair.bob.tell(new Command.Close(OptionalInt.empty(), OptionalInt.empty(),
                Optional.of(CoinSpend.toStranger(0).scriptPubkey())));
        signer.stop();
        pair.hold = false;
        pair.exchange();

        Expect.closed(pair);
        signer.checkAccounts(120_000_000, 120_000_000, 0);
    }

    @Test
    void aCommitmentWithDustIsKnownAgainAfterADeepReorganisation() {
        SimLedger ledger = new SimLedger(TestNode.HEIGHT);
        ChainedPair chain = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);
        chain.payAndPart(1, 100_000, TestNode.HEIGHT + 100);
        ValidatingSigner signer = new ValidatingSigner(chain.pair.bob.node, SignerMode.VALIDATING,
                List.of(chain.pair.bob.state())).follow(ledger, 0);
        chain.alice.tell(new Command.ForceClose("why"));
        chain.mine(3);
        chain.undo(3);
        chain.mine(4);

        assertThat(chain.spender()).isPresent();
        signer.checkAccounts(0, 0, 0);
    }
}
