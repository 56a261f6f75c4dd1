package lnhub.node.wallet;

import java.lang.reflect.Proxy;
import java.util.Arrays;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.Chain;

/** A chain that tells nobody what comes into the mempool, as a bitcoind with more than 5,000 transactions there. */
final class CrowdedMempool {
    private CrowdedMempool() {
    }

    static Chain of(Chain chain) {
        return (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> method.invoke(chain, arguments == null ? null : Arrays.stream(arguments)
                        .map(each -> each instanceof BlockListener listener ? untold(listener) : each).toArray()));
    }

    private static Object untold(BlockListener listener) {
        return Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {BlockListener.class},
                (proxy, method, arguments) ->
                        method.getName().equals("unconfirmed") ? null : method.invoke(listener, arguments));
    }
}
