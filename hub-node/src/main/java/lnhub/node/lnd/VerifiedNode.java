package lnhub.node.lnd;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import lnhub.actors.channel.OnionKey;
import lnhub.node.config.Networks;
import lnhub.node.lnd.records.LndChannel;
import lnhub.node.lnd.records.LndNode;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.opening.Announcing;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.transactions.LndKeyPath;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/** An lnd node of which our code, with this root key, rebuilds every channel exactly. Only such a one is imported. */
public final class VerifiedNode {
    private final LndNode lnd;
    private final LndRootKey root;
    private final Networks network;
    private final KeyPaths paths;
    private final List<ImportedChannel> channels = new ArrayList<>();

    private VerifiedNode(LndNode lnd, LndRootKey root, Networks network) {
        this.lnd = lnd;
        this.root = root;
        this.network = network;
        this.paths = new KeyPaths(root, network.isMainnet());
    }

    /** Writes nothing. @throws IOException naming the first thing that does not match */
    public static VerifiedNode of(LndNode lnd, LndRootKey root, Networks network) throws IOException {
        if (!lnd.canMove()) {
            throw new IOException("not all channels can move: see \"hub import-lnd check\"");
        }
        PublicKey nodeId = root.nodeKey(network.isMainnet()).publicKey();
        if (!nodeId.equals(lnd.nodeId())) {
            throw new IOException("these words, or this root key, are of node " + nodeId + ", and lnd's database is of "
                    + lnd.nodeId() + "; nothing was changed");
        }
        VerifiedNode node = new VerifiedNode(lnd, root, network);
        Map<OutPoint, ChannelRef> refs = new HashMap<>();
        forEach(lnd, channel -> {
            ChannelRef ref = node.paths.find(channel).orElseThrow(() -> new IllegalArgumentException(
                    "its shachain root does not follow from the root key")).ref(channel.peer());
            require(!refs.containsValue(ref), "another channel has the same keys");
            refs.put(channel.funding(), ref);
        });
        ImportedHtlcs htlcs = new ImportedHtlcs(lnd.htlcs(), refs,
                new OnionKey(new LocalNodeSigner(root.nodeKey(network.isMainnet()))));
        forEach(lnd, channel -> node.channels.add(
                node.verify(new ImportedChannel(channel, refs.get(channel.funding()), nodeId, htlcs))));
        return node;
    }

    private static void forEach(LndNode lnd, Consumer<LndChannel> step) throws IOException {
        for (LndChannel channel : lnd.all()) {
            try {
                step.accept(channel);
            } catch (IllegalArgumentException | ArithmeticException mismatch) {
                throw new IOException("channel " + channel.channelPoint() + " cannot be imported: "
                        + mismatch.getMessage() + ". Nothing was changed. " + (channel.close().isPresent()
                                ? "Run lnd until it has swept this channel"
                                : "lnd's database may be damaged; close this channel with lnd"), mismatch);
            }
        }
    }

    private ImportedChannel verify(ImportedChannel imported) {
        LndChannel channel = imported.lnd();
        // From the ref, as a running node has it.
        ChannelPublicKeys signer = new LocalChannelSigner(
                LndKeyPath.of(imported.ref()).orElseThrow().keys(root, network.isMainnet()));
        Commitments commitments = imported.commitments(Bytes.EMPTY);
        require(signer.fundingKey().equals(commitments.funding().localKey())
                && signer.basepoints().equals(commitments.params().local().basepoints()),
                "its keys do not follow from the root key");

        if (imported.hasOurs()) {
            verifyOurs(channel, commitments, signer);
        }
        Commitments.Remote remote = commitments.remote();
        if (remote.awaitingRevocation()) {
            require(CommitmentTransactions.remote(commitments, remote.nextPoint(), remote.number() + 1,
                    View.REMOTE_SIGNED).txid().equals(channel.close().orElseThrow().txid()),
                    "the peer's commitment, rebuilt, is not the one that has confirmed");
        } else if (channel.close().isEmpty() || !imported.hasOurs()) {
            require(CommitmentTransactions.remote(commitments, remote.point(), remote.number(), View.REMOTE)
                    .unsignedTransaction().equals(channel.remoteCommit().transaction()),
                    "the peer's commitment, rebuilt, is not the one that lnd has");
        }
        require(commitments.secrets().count() == remote.number(), "lnd has " + commitments.secrets().count()
                + " of the peer's " + remote.number() + " per-commitment secrets");
        require(commitments.funding().remoteAnnouncement()
                .map(half -> Announcing.isSignedByPeer(commitments, network.chainHash(), half)).orElse(true),
                "the peer's signatures of its announcement are invalid");
        return imported;
    }

    private static void verifyOurs(LndChannel channel, Commitments commitments, ChannelPublicKeys keys) {
        require(CommitmentTransactions.local(commitments, keys, commitments.localNumber(), View.LOCAL)
                .unsignedTransaction().equals(channel.localCommit().transaction()),
                "our commitment, rebuilt, is not the one that lnd has");
        CommitmentTransactions.faultIn(CommitmentTransactions.currentLocal(commitments), keys).ifPresent(fault -> {
            throw new IllegalArgumentException("the peer's signature of our commitment is invalid (" + fault + ")");
        });
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    LndNode lnd() {
        return lnd;
    }

    LndRootKey root() {
        return root;
    }

    Networks network() {
        return network;
    }

    List<ImportedChannel> channels() {
        return List.copyOf(channels);
    }
}
