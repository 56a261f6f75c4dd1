package lnhub.protocol.signer.rules;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.RememberingCurve;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.LndKeyPath;
import lnhub.protocol.transactions.Op;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wallet.Branch;
import lnhub.protocol.wallet.LocalWalletSigner;

/** The keys of the attacked node and of the attacker's peers. All runs share them, so the curve remembers them. */
final class AttackKeys {
    static {
        RememberingCurve.use();
    }

    private static final NodeKeys NODE = new NodeKeys(seed(1),
            Optional.of(LndRootKey.fromEntropy(hash("lnd").toBytes().slice(0, 16))), false);
    private static final NodeSeed PEERS = seed(2);
    private static final Map<ChannelRef, ChannelKeys> OURS = new ConcurrentHashMap<>();
    private static final Map<Integer, ChannelKeys> THEIRS = new ConcurrentHashMap<>();

    static final LocalWalletSigner WALLET = new LocalWalletSigner(NODE.seed(), false);
    static final Map<Bytes, WalletRequest.KeyPath> WALLET_KEYS = Stream.of(Branch.EXTERNAL.path(0),
            Branch.INTERNAL.path(0), new WalletRequest.KeyPath(0, 0, true))
            .collect(Collectors.toUnmodifiableMap(WALLET.accounts()::script, path -> path));
    static final Bytes RECEIVE = WALLET.accounts().script(Branch.EXTERNAL.path(0));
    static final Bytes CHANGE = WALLET.accounts().script(Branch.INTERNAL.path(0));
    static final Bytes TAPROOT = WALLET.accounts().script(new WalletRequest.KeyPath(0, 0, true));
    /** The operator's cold wallet. */
    static final Bytes ALLOWED = Op.p2wsh(hash("allowed").toBytes());

    private AttackKeys() {
    }

    private static NodeSeed seed(int number) {
        return NodeSeed.of(hash("seed " + number).toBytes());
    }

    static Bytes32 hash(String text) {
        return Hashes.sha256(text.getBytes(StandardCharsets.US_ASCII));
    }

    static ChannelRef ref(int channel) {
        return new ChannelRef(hash("channel " + channel));
    }

    /** Of a channel from lnd. All of these have the same per-commitment secrets. */
    static ChannelRef importedRef(int fundingIndex) {
        return new LndKeyPath(fundingIndex, 1, 1, 1, 1, 1, LndKeyPath.Shachain.PRIVATE_KEY, Optional.empty())
                .ref(peer(0).funding().publicKey());
    }

    static ChannelKeys ours(ChannelRef ref) {
        return OURS.computeIfAbsent(ref, NODE::channelKeys);
    }

    static ChannelKeys peer(int channel) {
        return THEIRS.computeIfAbsent(channel,
                _ -> ChannelKeys.derive(PEERS, ref(channel).value().toBytes().slice(0, ChannelKeys.PATH_SIZE)));
    }
}
