package lnhub.node.bitcoind;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.actors.chain.Chain;
import org.junit.jupiter.api.Test;

/** A real bitcoind that is started with other permissions under a running hub. */
class RpcWhitelistTest {
    private static final String READ_ONLY = "-rpcwhitelist=__cookie__:getblockchaininfo,getnetworkinfo,getblockhash,"
            + "getblockheader,getblock,getblockcount,waitforblockheight,getmempoolinfo,getrawmempool,getrawtransaction,"
            + "gettxout,gettxspendingprevout,generatetoaddress";

    @Test
    void blocksAreFollowedButNoDeadlineIsSafeWhileNothingMayBePublished() throws Exception {
        try (RealBitcoind bitcoind = RealBitcoind.start(); Chain chain = new BitcoindChain(bitcoind.config());
                BitcoindRpc rpc = new BitcoindRpc(bitcoind.config())) {
            Recording told = new Recording();
            chain.subscribe(1, told);
            Recording.next(told.upToDate);

            bitcoind.stop();
            Recording.next(told.interruptions);
            bitcoind.startWhereItWas(READ_ONLY);
            Recording.next(told.outdated);
            told.upToDate.clear();
            rpc.call("generatetoaddress", 1, TestMoney.ADDRESS);
            assertThat(told.connected().height()).isEqualTo(1);
            told.outdated.clear();
            Recording.next(told.outdated);
            assertThat(told.upToDate).isEmpty();

            bitcoind.stop();
            bitcoind.startWhereItWas();
            Recording.next(told.upToDate);
        }
    }
}
