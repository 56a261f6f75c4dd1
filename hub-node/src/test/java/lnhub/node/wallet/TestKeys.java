package lnhub.node.wallet;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.signer.WalletRequest.KeyPath;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wallet.WalletAccounts;

/** The keys of BIP 84's test vector ("abandon ... about") on a test network. */
final class TestKeys {
    static final NodeSeed SEED = NodeSeed.of(Bytes.wrap(new byte[16]));
    private static final WalletSigner LOCAL = WalletSigner.local(SEED, false);
    private static final Map<KeyPath, Bytes> SCRIPTS = new ConcurrentHashMap<>();

    /** Each wallet that is opened watches the same 7,000 scripts, so they are derived once. */
    static final WalletAccounts ACCOUNTS =
            new WalletAccounts(LOCAL.accounts().segwitXpub(), LOCAL.accounts().taprootXpub()) {
                @Override
                public Bytes script(KeyPath path) {
                    return SCRIPTS.computeIfAbsent(path, super::script);
                }
            };
    static final WalletSigner SIGNER = new WalletSigner(ACCOUNTS, LOCAL.answers(), false);

    private TestKeys() {
    }
}
