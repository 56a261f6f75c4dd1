package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.actors.api.Refused.Code;
import lnhub.actors.api.Subscription;
import lnhub.actors.chain.Tip;
import lnhub.actors.directory.ClosingTransactions;
import lnhub.actors.news.ChannelNews;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Event;
import lnhub.protocol.claims.FundingSpend;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What is told as it happens. */
@Timeout(120)
class NewsTest extends HubFixture {
    private static Tip block(int height) {
        return new Tip(height, FakeChain.tipAt(height).hash());
    }

    @Test
    void theBestBlockComesFirstAndThenEachThatFollows() throws Exception {
        RecordedUpdates<Tip> blocks = new RecordedUpdates<>();
        Subscription following = hub.blocks.blocks(Optional.empty(), blocks);
        blocks.expect(block(FakeChain.HEIGHT));
        hub.feeds.blocks().tell(FakeChain.tipAt(FakeChain.HEIGHT));
        hub.feeds.blocks().tell(FakeChain.tipAt(FakeChain.HEIGHT + 1));
        blocks.expect(block(FakeChain.HEIGHT + 1));
        following.cancel();
        assertThat(hub.feeds.blocks().isWanted()).isFalse();
    }

    @Test
    void whoHasMissedBlocksIsToldOfThem() throws Exception {
        hub.chain.with(593).with(594).with(595).with(596).with(597).with(598).with(599);
        RecordedUpdates<Tip> blocks = new RecordedUpdates<>();
        hub.blocks.blocks(Optional.of(block(597)), blocks);
        blocks.expect(block(598), block(599), block(600));
        RecordedUpdates<Tip> abandoned = new RecordedUpdates<>();
        hub.blocks.blocks(Optional.of(new Tip(598, TestStates.HASH)), abandoned);
        abandoned.expect(block(593), block(594), block(595), block(596), block(597), block(598), block(599),
                block(600));
        hub.chain.reachable = false;
        RecordedUpdates<Tip> unknown = new RecordedUpdates<>();
        hub.blocks.blocks(Optional.of(block(597)), unknown);
        unknown.expectRefused(Code.UNAVAILABLE, "the chain cannot be asked");
    }

    @Test
    void theLifeOfAChannelIsTold() throws Exception {
        RecordedUpdates<ChannelNews> events = new RecordedUpdates<>();
        hub.startLog();
        hub.channelQueries.events(events);
        hub.show(1, TestStates.awaitingSignature(1));
        hub.show(1, TestStates.awaitingReady(1));
        ChannelState open = hub.show(1, TestStates.normal(1));
        hub.show(1, TestStates.withOutgoing(open, 30_000_000));
        hub.show(1, open, false);
        events.expect(new ChannelNews.Pending(TestStates.funding(1)));
        assertThat(events.next(ChannelNews.Opened.class).channel().ref()).isEqualTo(TestStates.ref(1));
        events.expect(new ChannelNews.Active(TestStates.funding(1), true),
                new ChannelNews.Active(TestStates.funding(1), false));
        ChannelState spent = hub.show(1, open.apply(TestStates.spent(TestStates.spender(1), 599,
                new FundingSpend.Unknown("none that we know"))));
        assertThat(ClosingTransactions.confirmed(events.next(ChannelNews.Closed.class).channel())).satisfies(closed -> {
            assertThat(closed.kind()).isEqualTo("REMOTE_FORCE");
            assertThat(closed.height()).isEqualTo(599);
            assertThat(closed.txid()).isEqualTo(TestStates.spender(1).txid());
        });
        events.expect(new ChannelNews.Active(TestStates.funding(1), false));
        hub.show(1, spent.apply(new Event.ChannelClosed(FakeChain.HEIGHT)));
        events.expect(new ChannelNews.Resolved(TestStates.funding(1), true));
        hub.show(2, TestStates.awaitingReady(2));
        hub.show(2, TestStates.awaitingReady(2).apply(new Event.FundingAbandoned("too late")));
        events.expect(new ChannelNews.Pending(TestStates.funding(2)),
                new ChannelNews.Resolved(TestStates.funding(2), false));
    }
}
