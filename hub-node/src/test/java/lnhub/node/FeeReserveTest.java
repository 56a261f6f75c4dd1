package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import lnhub.actors.forward.NodeChannels;
import lnhub.node.config.FeeReserve;
import lnhub.node.config.NodeConfig;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What payments and openings must leave in the wallet of a node with one channel. */
class FeeReserveTest {
    private static final long LEAST_SAT = 300_000;
    private static final long MOST_SAT = 5_000_000;
    private static final int SLOTS = 100;
    /** BOLT 3: an HTLC adds 172 to the weight of a commitment. */
    private static final long SLOTS_WEIGHT = SLOTS * 172;

    private final NodeChannels channels = new NodeChannels(new RelayPolicy(0, 0, 40, 1, Long.MAX_VALUE));

    @BeforeEach
    void open() {
        channels.funding(new ChannelRef(Bytes32.ZEROES), true);
    }

    private long reserveSat(boolean mainnet, long perChannelSat, int feeratePerKw) {
        return NodeWallet.reserveSat(channels, 0, new NodeConfig.Chain(URI.create("http://localhost"), Optional.empty(),
                "", "", Optional.empty(), Optional.empty(), 253, 125_000, NodeConfig.WalletKind.SEED, "hub",
                Duration.ofHours(1), new FeeReserve(OptionalLong.of(LEAST_SAT), perChannelSat,
                        OptionalLong.of(MOST_SAT))), mainnet, feeratePerKw, SLOTS);
    }

    @Test
    void withNothingInFlightItIsWhatWasSetWhateverFeesAre() {
        assertThat(reserveSat(true, 50_000, 100_000)).isEqualTo(LEAST_SAT);
    }

    @Test
    void whatAllProcessesHavePromisedStaysWithTheSlotsOfOneCommitment() {
        channels.remote().claimWeight("one", 30_000);
        channels.remote().claimWeight("other", 20_000);

        assertThat(reserveSat(true, 50_000, 1_000)).as("in calm times").isEqualTo(LEAST_SAT);
        assertThat(reserveSat(true, 50_000, 100_000)).isEqualTo((50_000 + SLOTS_WEIGHT) * 100).isGreaterThan(MOST_SAT);
    }

    @Test
    void nothingIsPromisedOffMainnetNorWhereNoReserveIsWanted() {
        channels.remote().claimWeight("one", 50_000);

        assertThat(reserveSat(false, 50_000, 100_000)).isEqualTo(LEAST_SAT);
        assertThat(reserveSat(true, 0, 100_000)).isEqualTo(LEAST_SAT);
    }
}
