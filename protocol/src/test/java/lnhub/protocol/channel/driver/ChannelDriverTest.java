package lnhub.protocol.channel.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.candidates.SpliceRequest;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.kit.CoinSpend;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.SignerMode;
import lnhub.protocol.channel.kit.SplicedPair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TransactionCheck;
import lnhub.protocol.channel.kit.ValidatingSigner;
import lnhub.protocol.channel.splicing.SplicePlan;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is stored and asked of the signer before a channel's messages and transactions leave. Bob is the hub. */
class ChannelDriverTest {
    private static final long AMOUNT_MSAT = 20_000_000;

    private final Pair pair = Pair.open();
    private final DrivenEnd bob = new DrivenEnd(pair, pair.bob);

    @BeforeEach
    void connect() {
        bob.reconnect();
        bob.exchange();
        bob.log.clear();
        bob.requests.clear();
    }

    private void aliceAddsAndSigns(long payment) {
        pair.pay(pair.alice, payment, AMOUNT_MSAT);
        pair.alice.sign();
        bob.receive();
        bob.receive();
    }

    private void bobAdds(long payment) {
        bob.tell(offer(payment));
    }

    private Command offer(long payment) {
        long expiry = TestNode.HEIGHT + 200;
        Bytes onion =
                Onions.build(payment, List.of(Onions.last(pair.alice.node, AMOUNT_MSAT, expiry, payment))).onion();
        return new Command.OfferHtlc(new Offer(new Origin.Local(Onions.hash(payment), payment), 0, AMOUNT_MSAT,
                Onions.hash(payment), expiry, onion));
    }

    // --- writes ---

    @Test
    void ourRevocationAndSignatureShareOneWriteAndOneRequest() {
        aliceAddsAndSigns(1);

        assertThat(bob.log).containsExactly("store CommitmentReceived CommitmentSent",
                "ask ValidateLocalCommitment RevokeLocalCommitment SignRemoteCommitment", "send RevokeAndAck",
                "send CommitmentSigned");
    }

    @Test
    void theSignatureWaitsForUpdatesThatAreQueued() {
        bob.busy = true;
        aliceAddsAndSigns(1);

        assertThat(bob.log).containsExactly("store CommitmentReceived",
                "ask ValidateLocalCommitment RevokeLocalCommitment", "send RevokeAndAck");
    }

    static Stream<Arguments> afterARevocation() {
        return Stream.of(
                row("the peer's signature", DrivenEnd::receive, "store RevocationReceived CommitmentReceived",
                        "ask ValidateRevocation ValidateLocalCommitment RevokeLocalCommitment", "send RevokeAndAck"),
                row("a tick", bob -> bob.tell(new Command.PayDebts()), "store RevocationReceived",
                        "ask ValidateRevocation"),
                row("a crash, after which the peer repeats it", bob -> {
                    bob.crash();
                    bob.reconnect();
                    bob.log.clear();
                    bob.exchange();
                }, "store RevocationReceived CommitmentReceived",
                        "ask ValidateRevocation ValidateLocalCommitment RevokeLocalCommitment", "send RevokeAndAck"));
    }

