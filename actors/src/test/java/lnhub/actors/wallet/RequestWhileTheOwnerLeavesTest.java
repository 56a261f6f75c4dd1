package lnhub.actors.wallet;

import static lnhub.actors.wallet.WalletMember.get;
import static org.assertj.core.api.Assertions.assertThat;

import akka.cluster.typed.Cluster;
import akka.cluster.typed.Leave;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** To close bitcoind's wallet breaks off what it does just then. A stop must be no worse than a death. */
@Timeout(300)
class RequestWhileTheOwnerLeavesTest {
    private static final Bytes SCRIPT = Bytes.fromHex("0014" + "11".repeat(20));
    private static final Bytes32 NAME = Bytes32.fromHex("a1".repeat(32));

    private final WalletMember one = new WalletMember("one");
    private final WalletMember two = new WalletMember("two");

    @AfterEach
    void stop() throws Exception {
        one.close();
        two.close();
    }

    @Test
    void theNextIsAskedForWhatMayBeRepeated() throws Exception {
        one.join(one);
        two.join(one);
        CompletableFuture<FundedTransaction> brokenOff = new CompletableFuture<>();
        one.own.closed.thenRun(() -> brokenOff.completeExceptionally(
                new ChainException(ChainException.Kind.UNREACHABLE, "the wallet has been closed")));
        one.own.funded.add(brokenOff);
        two.own.funded.add(CompletableFuture.completedFuture(TestWallet.FUNDED));
        CompletionStage<FundedTransaction> payment = two.wallet.send(NAME, SCRIPT, 6, 254);
        one.own.asked.take();

        Cluster cluster = Cluster.get(one.system);
        cluster.manager().tell(Leave.create(cluster.selfMember().address()));

        assertThat(get(payment)).isEqualTo(TestWallet.FUNDED);
    }
}
