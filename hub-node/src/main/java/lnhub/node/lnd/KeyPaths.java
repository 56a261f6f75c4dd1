package lnhub.node.lnd;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import lnhub.node.lnd.records.LndChannel;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.transactions.LndKeyPath;
import lnhub.protocol.transactions.LndKeyPath.Shachain;
import lnhub.protocol.units.Bytes32;

/** Finds the key path that gives a channel's stored shachain root, so that the hub need not store that secret. */
final class KeyPaths {
    /** As far as lnd itself searches when it restores a channel from before 0.13. */
    private static final int SEARCHED = 100_000;

    private final LndRootKey root;
    private final boolean mainnet;
    /** The indexes of the roots that are private keys, as far as they were searched. */
    private final Map<Bytes32, Integer> searched = new HashMap<>();

    KeyPaths(LndRootKey root, boolean mainnet) {
        this.root = root;
        this.mainnet = mainnet;
    }

    Optional<LndKeyPath> find(LndChannel channel) {
        return channel.shachainKeyIndex().stream()
                .mapToObj(index -> path(channel, index, Shachain.ECDH_WITH_FUNDING_KEY))
                .filter(path -> path.keys(root, mainnet).commitmentSeed().equals(channel.shachainRoot())).findFirst()
                .or(() -> search(channel));
    }

    /** Before 0.13 lnd did not store the index. */
    private Optional<LndKeyPath> search(LndChannel channel) {
        for (int index = searched.size(); index < SEARCHED && !searched.containsKey(channel.shachainRoot()); index++) {
            searched.put(Bytes32.wrap(root.key(mainnet, LndKeyPath.SHACHAIN_FAMILY, index).unsafeArray()), index);
        }
        return Optional.ofNullable(searched.get(channel.shachainRoot()))
                .map(index -> path(channel, index, Shachain.PRIVATE_KEY));
    }

    private static LndKeyPath path(LndChannel channel, int shachainIndex, Shachain shachain) {
        LndChannel.Config ours = channel.local();
        return new LndKeyPath(ours.multiSig().index(), ours.revocation().index(), ours.htlc().index(),
                ours.payment().index(), ours.delay().index(), shachainIndex, shachain, channel.localAlias());
    }
}
