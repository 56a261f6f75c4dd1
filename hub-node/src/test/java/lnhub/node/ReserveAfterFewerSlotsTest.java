package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import lnhub.actors.forward.HostedChannel;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.node.config.FeeReserve;
import lnhub.node.config.NodeConfig;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Test;

/** A channel keeps the slots that it was opened with, whatever max-accepted-htlcs is today. */
class ReserveAfterFewerSlotsTest {
    private static final RelayPolicy POLICY = new RelayPolicy(0, 0, 40, 1, Long.MAX_VALUE);
    private static final ChannelRef REF = new ChannelRef(Bytes32.ZEROES);

    @Test
    void stillPaysForThoseOfAnOlderChannel() {
        NodeChannels channels = new NodeChannels(POLICY);
        channels.remote().here("other", new HostedChannel(REF, Optional.of(withSlots(240)), true, 1));
        channels.remote().claimWeight("other", 10_000);
        NodeConfig.Chain config = new NodeConfig.Chain(URI.create("http://localhost"), Optional.empty(), "", "",
                Optional.empty(), Optional.empty(), 253, 125_000, NodeConfig.WalletKind.SEED, "hub",
                Duration.ofHours(1), new FeeReserve(OptionalLong.of(300_000), 50_000, OptionalLong.of(5_000_000)));

        assertThat(NodeWallet.reserveSat(channels, 0, config, true, 12_500, 30))
                .isEqualTo(NodeWallet.reserveSat(channels, 0, config, true, 12_500, 240));
    }

    private static NodeChannel withSlots(int slots) {
        PublicKey key = PrivateKey.wrap(Hashes.sha256(new byte[1]).toArray()).publicKey();
        SideParams side = new SideParams(new Basepoints(key, key, key, key), 354, 10_000_000_000L, 100_000, 1,
                144, slots, Optional.empty());
        ChannelParams params = new ChannelParams(REF, Bytes32.ZEROES, key, key, true, true, CommitmentFormat.ANCHORS,
                side, side, 3, true, Bytes.EMPTY);
        return new NodeChannel(REF, params, new FundingOutput(new OutPoint(Bytes32.ZEROES, 0), 10_000_000, key, key),
                ShortChannelId.of(500, 1, 0), Optional.empty(), true, 0, slots, POLICY);
    }
}
