package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.file.Path;
import java.util.List;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.psbt.Psbt;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program publishes what pays for channel 2 through another process than it has shown it to, or after a restart. */
class UnpublishedFundingTest {
    private static final ChannelParams PARAMS = TestStates.params(2);

    @TempDir
    private Path folder;

    private static Bytes funding(long feeSat) {
        List<TransactionOutput> outputs =
                List.of(new TransactionOutput(TestStates.CAPACITY_SAT, TestStates.output(1).scriptPubkey()),
                        new TransactionOutput(9_000_000 - TestStates.CAPACITY_SAT - feeSat, TestStates.CLOSE_SCRIPT));
        return FakeSigner.sign(Psbt.of(new UnsignedTransaction(2, List.of(), outputs, 0))
                .spending(TestStates.funding(9), -3, new TransactionOutput(9_000_000, FakeSigner.SCRIPT))
                .toSign(List.of(0)));
    }

    private static ChannelState signedFor(Bytes transaction) {
        OutPoint funding = ChainTransaction.parse(transaction).outPoint(0);
        Event.FundingCreatedSent sent = (Event.FundingCreatedSent) TestStates.normalEvents(2).getFirst();
        ChannelParams p = PARAMS;
        return ChannelState.NEW.apply(new Event.FundingCreatedSent(new ChannelParams(p.ref(),
                ChannelParams.channelId(funding), p.localNodeId(), p.remoteNodeId(), true, p.announced(), p.format(),
                p.local(), p.remote(), p.minimumDepth(), p.anySegwit(), p.closeScript()),
                TestStates.output(funding, TestStates.CAPACITY_SAT),
                sent.opened(), Bytes.EMPTY)).apply(TestStates.normalEvents(2).get(1));
    }

    private static void assertNotPublished(TestHub hub, Bytes transaction, String why) {
        Throwable refusal = catchThrowable(() -> TestHub.get(hub.transactions.publish(transaction, "")));
        assertThat(hub.chain.published).as("what no commitment of ours spends").isEmpty();
        assertThat(refusal).hasMessageContaining(why);
    }

    /** The peer has signed and then sent an error, so the channel was waiting for its close. */
    @Test
    void aChannelThatWasAbandonedWhileItWasClosingIsNotPaid() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            hub.startLog();
            ChannelState closing = hub.show(2, hub.show(2, signedFor(funding(1_000)))
                    .apply(new Event.ForceCloseStarted("the peer sent an error", funding(0))));
            hub.show(2, closing.apply(new Event.FundingAbandoned(Closed.GIVEN_UP)));
            hub.awaitLogged(2, 3);
            assertNotPublished(hub, funding(1_000), "was given up");
        }
    }

    @Test
    void aHigherFeeIsNotPublishedWhileTheChannelWakesUp() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            hub.startLog();
            hub.show(2, signedFor(funding(1_000)));
            hub.awaitLogged(2, 1);
        }
        try (TestHub restarted = new TestHub(folder)) {
            restarted.awake = false;
            assertNotPublished(restarted, funding(10_000), "still waking up");
            restarted.show(2, signedFor(funding(1_000)));
            assertNotPublished(restarted, funding(10_000), "has not signed");
            TestHub.get(restarted.transactions.publish(funding(1_000), ""));
            assertThat(restarted.chain.published).hasSize(1);
        }
    }

    /** The peer has refused to sign, and the process was killed before any row: a survivor finds it in the journal. */
    @Test
    void aChannelThatEndedBeforeItsFirstRowIsNotPaid() throws Exception {
        try (TestHub survivor = new TestHub(folder)) {
            survivor.chain.prunedBelow = FakeChain.HEIGHT - 10;
            survivor.startLog();
            // Closed is the same with and without the peer's signature.
            survivor.show(2, signedFor(funding(1_000)).apply(new Event.FundingAbandoned("the peer refused: no")));
            survivor.awaitLogged(2, 1);
            assertNotPublished(survivor, funding(1_000), "was given up");
        }
    }
}
