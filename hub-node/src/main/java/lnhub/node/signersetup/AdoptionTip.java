package lnhub.node.signersetup;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lnhub.node.signer.chain.SignerBitcoind;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.transactions.OutPoint;

/** Finds the block after which a signer must read the chain to see each funding confirm, and each close. */
final class AdoptionTip {

    /** The heights that the hub has stored may have changed in a reorganisation. */
    private static final int MARGIN = 6;

    private final SignerBitcoind bitcoind;
    private final SignerBitcoind.Best best;
    private int height;

    private AdoptionTip(SignerBitcoind bitcoind, int buriedDepth) throws InterruptedException {
        this.bitcoind = bitcoind;
        this.best = bitcoind.best();
        this.height = best.buriedHeight(buriedDepth);
    }

    /** @throws IOException if bitcoind lacks blocks that the signer needs */
    static Row.Tip of(List<Live> channels, SignerBitcoind bitcoind, int buriedDepth)
            throws IOException, InterruptedException {
        AdoptionTip tip = new AdoptionTip(bitcoind, buriedDepth);
        if (!tip.best.synced()) {
            throw new IOException("bitcoind is behind the network: repeat this when it has caught up");
        }
        Map<OutPoint, Live> spentUnseen = new HashMap<>();
        for (Live channel : channels) {
            OutPoint funding = channel.funded().funding().outPoint();
            if (channel.funded().shortChannelId().isEmpty()) {
                tip.include(channel, channel.funded().openedAtHeight() - MARGIN);
            } else if (channel instanceof OnChain closed && closed.facts().spend().isPresent()) {
                tip.include(channel, closed.facts().spend().get().height() - MARGIN);
            } else if (bitcoind.unspent(funding).isEmpty()) {
                spentUnseen.put(funding, channel);
            }
        }
        tip.findCloses(spentUnseen);
        return bitcoind.at(tip.height);
    }

    /** From the best block backwards, since the hub has stopped a moment ago. */
    private void findCloses(Map<OutPoint, Live> open) throws IOException, InterruptedException {
        for (int block = bitcoind.best().height(); !open.isEmpty() && block > 0; block--) {
            include(open.values().iterator().next(), block);
            bitcoind.block(block).transactions().stream().flatMap(transaction -> transaction.inputs().stream())
                    .forEach(input -> open.remove(input.outPoint()));
            int read = block;
            open.values().removeIf(channel ->
                    channel.funded().shortChannelId().orElseThrow().blockHeight() - MARGIN >= read);
        }
    }

    private void include(Live channel, int block) throws IOException {
        if (Math.max(1, block) < best.pruneHeight()) {
            throw new IOException("the signer needs the blocks from " + block + " on for " + StoppedNode.name(channel)
                    + ", and bitcoind has pruned those below " + best.pruneHeight() + ": repeat this when that"
                    + " channel is open or has ended");
        }
        height = Math.clamp(block - 1, 0, height);
    }
}
