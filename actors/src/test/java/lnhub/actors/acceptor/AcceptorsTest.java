package lnhub.actors.acceptor;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import lnhub.actors.acceptor.Acceptors.Acceptor;
import lnhub.actors.api.Updates;
import lnhub.actors.cluster.TestMember;
import lnhub.actors.rpc.FakeWallet;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.FundeeTerms;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.OpenChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Programs at one process of a node, and peers at another one. */
@Tag("proof")
@Timeout(300)
class AcceptorsTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final FundeeTerms NONE = FundeeTerms.AS_ALWAYS;

    private List<TestMember> processes;
    private Acceptors ofPrograms;
    private Acceptors ofPeers;
    private TestProbe<Void> probe;
    private int peers;

    /** What a program was asked. */
    private static final class Program implements Updates<AcceptorRequest> {
        private final BlockingQueue<AcceptorRequest> asked = new LinkedBlockingQueue<>();
        private final CompletableFuture<Throwable> end = new CompletableFuture<>();
        private final Acceptor acceptor;

        Program(Acceptors acceptors) {
            this.acceptor = acceptors.accept(this);
        }

        @Override
        public void next(AcceptorRequest request) {
            asked.add(request);
        }

        @Override
        public void completed() {
            throw new AssertionError("only the program ends it");
        }

        @Override
        public void failed(Throwable cause) {
            end.complete(cause);
        }

        /** To the question about this channel; others came before. */
        void answer(Bytes32 id, boolean accept, String error, FundeeTerms terms) throws InterruptedException {
            AcceptorRequest request = asked.poll(60, TimeUnit.SECONDS);
            while (!request.id().equals(id)) {
                request = asked.poll(60, TimeUnit.SECONDS);
            }
            acceptor.answer(new AcceptorResponse(id, accept, error, Optional.empty(), terms));
        }
    }

    @BeforeEach
    void start() {
        processes = TestMember.start(2);
        FakeWallet wallet = new FakeWallet();
        ofPrograms = Acceptors.start(processes.getFirst().system(), ChannelPolicy.DEFAULT, wallet::scriptOf);
        ofPeers = Acceptors.start(processes.getLast().system(), ChannelPolicy.DEFAULT, wallet::scriptOf);
        probe = processes.getLast().kit().createTestProbe();
    }

    @AfterEach
    void stop() {
        processes.forEach(TestMember::close);
    }

    private static OpenChannel open(Bytes32 id) {
        return open(id, Features.of(Features.STATIC_REMOTEKEY, Features.ANCHORS));
    }

    private static OpenChannel open(Bytes32 id, Features type) {
        PublicKey key = TestStates.PEER;
        return new OpenChannel(Bytes32.ZEROES, id, 100_000, 0, 354, 100_000_000, 1_000, 1, 1_000, 144, 30, key, key,
                key, key, key, key, 1, ChannelTlvs.opening(Optional.empty(), type));
    }

    private Bytes32 nextId() {
        return Hashes.sha256(("peer " + ++peers).getBytes());
    }

    private CompletableFuture<Verdict> judge(Bytes32 id) {
        return ofPeers.judge(TestStates.PEER, open(id)).toCompletableFuture();
    }

    private static Verdict get(CompletableFuture<Verdict> verdict) throws Exception {
        return verdict.get(60, TimeUnit.SECONDS);
    }

    /** Until the other process has heard of it. */
    private Program connected() {
        Program program = new Program(ofPrograms);
        probe.awaitAssert(SOON, () -> {
            judge(nextId());
            assertThat(program.asked).isNotEmpty();
            return null;
        });
        return program;
    }

    private Verdict answered(Program program, boolean accept, String error, FundeeTerms terms) throws Exception {
        Bytes32 id = nextId();
        CompletableFuture<Verdict> verdict = judge(id);
        program.answer(id, accept, error, terms);
        return get(verdict);
    }

    @Test
    void aProgramIsToldOfZeroFeeCommitments() {
        Program program = connected();
        Bytes32 id = nextId();
        ofPeers.judge(TestStates.PEER, open(id, Features.of(Features.ZERO_FEE_COMMITMENTS)));
        probe.awaitAssert(SOON, () -> assertThat(program.asked).filteredOn(request -> request.zeroFee())
                .singleElement().matches(request -> request.id().equals(id) && !request.anchors()));
    }

    @Test
    void aPeerWaitsForTheWordOfAProgramAtAnotherProcess() throws Exception {
        assertThat(get(judge(nextId()))).as("nobody is there to decide").isEqualTo(Verdict.ACCEPTED);
        Program program = connected();
        assertThat(program.asked.element()).satisfies(request -> {
            assertThat(request.nodeId()).isEqualTo(TestStates.PEER);
            assertThat(request.fundingSat()).isEqualTo(100_000);
            assertThat(request.anchors()).isTrue();
            assertThat(request.zeroConf()).isFalse();
        });
        FundeeTerms terms = new FundeeTerms(200, 5_000, 50_000_000, 20, 1_000, 6);
        assertThat(answered(program, true, "", terms)).isEqualTo(new Verdict.Accepted(terms, Optional.empty()));
        assertThat(answered(program, false, "too small", NONE)).isEqualTo(new Verdict.Refused("too small"));
        assertThat(answered(program, false, "", NONE)).isEqualTo(Verdict.REJECTED);
        assertThat(answered(program, true, "but", NONE)).as("as lnd has it").isEqualTo(Verdict.REJECTED);
        assertThat(answered(program, true, "", new FundeeTerms(0, 20_001, 0, 0, 0, 0))).isEqualTo(Verdict.REJECTED);
        CompletableFuture<Verdict> open = judge(nextId());
        program.acceptor.cancel();
        assertThat(get(open)).as("it left without a word").isEqualTo(Verdict.REJECTED);
        probe.awaitAssert(SOON, () -> assertThat(judge(nextId())).isCompletedWithValue(Verdict.ACCEPTED));
        assertThat(program.end).isNotDone();
    }

    @Test
    void allProgramsMustAcceptAndAgree() throws Exception {
        List<Program> programs = List.of(connected(), connected());
        FundeeTerms delay = new FundeeTerms(200, 0, 0, 0, 0, 0);
        FundeeTerms depth = new FundeeTerms(0, 0, 0, 0, 0, 5);
        FundeeTerms other = new FundeeTerms(300, 0, 0, 0, 0, 0);
        assertThat(both(programs, delay, depth)).isEqualTo(
                new Verdict.Accepted(new FundeeTerms(200, 0, 0, 0, 0, 5), Optional.empty()));
        assertThat(both(programs, delay, other)).isEqualTo(Verdict.REJECTED);
        Bytes32 id = nextId();
        CompletableFuture<Verdict> verdict = judge(id);
        programs.getFirst().answer(id, true, "", NONE);
        programs.getLast().answer(id, false, "no", NONE);
        assertThat(get(verdict)).isEqualTo(new Verdict.Refused("no"));
    }

    private Verdict both(List<Program> programs, FundeeTerms first, FundeeTerms second) throws Exception {
        Bytes32 id = nextId();
        CompletableFuture<Verdict> verdict = judge(id);
        programs.getFirst().answer(id, true, "", first);
        programs.getLast().answer(id, true, "", second);
        return get(verdict);
    }

    /** Strangers can ask for any number of channels, and the program may be asleep. */
    @Test
    void whoeverDoesNotAnswerInTimeRefusesAndOnlySoManyWait() throws Exception {
        Program program = connected();
        List<CompletableFuture<Verdict>> all = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            all.add(judge(nextId()));
        }
        assertThat(get(all.getLast())).isEqualTo(new Verdict.Refused("too many others want to open a channel"));
        for (CompletableFuture<Verdict> verdict : all) {
            assertThat(get(verdict)).isInstanceOf(Verdict.Refused.class);
        }
        assertThat(answered(program, true, "", NONE)).as("those before have given up").isEqualTo(Verdict.ACCEPTED);
    }
}
