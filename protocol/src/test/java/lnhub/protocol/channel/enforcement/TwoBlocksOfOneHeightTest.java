package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/**
 * Alice has seen an HTLC taken back in a block that her next host never has. While it looks her outputs up, another
 * block of that height takes another HTLC. Then the look-up fails: her next question must still give the orphan away.
 */
class TwoBlocksOfOneHeightTest {
    private static final int HEIGHT = 1_000;
    private static final Bytes32 ORPHAN = Hashes.sha256(new byte[] {1});
    private static final Bytes32 WINNER = Hashes.sha256(new byte[] {2});

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT));
    private final End alice = chained.pair.alice;

    @Test
    void theLaterOneDoesNotVouchForWhatTheOrphanHad() {
        List<OutPoint> htlcs = twoExpiredHtlcs();
        Bytes first = chained.rival(chained.alice, List.of(htlcs.getFirst()), 100_000, 2_000);
        Bytes second = chained.rival(chained.alice, List.of(htlcs.getLast()), 100_000, 2_000);
        int height = ++alice.node.height;
        alice.tell(new Command.OutputSpent(htlcs.getFirst(), first, height, ORPHAN));
        alice.crash();
        assertThat(question().seen()).containsEntry(height, ORPHAN);

        alice.tell(new Command.OutputSpent(htlcs.getLast(), second, height, WINNER));

        Effect.WatchOutputs again = question();
        assertThat(again.taken().contains(htlcs.getFirst()) && WINNER.equals(again.seen().get(height)))
                .as("it counts as taken, and all blocks that she names are in the chain").isFalse();
    }

    private List<OutPoint> twoExpiredHtlcs() {
        chained.payAndPart(2, 100_000_000, HEIGHT + 30);
        chained.alice.tell(new Command.ForceClose("test"));
        chained.mine(1);
        chained.alice.mute = true;
        chained.mine(30);
        return List.copyOf(ChainClaims.of((OnChain) alice.state(), alice.node.signer(alice.ref)).orElseThrow()
                .htlcs().keySet());
    }

    private Effect.WatchOutputs question() {
        alice.tell(new Command.PayDebts());
        return alice.last(Effect.WatchOutputs.class).orElseThrow();
    }
}
