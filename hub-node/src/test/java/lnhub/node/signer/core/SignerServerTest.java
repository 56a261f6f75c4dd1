package lnhub.node.signer.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import lnhub.node.Await;
import lnhub.node.signer.client.SignerClient;
import lnhub.node.signer.wire.Call;
import lnhub.node.signer.wire.Frame;
import lnhub.node.signer.wire.OperatorCall;
import lnhub.node.signer.wire.OperatorClient;
import lnhub.node.signer.wire.OperatorReply;
import lnhub.node.signer.wire.Reply;
import lnhub.node.signer.wire.TlsFiles;
import lnhub.node.signer.wire.Wire;
import lnhub.ops.access.SignerCertificates;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.SignerStatus;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.CommitmentSpec;
import lnhub.protocol.transactions.CommitmentTerms;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.PerCommitment;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wallet.LocalWalletSigner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may ask the signer what, and how it answers. */
@Tag("ci")
class SignerServerTest extends SignerFixture {
    private static final LocalChannelSigner CHANNEL_KEYS = new LocalChannelSigner(KEYS.channelKeys(CHANNEL));

    @Test
    void aRefusalDoesNotEndTheListAndIsCounted() throws IOException {
        SignerClient client = connect(start().serving().server().address());
        List<SignerRequest> harmless = List.of(new SignerRequest.GetKeys(), new SignerRequest.GetPoint(3));

        List<SignerAnswer> answers = Await.get(client.ask(CHANNEL,
                List.of(harmless.getFirst(), new SignerRequest.RevokeLocalCommitment(0), harmless.getLast())));

        assertThat(List.of(answers.getFirst(), answers.getLast())).isEqualTo(CHANNEL_KEYS.answer(harmless));
        assertRefused(answers.get(1), Rule.KNOWN_CHANNEL);
        assertThat(Await.get(client.ask(CHANNEL, harmless))).isEqualTo(CHANNEL_KEYS.answer(harmless));
        SignerStatus status = Await.value("the count", () -> client.status().filter(now -> !now.refusals().isEmpty()));
        assertThat(status.refusals()).isEqualTo(Map.of("known-channel", 1L));
        assertThat(status.lastRefusal().orElseThrow().refused()).isEqualTo(answers.get(1));
    }

    @Test
    void anExceptionInARuleOrInSigningIsARefusal() throws IOException {
        Running signer = start().serving();
        SignerClient client = connect(signer.server().address());
        signer.chain().isWallet = _ -> {
            throw new IllegalStateException("a bug\n");
        };

        assertThat(Await.get(client.ask(new WalletRequest.Reserve(new OutPoint(Bytes32.ZEROES, 0), 1,
                List.of(new TransactionOutput(1, Bytes.EMPTY)))))).isEqualTo(new SignerAnswer.Refused(
                Rule.KNOWN_CHANNEL, "the request is malformed: java.lang.IllegalStateException: a bug?"));
        assertRefused(Await.get(client.ask(CHANNEL, List.of(new SignerRequest.GetPoint(-1)))).getFirst(),
                Rule.KNOWN_CHANNEL);
        assertGranted(client.ask(reserve(1, 1)));
        assertThat(signer.chain().closed).hasValue(0);
    }

    @Test
    void aMalformedCallIsRefusedAndTheStreamGoesOn() throws IOException {
        ManagedChannel channel = TlsFiles.connect(start().serving().server().address(), hubFiles.forClient(), 1 << 20);
        closing(channel::shutdownNow);
        Map<Long, Reply> replies = new ConcurrentHashMap<>();
        ClientCall<Frame, Frame> stream = channel.newCall(Wire.CALLS, CallOptions.DEFAULT);
        Metadata headers = new Metadata();
        headers.put(Wire.HELLO, Wire.hello(NODE, NETWORK));
        stream.start(new ClientCall.Listener<>() {
            @Override
            public void onMessage(Frame frame) {
                replies.put(frame.id(), Wire.REPLY.decode(frame.body()));
            }
        }, headers);
        stream.request(2);

        stream.sendMessage(new Frame(1, new byte[] {1, 2, 3, 4, 5}));
        stream.sendMessage(new Frame(2, Wire.CALL.encode(new Call.GetStatus())));

        Await.until("both replies", () -> replies.size() == 2);
        assertRefused(((Reply.Malformed) replies.get(1L)).refused(), Rule.KNOWN_CHANNEL);
        assertThat(replies.get(2L)).isInstanceOf(Reply.Current.class);
    }

