package lnhub.load.peer;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.load.flood.ByHand;
import lnhub.load.flood.Flood;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;

/** A drill counts a payment's wait as a standstill of the channels that it is told of. */
class InTurnTest implements Flood.Onlooker {
    private SyntheticChannel waitedFor;

    @Override
    public void began(Flood.Wish wish) {
        waitedFor = wish.from();
    }

    @Test
    void aPaymentWaitsForTheChannelThatItTakes() throws Exception {
        try (Flood flood = new Flood(ByHand.SETTINGS, 0, this); AbsentHub hub = new AbsentHub(2, flood)) {
            SyntheticPeer payer = hub.peers().getFirst();
            TwoEnds ends = TwoEnds.open(2);
            ShortChannelId place = ShortChannelId.of(1, 1, 2);
            var open = Crowd.normal(ends.funder(), place);
            payer.opened(new PureChannel(open, null, null, payer::send), open, ends.funderKeys(), place);
            new ByHand(flood, hub).send();
            SyntheticChannel first = waitedFor;
            new ByHand(flood, hub).send();
            assertThat(payer.channels()).noneMatch(SyntheticChannel::isAtRest);
            assertThat(waitedFor).isNotSameAs(first);
        }
    }
}