    private static Arguments row(String name, Consumer<DrivenEnd> action, String... log) {
        return Arguments.of(name, action, List.of(log));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("afterARevocation")
    void thePeersRevocationIsStoredWithWhatFollows(String name, Consumer<DrivenEnd> next, List<String> log) {
        bobAdds(1);
        bob.tell(new Command.Sign());
        pair.deliver(pair.bob);
        pair.deliver(pair.bob);
        pair.alice.sign();
        bob.log.clear();

        bob.receive();
        assertThat(bob.log).isEmpty();
        next.accept(bob);

        assertThat(bob.log).isEqualTo(log);
    }

    static Stream<Arguments> endsOfGathering() {
        return Stream.of(
                row("we sign", bob -> bob.tell(new Command.Sign()), "send RevokeAndAck", "send UpdateAddHtlc",
                        "send CommitmentSigned"),
                row("a tick", bob -> bob.tell(new Command.PayDebts()), "send RevokeAndAck", "send UpdateAddHtlc"),
                row("we force close", bob -> bob.tell(new Command.ForceClose("why")), "send RevokeAndAck",
                        "send UpdateAddHtlc", "send ErrorMessage"),
                row("a new connection gets neither", bob -> bob.tell(new Command.Connected(TestNode.FEATURES)),
                        "send ChannelReestablish"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("endsOfGathering")
    void ourRevocationWaitsWhileUpdatesGather(String name, Consumer<DrivenEnd> end, List<String> sent) {
        LongStream.rangeClosed(1, 40).forEach(payment -> pair.pay(pair.alice, payment, 5_000_000));
        bob.exchange();
        bob.log.clear();

        aliceAddsAndSigns(41);
        bobAdds(42);
        assertThat(bob.driver.link().signing()).isEqualTo(Link.Signing.GATHERING);
        assertThat(bob.log).noneMatch(line -> line.startsWith("send"));
        end.accept(bob);

        assertThat(bob.log).filteredOn(line -> line.startsWith("send")).isEqualTo(sent);
    }

    // --- the signer ---

    @Test
    void nothingOvertakesAMessageThatWaitsForTheSigner() {
        bob.signerIsAway = true;
        aliceAddsAndSigns(1);
        bobAdds(2);
        assertThat(bob.log).containsExactly("store CommitmentReceived CommitmentSent");

        bob.signerIsAway = false;
        bob.run();

        assertThat(bob.log).endsWith("send RevokeAndAck", "send CommitmentSigned", "send UpdateAddHtlc");
    }

    @Test
    void theHostRunsNothingBetweenAKeyRequestAndTheCommandThatLackedTheKey() {
        bob.crash();
        bob.run();
        bob.driver.submit(new Command.ForceClose("why"));

        var ask = (ChannelDriver.Action.AskSigner) bob.driver.next(bob.state(), false);
        assertThat(ask.requests()).allMatch(SignerRequest.GetPoint.class::isInstance);
        bob.driver.answered(bob.state(), pair.bob.node.signer(pair.bob.ref).answer(ask.requests()));

        assertThat(bob.driver.next(bob.state(), false)).isInstanceOf(ChannelDriver.Action.Store.class);
    }

    @Test
    void afterACrashItAsksForTheSame() {
        aliceAddsAndSigns(1);
        List<SignerRequest> before = List.copyOf(bob.requests);
        bob.requests.clear();

        bob.crash();
        bob.reconnect();

        assertThat(bob.requests).filteredOn(request -> !(request instanceof SignerRequest.GetPoint
                || request instanceof SignerRequest.SignAnnouncement)).containsExactlyElementsOf(before);
    }

    @Test
    void aRevocationThatACrashKeptFromTheSignerIsToldAtTheRecovery() {
        aliceAddsAndSigns(1);
        pair.deliver(pair.bob);
        pair.deliver(pair.bob);
        bob.signerIsAway = true;
        bob.receive();
        assertThat(bob.log.getLast()).startsWith("store RevocationReceived");

        bob.crash();
        bob.signerIsAway = false;
        bob.run();

        assertThat(bob.log.getLast()).isEqualTo("ask ValidateRevocation ValidateLocalCommitment");
    }

    @ParameterizedTest(name = "the secret of commitment {0}, right: {1}")
    @CsvSource({"0, true, DataLost", "7, true, DataLost", "7, false, Normal", "281474976710654, false, Normal"})
    void aSecretThatThePeerShowsIsCheckedByItsPoint(long number, boolean right, String state) {
        Bytes32 secret = pair.bob.node.signer(pair.bob.ref).commitmentSecret(right ? number : number - 1);

        bob.submit(new Input.StaleMessage(new ChannelReestablish(pair.bob.commitments().params().channelId(), 1,
                number + 1, secret, pair.alice.node.id, TlvStream.EMPTY)));

        assertThat(bob.state().name()).isEqualTo(state);
        assertThat(bob.requests).allMatch(SignerRequest.GetPoint.class::isInstance);
    }

    // --- a validating signer ---

    private ValidatingSigner validate() {
        ValidatingSigner signer = new ValidatingSigner(pair.bob.node, SignerMode.TIGHT, List.of(bob.state()));
        pair.features = SplicedPair.FEATURES;
        bob.crash();
        connect();
        return signer;
    }

    private static long inFlightMsat(ValidatingSigner signer) {
        return signer.accounts().inFlight().usedSat() * 1000;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            an HTLC,         20000, ask ReserveHtlcs; send UpdateAddHtlc
            a refused HTLC,  19999, ask ReserveHtlcs; store LocalRefused
            a close,             0, ask ApproveDelivery; store ShutdownDecided; send Shutdown""")
    void anApprovalComesBeforeAnythingIsStoredOrSent(String name, long budgetSat, String log) {
        validate().limit("dailyBudgetSat", budgetSat);
        if (name.contains("HTLC")) {
            bobAdds(1);
        } else {
            bob.tell(new Command.Close());
        }

        assertThat(String.join("; ", bob.log)).isEqualTo(log);
    }

    static Stream<Arguments> droppedProposals() {
        return Stream.of(
                row("a disconnect", bob -> bob.tell(new Command.Disconnected()), "store LocalRefused",
                        "ask ReserveHtlcs"),
                row("a crash", bob -> {
                    bob.crash();
                    bob.run();
                }, "ask ValidateLocalCommitment ReserveHtlcs"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("droppedProposals")
    void anHtlcThatIsDroppedUnsignedIsReleased(String name, Consumer<DrivenEnd> drop, List<String> log) {
        ValidatingSigner signer = validate();
        bobAdds(1);
        assertThat(inFlightMsat(signer)).isEqualTo(AMOUNT_MSAT);
        bob.log.clear();
        drop.accept(bob);

        assertThat(bob.log).isEqualTo(log);
        assertThat(inFlightMsat(signer)).isZero();
    }

    @ParameterizedTest(name = "a crash before the signer answers: {0}")
    @ValueSource(booleans = {false, true})
    void aReservedHtlcIsSignedThoughTheSignerHasStopped(boolean crashes) {
        ValidatingSigner signer = validate();
        bobAdds(1);
        signer.stop();
        bob.signerIsAway = true;
        bob.tell(new Command.Sign());
        bob.signerIsAway = false;
        if (crashes) {
            bob.crash();
            bob.reconnect();
        }
        bob.run();

        assertThat(bob.log).contains("send CommitmentSigned");
        assertThat(inFlightMsat(signer)).isEqualTo(AMOUNT_MSAT);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            all fit,          1 2 3,   3, 3,         3
            one is repeated,  1 2 1 3, 3, 2 3,       3
            the last is over, 1 2 3,   2, 3 1 3 2 3, 2""")
    void offersInARowShareAReservation(String name, String payments, int budget, String asked, int proposed) {
        ValidatingSigner signer = validate().limit("dailyBudgetSat", budget * AMOUNT_MSAT / 1000);
        bob.requests.clear();
        Stream.of(payments.split(" ")).map(Long::valueOf).map(this::offer).forEach(bob.driver::submit);
        bob.run();

        assertThat(bob.requests).map(request -> "" + ((SignerRequest.ReserveHtlcs) request).htlcs().size())
                .containsExactly(asked.split(" "));
        assertThat(bob.driver.link().proposed()).hasSize(proposed);
        assertThat(inFlightMsat(signer)).isEqualTo(proposed * AMOUNT_MSAT);
    }

    @Test
    void whatWasReservedAheadIsGivenBackWhenItsOfferIsRefused() {
        ValidatingSigner signer = validate();
        bob.signerIsAway = true;
        Stream.of(offer(1), offer(2)).forEach(bob.driver::submit);
        bob.run();
        bob.signerIsAway = false;
        pair.bob.node.height += 200;
        bob.run();

        assertThat(bob.driver.link().proposed()).isEmpty();
        assertThat(inFlightMsat(signer)).isZero();
    }

    @Test
    void htlcsThatHaveWaitedForASpliceAreApprovedOneByOne() {
        ValidatingSigner signer = validate().limit("dailyBudgetSat", 2 * AMOUNT_MSAT / 1000);
        pair.alice.tell(new Command.Splice(new SpliceRequest(Bytes32.ZEROES, false, SplicedPair.FEERATE,
                SplicePlan.out(CoinSpend.toStranger(100_000), SplicedPair.FEERATE))));
        bob.exchange();
        assertThat(bob.log).containsSubsequence("ask AddSplice", "store SpliceNegotiated");
        LongStream.rangeClosed(1, 3).forEach(this::bobAdds);
        Command prepared = new Command.SplicePrepared(
                pair.alice.last(Effect.PrepareSplice.class).orElseThrow().transaction().sharedOutPoint().txid(),
                List.of());
        pair.alice.tell(prepared);
        bob.tell(prepared);
        bob.receive();
        pair.deliver(pair.bob);
        pair.deliver(pair.bob);
        bob.log.clear();
        bob.receive();

        assertThat(bob.log).containsExactly("ask SignSplice", "ask SignSplice ReserveHtlcs",
                "ask SignSplice ReserveHtlcs", "ask SignSplice ReserveHtlcs", "store SpliceCompleted LocalRefused",
                "send UpdateAddHtlc", "send UpdateAddHtlc");
        assertThat(inFlightMsat(signer)).isEqualTo(2 * AMOUNT_MSAT);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"RevokeLocalCommitment, RevokeAndAck", "SignRemoteCommitment, CommitmentSigned"})
    void aRefusedMessageIsAskedForAgainOverANewConnection(String request, String message) {
        validate();
        bob.refused = asked -> asked.getClass().getSimpleName().equals(request);
        bob.output.clear();
        aliceAddsAndSigns(1);
        assertThat(bob.output).doesNotContain(message);
        assertThat(bob.effects).hasAtLeastOneElementOfType(Effect.Alert.class)
                .hasAtLeastOneElementOfType(Effect.Disconnect.class);

        bob.refused = _ -> false;
        bob.reconnect();
        bob.exchange();
        assertThat(pair.bob.commitments().received().htlcs()).singleElement().matches(Htlc.Received::isCommitted);
    }

    @Test
    void aRefusedCommitmentIsAskedForAgainAtATick() {
        validate();
        bob.refused = SignerRequest.SignLocalCommitment.class::isInstance;
        bob.tell(new Command.ForceClose("why"));
        assertThat(published()).isEmpty();
        assertThat(bob.effects).contains(new Effect.Alert("the signer refuses (known-channel): no"));

        bob.refused = _ -> false;
        bob.tell(new Command.PayDebts());
        assertThat(published()).isNotEmpty();
    }

    // --- transactions ---

    @ParameterizedTest(name = "a crash before the signer answers: {0}")
    @ValueSource(booleans = {false, true})
    void aForceCloseIsStoredBeforeItIsSignedAndAgainBeforeItIsPublished(boolean crashes) {
        bob.signerIsAway = true;
        bob.tell(new Command.ForceClose("why"));
        assertThat(bob.log).containsExactly("store ForceCloseStarted");
        assertThat(published()).isEmpty();

        bob.signerIsAway = false;
        if (crashes) {
            bob.crash();
        }
        bob.tell(new Command.PayDebts());

        assertThat(bob.log).contains("store ClosingAgreed");
        assertThat(published()).isNotEmpty().containsOnly(((OnChain) bob.state()).transaction().orElseThrow());
        TransactionCheck.spendsFunding(published().getFirst(), pair.bob.commitments().funding());

        bob.requests.clear();
        bob.crash();
        bob.tell(new Command.PayDebts());
        assertThat(bob.requests).noneMatch(SignerRequest.SignLocalCommitment.class::isInstance);
    }

    private List<Bytes> published() {
        return bob.effects.stream().flatMap(effect -> switch (effect) {
            case Effect.PublishTx(Bytes transaction) -> Stream.of(transaction);
            case Effect.PublishAgain(Bytes transaction) -> Stream.of(transaction);
            default -> Stream.<Bytes>empty();
        }).toList();
    }

    @ParameterizedTest(name = "a crash before the signer answers: {0}")
    @ValueSource(booleans = {false, true})
    void ourSignatureOfAMutualCloseLeavesOnceTheCloseIsStored(boolean crashes) {
        pair.alice.tell(new Command.Close());
        bob.receive();
        pair.deliver(pair.bob);
        bob.log.clear();
        bob.signerIsAway = true;
        bob.receive();
        assertThat(bob.log).containsExactly("store ClosingSignedSent");

        bob.signerIsAway = false;
        if (crashes) {
            bob.crash();
            bob.reconnect();
        }
        bob.exchange();

        assertThat(bob.log).endsWith("ask SignClosing SignClosing", "store ClosingAgreed", "send ClosingSigned");
        Expect.closed(pair);
    }
}
