package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import lnhub.actors.chain.Unmined;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.protocol.claims.ClaimRequest.Unconfirmed;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With a wallet of kind bitcoind, whose transactions the node does not write down. */
class RaisingWithoutAListTest {
    private static final OutPoint CHANGE = TestStates.funding(1);

    /** bitcoind's bumpfee replaces a transaction: no peer has signed for the funding that comes of that. */
    @Test
    void whoIsRefusedIsWarnedOfBitcoindsOwnCommand(@TempDir Path folder) throws Exception {
        TestHub hub = new TestHub(folder);
        try {
            hub.wallet.coins = List.of(new Wallet.Coin(new Unspent(CHANGE, 100_000, TestStates.CLOSE_SCRIPT, 0, 0),
                    "bcrt1q", false));
            Unconfirmed cheap = new Unconfirmed(600, 160);
            hub.chain.mempool.put(CHANGE.txid(), new Unmined(cheap, cheap));

            assertThatThrownBy(() -> TestHub.get(
                    hub.bumps.bumpFee(CHANGE, OptionalInt.of(5_000), OptionalLong.empty()))).cause()
                    .hasMessageContaining("never bitcoin-cli bumpfee");
        } finally {
            hub.close();
        }
    }
}