    @Test
    void aRequestThatWaitsForBitcoindHoldsUpNoOther() throws IOException {
        Running signer = start().serving();
        SignerClient client = connect(signer.server().address());
        CompletableFuture<Map<OutPoint, TransactionOutput>> bitcoind = new CompletableFuture<>();
        signer.chain().outputs = _ -> Await.get(bitcoind);
        List<OutPoint> inputs = List.of(new OutPoint(Bytes32.ZEROES, 1), new OutPoint(Bytes32.ZEROES, 2));
        TransactionOutput output = new TransactionOutput(10_000, Bytes.fromHex("0014" + "00".repeat(20)));
        WalletRequest spend = new WalletRequest.SignTransaction(new UnsignedTransaction(2,
                inputs.stream().map(input -> new UnsignedTransaction.Input(input, 0)).toList(), List.of(output), 0),
                IntStream.range(0, 2).mapToObj(i -> new WalletRequest.OwnInput(i, 10_000,
                        new WalletRequest.KeyPath(0, i, false))).toList(), List.of(), Optional.empty());

        CompletableFuture<SignerAnswer> slow = client.ask(spend);
        assertGranted(client.ask(reserve(9, 1)));
        assertThat(slow).isNotDone();

        bitcoind.completeExceptionally(new IllegalStateException("bitcoind is away"));
        assertRefused(Await.get(slow), Rule.KNOWN_INPUTS);

        signer.chain().outputs = _ -> Map.of(inputs.getFirst(), output, inputs.getLast(), output);
        assertThat(Await.get(client.ask(spend))).isEqualTo(new LocalWalletSigner(KEYS.seed(), false).answer(spend));
    }

    @Test
    void moreCallsThanTheSignerKeepsOpenAreAllAnswered() throws IOException {
        Running signer = start().serving();
        SignerClient client = connect(signer.server().address());
        int calls = 2 * Wire.MAX_OPEN_CALLS;

        IntStream.range(0, calls).mapToObj(i -> client.ask(reserve(i, 1))).toList()
                .forEach(SignerFixture::assertGranted);

        assertThat(feeBudget(signer).usedSat()).isEqualTo(calls);
    }

    @Test
    void nothingIsDecidedBeforeTheChainHasCaughtUp() throws IOException {
        Chain chain = new Chain();
        chain.caughtUp = new CompletableFuture<>();
        Running signer = start(database, chain);
        signer.decisions();
        try (SignerClient client = connect(signer.server().address())) {
            CompletableFuture<SignerAnswer> answer = client.ask(reserve(1, 5));

            assertThat(Await.holds("an answer", Duration.ofMillis(600), answer::isDone)).isFalse();
            assertThat(operate(signer, new OperatorCall.GetStatus()).whyNotServing().orElseThrow())
                    .contains("catching up");
            assertThat(feeBudget(signer).usedSat()).isZero();

            chain.caughtUp.complete(null);
            assertGranted(answer);
        }
    }

    @Test
    void onlyTheSignersOwnCertificateOperatesIt() throws IOException {
        Running signer = start().serving();
        SignerClient client = connect(signer.server().address());
        WalletRequest expensive = reserve(1, POLICY.dailyFeeBudgetSat() + 7);
        OperatorCall approve = new OperatorCall.Approve(true, 7);

        for (OperatorCall call : List.of(approve, new OperatorCall.Resume(), new OperatorCall.ListChannels())) {
            assertThatThrownBy(() -> OperatorClient.call(signer.server().address(), hubFiles, call))
                    .hasMessageEndingWith("only the signer's own certificate may do this");
        }
        assertRefused(Await.get(client.ask(expensive)), Rule.DAILY_FEE_BUDGET);
        assertThatThrownBy(() -> operate(signer, new OperatorCall.Approve(true, -1))).hasMessageEndingWith("not -1");

        assertThat(operate(signer, approve).status().orElseThrow().accounts().feeBudget().limitSat())
                .isEqualTo(POLICY.dailyFeeBudgetSat() + 7);
        assertGranted(client.ask(expensive));
    }

    @Test
    void aHubWithAnotherCertificateNodeOrNetworkIsTurnedAway() throws Exception {
        List<InetSocketAddress> address = List.of(start().serving().server().address());
        SignerCertificates foreign = SignerCertificates.generate(TlsFiles.SERVER_NAME, Instant.now());
        TlsFiles stranger = write("stranger", foreign, foreign.hub());

        assertThatThrownBy(() -> OperatorClient.call(address.getFirst(),
                new TlsFiles(hubFiles.ca(), stranger.certificate(), stranger.key()), new OperatorCall.GetStatus()))
                .isInstanceOf(IOException.class).hasMessageNotContaining("own certificate");
        assertThat(mismatch(new SignerClient(address, stranger, NODE, NETWORK))).contains("does not fit this hub");
        assertThat(mismatch(new SignerClient(address, hubFiles, CHANNEL_KEYS.fundingKey(), NETWORK)))
                .contains("it signs for node " + NODE);
        assertThat(mismatch(new SignerClient(address, hubFiles, NODE, "mainnet"))).contains("on regtest");
    }

