package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ChannelTlvs;
import org.junit.jupiter.api.Test;

/** BOLT 2, "The channel_ready Message": a name for a channel that its peer may tell payers. */
class AliasOfAPrivateChannelTest {
    /**
     * Eclair from 0.12 on puts a channel that is not public into its invoices only by the alias that the peer has given
     * in channel_ready (router/Router.scala, toIncomingExtraHop): without one nobody can pay it.
     */
    @Test
    void eclairIsGivenAnAliasForAChannelThatIsNotPublic() {
        Pair pair = new Pair();
        pair.announced = false;
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        assertThat(pair.alice.sent(ChannelReady.class)).singleElement()
                .satisfies(ready -> assertThat(ChannelTlvs.alias(ready.tlvs())).isPresent());
    }

    @Test
    void aPublicChannelHasItsIdOnly() {
        Pair pair = Pair.open();
        assertThat(pair.alice.sent(ChannelReady.class)).singleElement()
                .satisfies(ready -> assertThat(ChannelTlvs.alias(ready.tlvs())).isEmpty());
    }
}
