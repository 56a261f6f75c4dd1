package lnhub.node.signer.chain;

import java.util.concurrent.ExecutionException;
import lnhub.node.bitcoind.RpcError;
import lnhub.node.signer.core.Decisions;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.signer.rules.Outcome;
import lnhub.protocol.signer.rules.Penalty;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.signer.rules.SignedChannel;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Punishes the breaches that the hub has left unpunished. */
final class BreachGuard {

    private static final Logger LOG = LoggerFactory.getLogger(BreachGuard.class);
    /** After a longer gap our penalties were not in the mempool for those blocks, and need no higher feerate. */
    private static final int MOST_BLOCKS_SKIPPED = 6;

    private final Decisions decisions;
    private final SignerBitcoind bitcoind;
    private final NodeKeys keys;
    private final Bytes script;
    private int sinceHeight;
    private int lastHeight = Integer.MIN_VALUE;

    /** @param script of the wallet */
    BreachGuard(Decisions decisions, SignerBitcoind bitcoind, NodeKeys keys, Bytes script) {
        this.decisions = decisions;
        this.bitcoind = bitcoind;
        this.keys = keys;
        this.script = script;
    }

    static void logBreaches(Outcome connected, int height) {
        for (Row row : connected.rows()) {
            if (row instanceof SignedChannel channel) {
                channel.spend().filter(spend -> spend.height() == height && spend.breach().isPresent())
                        .ifPresent(spend -> LOG.error("breach of channel {}: the peer's revoked commitment {} is in"
                                + " block {}. The signer punishes it unless the hub does", channel.params().ref(),
                                spend.txid().reversed(), height));
            }
        }
    }

    void publishPenalties(int tip) throws InterruptedException, ExecutionException {
        sinceHeight = tip > lastHeight + MOST_BLOCKS_SKIPPED ? tip : Math.min(sinceHeight, tip);
        lastHeight = tip;
        int since = sinceHeight;
        for (Penalty penalty : decisions.read((rules, _) -> rules.penalties(tip, since, script)).get()) {
            Bytes32 txid = penalty.transaction().txid().reversed();
            try {
                bitcoind.publish(penalty.transaction().signed(
                        new LocalChannelSigner(keys.channelKeys(penalty.channel()))));
                LOG.warn("published penalty {} for channel {}", txid, penalty.channel());
            } catch (RpcError refused) {
                // Usually its output is spent in a block that is not buried yet, or a rival pays more.
                LOG.info("bitcoind refuses penalty {} for channel {}: {}", txid, penalty.channel(),
                        refused.getMessage());
            }
        }
    }
}
