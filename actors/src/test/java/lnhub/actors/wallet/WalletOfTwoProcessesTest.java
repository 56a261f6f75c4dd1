package lnhub.actors.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import lnhub.actors.chain.Wallet;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.ChannelState;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * While one of two processes is started again the other has all channels, and may promise the whole wallet. The HTLCs
 * stay for as long as their peers like: the half that the first one has again is then not there.
 */
class WalletOfTwoProcessesTest {
    private static final RelayPolicy DEFAULTS = new RelayPolicy(0, 0, 40, 1, Long.MAX_VALUE);
    private static final int FEERATE_PER_KW = 6_250;
    private static final int CHANNELS = 20;
    private static final ChannelState BUSY = TestStates.withOutgoing(TestStates.normal(1), 30_000_000);
    private static final long WALLET_SAT = BUSY.claimWeight() * FEERATE_PER_KW / 1000;

    private final NodeChannels stayed = new NodeChannels(DEFAULTS);
    private final NodeChannels back = new NodeChannels(DEFAULTS);

    @ParameterizedTest(name = "half of the channels have moved: {0}")
    @ValueSource(booleans = {false, true})
    void whatIsPromisedIsNotPromisedAgain(boolean moved) {
        IntStream.rangeClosed(1, CHANNELS).forEach(n -> (moved && n > CHANNELS / 2 ? back : stayed)
                .update(TestStates.ref(n), TestStates.normal(n), true, 1));
        assertThat(forTheLastOne(moved)).isEqualTo(moved ? WALLET_SAT / 2 : WALLET_SAT);

        stayed.update(TestStates.ref(1), BUSY, true, 2);

        assertThat(forTheLastOne(moved)).as("its equal part").isEqualTo(WALLET_SAT / CHANNELS);
    }

    @ParameterizedTest(name = "the process that has promised it is gone: {0}")
    @ValueSource(booleans = {false, true})
    void norWhileItsChannelsHaveNoHost(boolean gone) {
        IntStream.rangeClosed(1, CHANNELS).forEach(n -> (n > CHANNELS / 2 ? back : stayed)
                .update(TestStates.ref(n), n == 1 ? BUSY : TestStates.normal(n), true, 1));
        assertThat(forTheLastOne(true)).isEqualTo(WALLET_SAT / CHANNELS);

        if (gone) {
            back.remote().removed("stayed");
        }

        assertThat(shareOf(back)).as("its equal part").isEqualTo(WALLET_SAT / CHANNELS);
    }

    private long forTheLastOne(boolean moved) {
        stayed.hosted().forEach(channel -> back.remote().here("stayed", channel));
        back.remote().claimWeight("stayed", stayed.claimWeight());
        return shareOf(moved ? back : stayed);
    }

    private static long shareOf(NodeChannels channels) {
        WalletShare share = new WalletShare(channels, 1, false);
        share.has(800_000, new Wallet.Balance(WALLET_SAT, 0, 0, 0));
        return share.of(0, FEERATE_PER_KW);
    }
}
