package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Test;

/**
 * A miner pays a block's reward into a channel with us. For 100 blocks nobody can spend that: no commitment can be
 * published, so no HTLC of the miner's can be enforced, and those that we carry on may expire sooner (86 blocks at
 * least: 6 of the next channel's, and our cltv_expiry_delta of 80). lnd and LDK wait until it is mature.
 */
class CoinbaseFundingTest {
    private static final ChannelRef REF = TestStates.ref(1);
    private static final int HEIGHT = 700;
    private static final int DEPTH = 3;
    private static final int MATURITY = 100;

    private final List<Command> told = new ArrayList<>();
    private final Fundings fundings = new Fundings((ref, command) -> told.add(command), _ -> { });

    /** @param spent by its only input */
    private void fundedBy(OutPoint spent) {
        ChainTransaction funding = new ChainTransaction(ScriptedChain.hash("funding"), 2,
                List.of(new ChainTransaction.Input(spent, 0, List.of())),
                List.of(new TransactionOutput(300_000_000, ScriptedChain.script("channel"))), 0,
                ScriptedChain.script("raw"));
        fundings.watch(REF, new Effect.WatchFunding(funding.outPoint(0), ScriptedChain.script("channel"),
                300_000_000, DEPTH, 0, Optional.empty(), false));
        fundings.mined(funding, new Block(HEIGHT, ScriptedChain.hash("block"), Bytes32.ZEROES, 0, List.of(funding)));
    }

    private int toldAtDepth() {
        for (int depth = 1; depth <= MATURITY; depth++) {
            fundings.tellDeep(HEIGHT + depth - 1);
            if (!told.isEmpty()) {
                return depth;
            }
        }
        return 0;
    }

    @Test
    void aPaymentIsDeepAsAgreed() {
        fundedBy(new OutPoint(ScriptedChain.hash("coin"), 0));
        assertThat(toldAtDepth()).isEqualTo(DEPTH);
    }

    @Test
    void aBlockRewardIsNotUsedBeforeItCanBeSpent() {
        fundedBy(new OutPoint(Bytes32.ZEROES, -1));
        assertThat(toldAtDepth()).as("the depth at which the channel opens").isEqualTo(MATURITY);
    }
}
