package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Test;

/** What spends outputs in a mempool that nobody tells of. */
class MempoolLookupsTest {
    private static final OutPoint OUTPUT = ScriptedChain.transaction("funding").outPoint(0);

    private final ScriptedChain chain = new ScriptedChain(1);
    private final List<ChainTransaction> told = new ArrayList<>();

    @Test
    void eachTransactionIsToldOnceHoweverOftenAllAreLookedUp() {
        MempoolLookups lookups = new MempoolLookups(chain, told::add, Duration.ZERO);
        ChainTransaction first = ScriptedChain.transaction("first", OUTPUT);
        ChainTransaction second = ScriptedChain.transaction("second", OUTPUT);
        chain.untold(first);
        lookups.lookAgain(() -> Set.of(OUTPUT));
        lookups.lookAgain(() -> Set.of(OUTPUT));
        assertThat(told).containsExactly(first);
        chain.reachable(false);
        lookups.lookAgain(() -> Set.of(OUTPUT));
        chain.reachable(true);
        chain.untold(second);
        lookups.lookAgain(() -> Set.of(OUTPUT));
        assertThat(told).containsExactly(first, second);
    }

    @Test
    void whatStillWaitsAfterABlockIsToldOnceMore() {
        MempoolLookups lookups = new MempoolLookups(chain, told::add, Duration.ZERO);
        ChainTransaction claim = ScriptedChain.transaction("claim", OUTPUT);
        chain.untold(claim);
        lookups.lookAgain(() -> Set.of(OUTPUT));
        lookups.newBlock();
        lookups.lookAgain(() -> Set.of(OUTPUT));
        lookups.lookAgain(() -> Set.of(OUTPUT));
        assertThat(told).containsExactly(claim, claim);
    }

    /** Between two looks another took its place, and the message that it is back was lost. */
    @Test
    void whatIsBackAfterAnotherWasToldIsToldAgain() {
        MempoolLookups lookups = new MempoolLookups(chain, told::add, Duration.ZERO);
        ChainTransaction first = ScriptedChain.transaction("first", OUTPUT);
        chain.untold(first);
        lookups.lookAgain(() -> Set.of(OUTPUT));

        lookups.told(ScriptedChain.transaction("second", OUTPUT));
        lookups.lookAgain(() -> Set.of(OUTPUT));
        lookups.told(first);
        lookups.lookAgain(() -> Set.of(OUTPUT));

        assertThat(told).containsExactly(first, first);
    }

    /** A channel that has started again asks anew what takes its outputs, and bitcoind may be away just then. */
    @Test
    void whoeverGotNoAnswerIsToldNextTime() {
        MempoolLookups lookups = new MempoolLookups(chain, told::add, Duration.ZERO);
        ChainTransaction spend = ScriptedChain.transaction("spend", OUTPUT);
        chain.untold(spend);
        lookups.lookAgain(() -> Set.of(OUTPUT));
        chain.reachable(false);
        lookups.look(Set.of(OUTPUT));
        chain.reachable(true);
        lookups.lookAgain(() -> Set.of(OUTPUT));
        assertThat(told).containsExactly(spend, spend);
    }

    @Test
    void bitcoindIsNotAskedAllTheTime() {
        MempoolLookups lookups = new MempoolLookups(chain, told::add);
        lookups.lookAgain(() -> Set.of(OUTPUT));
        lookups.lookAgain(() -> {
            throw new AssertionError("a moment later");
        });
    }
}
