package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/** An operator gives up a channel. Bob was asked for it by Alice, who has not funded it yet. */
class AbandonTest {

    private static Pair signed(long pushMsat) {
        Pair pair = new Pair();
        pair.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, pushMsat, message -> message);
        pair.exchange();
        pair.fund();
        pair.exchange();
        return pair;
    }

    @Test
    void itIsForgottenWhereThereIsNothingToLose() {
        Pair pair = signed(0);
        pair.bob.tell(new Command.Abandon());
        assertThat(pair.bob.state()).isInstanceOf(Closed.class);
    }

    /** Its first commitment would be published, which may be revoked in records that the database has lost. */
    @Test
    void afterAStartNotBeforeTheChainHasSaidThatItWasNeverFunded() {
        Pair pair = signed(0);
        pair.bob.crash();
        pair.bob.tell(new Command.Abandon());
        assertThat(pair.bob.state()).isInstanceOf(AwaitingReady.class);
        pair.bob.tell(new Command.CaughtUp(pair.bob.node.height));
        pair.bob.tell(new Command.Abandon());
        assertThat(pair.bob.state()).isInstanceOf(Closed.class);
    }

    @Test
    void moneyIsNeverGivenUp() {
        Pair pair = signed(1_000_000);
        pair.alice.tell(new Command.Abandon());
        pair.bob.tell(new Command.Abandon());
        assertThat(pair.alice.state()).isInstanceOf(Live.class);
        assertThat(pair.bob.state()).isInstanceOf(Live.class);
        Pair open = Pair.open(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0);
        open.bob.tell(new Command.Abandon());
        assertThat(open.bob.state()).isInstanceOf(Normal.class);
    }
}