    @Test
    void aHubCannotPassForTheSigner() throws IOException {
        SignerServer impostor = closing(new SignerServer(start().serving().core(),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), hubFiles));

        assertThat(mismatch(connect(impostor.address()))).contains("does not fit this hub");
    }

    private static String mismatch(SignerClient client) {
        try (client) {
            CompletableFuture<SignerAnswer> answer = client.ask(reserve(1, 1));
            String mismatch = Await.value("the mismatch", client::mismatch);
            assertThat(answer).isNotDone();
            return mismatch;
        }
    }

    private static void assertRefused(SignerAnswer answer, Rule rule) {
        assertThat(answer).isInstanceOfSatisfying(SignerAnswer.Refused.class,
                refused -> assertThat(refused.rule()).as(refused.reason()).isEqualTo(rule));
    }

    @Test
    void aHubThatFillsItsMemoryIsTurnedAwayWhileBlocksAreStillConnected() throws IOException {
        maxStateBytes = 1_000;
        Running signer = start().serving();
        SignerClient client = connect(signer.server().address());
        AtomicInteger input = new AtomicInteger();
        Await.until("the signer to be full", () -> {
            client.ask(reserve(input.incrementAndGet(), 1));
            return signer.core().whyNotServing().isPresent();
        });

        Await.until("the hub to be turned away", () -> client.status().isEmpty());
        Await.get(signer.decisions().decide(rules -> rules.connect(7, Bytes32.ZEROES, List.of())));
        OperatorReply reply = operate(signer, new OperatorCall.GetStatus());
        assertThat(reply.whyNotServing().orElseThrow()).contains("outgrown the heap");
        assertThat(reply.status().orElseThrow().accounts().height()).isEqualTo(7);

        signer.close();
        Running restarted = start();
        Await.until("it to be full still", () -> restarted.core().whyNotServing().orElse("").contains("outgrown"));
        restarted.close();
        maxStateBytes = 1_000_000;
        assertGranted(connect(start().server().address()).ask(reserve(0, 1)));
    }

    @ParameterizedTest(name = "signed by the peer: {0}")
    @ValueSource(booleans = {true, false})
    void ourCommitmentNeedsThePeersSignature(boolean byPeer) throws IOException {
        ChannelKeys ours = KEYS.channelKeys(CHANNEL);
        ChannelKeys peer = KEYS.channelKeys(new ChannelRef(Bytes32.fromHex("08".repeat(32))));
        ChannelParams params = new ChannelParams(CHANNEL, CHANNEL.value(), NODE, NODE, false, false,
                CommitmentFormat.ANCHORS, side(ours), side(peer), 3, true, Bytes.EMPTY);
        FundingOutput funding = new FundingOutput(new OutPoint(Bytes32.ZEROES, 0), 1_000_000,
                ours.funding().publicKey(), peer.funding().publicKey());
        CommitmentTerms terms = new CommitmentTerms(params.localCommitment(funding), ours.basepoints(),
                peer.basepoints(), 0, new CommitmentSpec(0, 1_000_000_000, 253, List.of()));
        Signature signature = Secp256k1.sign(terms.build(PerCommitment.point(ours.commitmentSeed(), 0)).sighash(),
                (byPeer ? peer : ours).funding());

        List<SignerAnswer> answers = Await.get(connect(start().server().address()).ask(CHANNEL, List.of(
                new SignerRequest.AddChannel(params, funding, 0, 253, NODE),
                new SignerRequest.ValidateLocalCommitment(terms, List.of(), signature, List.of()))));

        assertThat(answers).filteredOn(SignerAnswer.Refused.class::isInstance)
                .map(answer -> ((SignerAnswer.Refused) answer).rule())
                .isEqualTo(byPeer ? List.of() : List.of(Rule.PEER_SIGNATURE));
    }

    private static SideParams side(ChannelKeys keys) {
        return new SideParams(keys.basepoints(), 354, Long.MAX_VALUE, 0, 1, POLICY.minToSelfDelay(), 30,
                Optional.empty());
    }
}
