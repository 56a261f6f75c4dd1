package lnhub.actors.acceptor;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.Optional;
import lnhub.actors.api.Updates;
import lnhub.actors.cluster.TestMember;
import lnhub.actors.rpc.FakeWallet;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.FundeeTerms;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A peer chooses the id by which a program answers, and hears when the time for that answer is over. */
@Timeout(300)
class LateYesForAnotherChannelTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Bytes32 ID = TestStates.bytes32(7);

    @Test
    void letsNobodyIn() {
        try (TestMember process = TestMember.start(1).getFirst()) {
            TestProbe<Verdict> peers = process.kit().createTestProbe();
            ActorRef<AcceptorMessage> stream = process.kit().spawn(AcceptorStream.create(new SlowProgram(),
                    new AnswerCheck(ChannelPolicy.DEFAULT, new FakeWallet()::scriptOf)));
            stream.tell(new AcceptorMessage.Question(request(TestStates.PEER, 10_000_000), peers.ref()));
            stream.tell(new AcceptorMessage.TooLate(ID));
            peers.expectMessage(SOON, Verdict.REJECTED);

            stream.tell(new AcceptorMessage.Question(request(TestStates.key(9), 100_000), peers.ref()));
            stream.tell(answered(true)); // to the first
            stream.tell(answered(false)); // to the second

            assertThat(peers.receiveMessage(SOON)).isInstanceOf(Verdict.Refused.class);
        }
    }

    private static AcceptorRequest request(PublicKey peer, long fundingSat) {
        return new AcceptorRequest(peer, Bytes32.ZEROES, ID, fundingSat, 0, 354, 100_000_000, 1_000, 1, 1_000, 144, 30,
                1, true, false, false, false);
    }

    private static AcceptorMessage answered(boolean accept) {
        return new AcceptorMessage.Answered(
                new AcceptorResponse(ID, accept, "", Optional.empty(), FundeeTerms.AS_ALWAYS));
    }

    private static final class SlowProgram implements Updates<AcceptorRequest> {
        @Override
        public void next(AcceptorRequest request) {
        }

        @Override
        public void completed() {
        }

        @Override
        public void failed(Throwable cause) {
        }
    }
}
