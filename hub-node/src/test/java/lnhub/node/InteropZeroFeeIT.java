package lnhub.node;

import static lnhub.node.InteropNetwork.await;

import java.nio.file.Path;
import lnhub.node.InteropNetwork.Side;
import lnhub.ops.lnrpc.CommitmentType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The force closes of {@link InteropForceCloseIT} with zero-fee commitments. The peer must offer them, and its bitcoind
 * must enforce the rules of version 3. Only Eclair can be asked to open such a channel.
 */
@Tag("interop")
class InteropZeroFeeIT extends InteropForceCloseIT {
    @Override
    InteropNetwork network(Path in) {
        return new InteropNetwork(in, CommitmentType.ZERO_FEE_COMMITMENTS);
    }

    /** Eclair heeds neither our error nor a zeroed channel_reestablish on such a channel: its operator must close. */
    @Override
    void awaitCloseAfterDataLoss() {
        await("the hub to notice its loss", () -> network.hub.pendingChannels() == 1);
        network.peer.forceClose(network.hub.nodeId(), funding);
        super.awaitCloseAfterDataLoss();
    }

    /** It comes back with the setting off, to a mempool that has its commitment and the child. */
    @Test
    void theHubIsKilledWhileItsCommitmentWaits() {
        funding = network.open(Side.PEER);
        network.killHub();
        network.restartHub("channel.zero-fee-commitments = false");
        network.awaitUsable(funding);
        network.pay(network.hub, network.peer.invoice(10_000_000));
        network.requireSameBalances(funding);
        long hubSat = network.hub.onChainSat() + network.hub.localMsat(funding) / 1000;
        long peerSat = network.peer.onChainSat() + network.channel(funding).localMsat() / 1000;
        network.hub.close(funding, true);
        await("the hub's commitment", () -> !network.chain.isUnspent(funding));
        network.killHub();
        network.restartHub("channel.zero-fee-commitments = false");
        mineUntilPaid(hubSat, peerSat, DELAY_BLOCKS);
    }
}
