package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/**
 * Bob answers the open_channel of the hub, Alice, with her own basepoints, and her channel_ready with her own point.
 * His commitment has the scripts of hers then, and only the amounts tell them apart: those she loses with her data.
 */
class MirroredKeysOfALostChannelTest {
    private static final long BOB_SAT = 1_000;

    private final SimLedger ledger = new SimLedger(1_000);
    private final ChainedPair chained = ChainedPair.open(ledger, TestWallet.AMPLE, TestNode.shortDelay(), pair -> {
        ChannelKeys own = pair.bob.node.keys(pair.bob.ref);
        ChannelKeys hers = pair.alice.node.keys(pair.alice.ref);
        pair.bob.node.otherKeys = Optional.of(new ChannelKeys(own.funding(), hers.revocationBase(), hers.paymentBase(),
                hers.delayedBase(), own.htlcBase(), hers.commitmentSeed()));
        pair.opened(CommitmentFormat.ANCHORS, ChainedPair.CAPACITY_SAT, BOB_SAT * 1000);
    });

    @Test
    void herBalanceIsTakenFromACommitmentOfHisThatLooksLikeHers() {
        End before = chained.alice.end;
        before.tell(new Command.ChangeFeerate(before.commitments().feeratePerKw() + 100));
        chained.pair.exchange();
        assertThat(before.commitments().remote().number()).isEqualTo(1);
        chained.pair.disconnect();
        End restored = new End(before.node, new Journal(before.ref, before.node), chained.pair.bob.node);
        chained.alice = new ChainEnd(restored, ledger, chained.book);
        chained.alice.tell(new Command.Restore(before.commitments().params(), before.commitments().funding().output(),
                Optional.empty(), 1));

        chained.bob.tell(new Command.ForceClose("the peer asks for it"));
        chained.bob.mute = true;
        chained.mineUntilClosed(chained.alice, 300);

        assertThat(chained.gainedSat(chained.alice)).as("what she has got when she forgets the channel")
                .isGreaterThan(ChainedPair.CAPACITY_SAT * 99 / 100);
    }
}
