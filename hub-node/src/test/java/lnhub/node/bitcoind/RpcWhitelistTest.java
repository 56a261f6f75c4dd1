package lnhub.node.bitcoind;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import lnhub.actors.chain.Chain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real bitcoind that is started with other permissions under a running hub. */
@Tag("ci")
class RpcWhitelistTest {
    /** As ops/guide/bitcoind.md lists them. */
    private static final List<String> ALL = List.of("getblockchaininfo", "getnetworkinfo", "getblockhash",
            "getblockheader", "getblock", "getblockcount", "getblockstats", "waitforblockheight", "getmempoolinfo",
            "getrawmempool", "getmempoolentry", "getrawtransaction", "gettxout", "gettxspendingprevout",
            "estimatesmartfee", "testmempoolaccept", "sendrawtransaction", "submitpackage", "getprivatebroadcastinfo");

    private final Recording told = new Recording();

    /** Who thinks that blocks are missing fails no forward back in time: so the listener is up to date all the same. */
    @ParameterizedTest
    @ValueSource(strings = {"sendrawtransaction", "getmempoolinfo", "estimatesmartfee"})
    void aForbiddenCallIsNoticedBeforeAClaimNeedsIt(String method) throws Exception {
        try (RealBitcoind bitcoind = RealBitcoind.start(); Chain chain = new BitcoindChain(bitcoind.config())) {
            chain.subscribe(1, told);
            Recording.next(told.upToDate);
            assertThat(chain.forbidsClaims()).isFalse();
            startAgainWithout(bitcoind, method);
            assertThat(chain.forbidsClaims()).isTrue();
            startAgainWithout(bitcoind, "nothing");
            assertThat(chain.forbidsClaims()).isFalse();
        }
    }

    private void startAgainWithout(RealBitcoind bitcoind, String method) throws Exception {
        bitcoind.stop();
        told.interruptions.clear();
        Recording.next(told.interruptions);
        told.upToDate.clear();
        bitcoind.startWhereItWas(ALL.stream().filter(other -> !other.equals(method))
                .collect(Collectors.joining(",", "-rpcwhitelist=__cookie__:", "")));
        Recording.next(told.upToDate);
    }
}
