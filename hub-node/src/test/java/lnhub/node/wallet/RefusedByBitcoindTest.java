package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Wallet;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The mempool refuses a payment of bitcoind's wallet, which forgets it: nobody may be told that it was made. */
@Tag("ci")
class RefusedByBitcoindTest extends RealBitcoindFixture {
    private static final Bytes32 REQUEST = Bytes32.fromHex("b1".repeat(32));

    private volatile Runnable afterTheAnswer = () -> { };

    @Override
    Wallet open(Chain on, MemoryWalletStore kept) throws Exception {
        return super.open((Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(),
                new Class<?>[] {Chain.class}, (proxy, method, arguments) -> method.getName().equals("publish")
                        ? refused((Bytes) arguments[0]) : method.invoke(on, arguments)), kept);
    }

    private CompletionStage<Published> refused(Bytes payment) throws InterruptedException {
        rpc.call("prioritisetransaction", rpc.call("decoderawtransaction", payment.toHex()).path("txid").asText(),
                0, -100_000);
        return chain.publish(payment).whenComplete((answer, failure) -> afterTheAnswer.run());
    }

    private void isRefused() throws Exception {
        deposit(500_000);
        CompletionStage<Wallet.FundedTransaction> payment = wallet.send(REQUEST, FUNDING, 400_000, 253);
        assertThat(get(wallet.sent(REQUEST, FUNDING))).as("what the wallet will publish").isEmpty();
        assertThatThrownBy(() -> get(payment)).hasMessageContaining("nothing was paid");
    }

    @Test
    void itsPayerIsToldSo() throws Exception {
        isRefused();
        assertThat(get(wallet.balance())).isEqualTo(new Wallet.Balance(500_000, 0, 0, 0));
    }

    @Test
    void alsoWhenBitcoindGoesAwayBeforeItsCoinsAreUnlocked() throws Exception {
        afterTheAnswer = bitcoind::stop;
        isRefused();
    }
}
