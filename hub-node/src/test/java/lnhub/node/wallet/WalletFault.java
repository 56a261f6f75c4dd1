package lnhub.node.wallet;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet;
import lnhub.protocol.units.Bytes;
import org.bitcoinj.base.BitcoinNetwork;

/** A mistake that the wallet's tests must notice: planted between the wallet and who it talks to, never in it. */
enum WalletFault {
    NONE,
    /** It does not know that claims need several coins: its change is one. */
    ONE_COIN_OF_CHANGE {
        @Override
        Wallet planted(Wallet right) {
            return changing(Wallet.class, right, "feeReserve", first -> (LongSupplier) () -> 0);
        }
    },
    /** It does not keep up to which block it has read. */
    READS_ALL_AGAIN {
        @Override
        WalletStore planted(WalletStore right) {
            return without("read", right);
        }
    },
    /** It does not know when its seed was made. */
    NO_BIRTHDAY {
        @Override
        Chain planted(Chain right) {
            return changing(Chain.class, right, "subscribe", height -> 0);
        }
    },
    /** Channels close to addresses like any other, of which a recovery looks past so many only. */
    CLOSES_TO_ANY_ADDRESS {
        @Override
        Wallet planted(Wallet right) {
            return (Wallet) Proxy.newProxyInstance(Wallet.class.getClassLoader(), new Class<?>[] {Wallet.class},
                    (proxy, method, arguments) -> switch (method.getName()) {
                        case "closingAddress" -> right.newAddress();
                        case "closingScript" -> right.newAddress().thenApply(right::scriptOf);
                        default -> method.invoke(right, arguments);
                    });
        }
    },
    /** A request to pay has no id. */
    NO_REQUEST_ID {
        @Override
        Wallet planted(Wallet right) {
            return changing(Wallet.class, right, "send", request -> Wallet.UNNAMED);
        }
    },
    /** After a restart it does not know for which requests it has paid. */
    FORGETS_REQUESTS {
        @Override
        WalletStore planted(WalletStore right) {
            return without("paid", right);
        }
    };

    private static final ObjectMapper MAPPER = new ObjectMapper();

    private interface Change {
        Object of(Object argument) throws IOException;
    }

    /** The wallet of the tests' own seed, with this fault. */
    Wallet open(Chain chain, IntSupplier birthHeight, WalletStore store) {
        return planted(SeedWallet.open(planted(chain), TestKeys.SIGNER, BitcoinNetwork.REGTEST,
                birthHeight, planted(store)));
    }

    Wallet planted(Wallet right) {
        return right;
    }

    Chain planted(Chain right) {
        return right;
    }

    WalletStore planted(WalletStore right) {
        return right;
    }

    /** A store that loses this part of what is written. */
    private static WalletStore without(String field, WalletStore right) {
        return changing(WalletStore.class, right, "write", content -> {
            ObjectNode json = (ObjectNode) MAPPER.readTree(((Bytes) content).toArray());
            json.remove(field);
            return Bytes.wrap(MAPPER.writeValueAsBytes(json));
        });
    }

    /** Methods of this name get another first argument. */
    private static <T> T changing(Class<T> type, T right, String name, Change first) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, arguments) -> {
                    if (method.getName().equals(name)) {
                        arguments[0] = first.of(arguments[0]);
                    }
                    try {
                        return method.invoke(right, arguments);
                    } catch (InvocationTargetException thrown) {
                        throw thrown.getCause();
                    }
                }));
    }
}
