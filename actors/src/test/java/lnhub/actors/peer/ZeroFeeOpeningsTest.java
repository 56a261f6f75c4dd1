package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import lnhub.actors.chain.Wallet;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.OpenChannel;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a new channel gets zero-fee commitments, and what is said when it does not. */
@Tag("ci")
class ZeroFeeOpeningsTest extends PeerFixture {
    private static final long RESERVE_SAT = 500;
    private static final long FUNDING_SAT = 1_000;

    /** Ours is "late" when the setting is off in the connection's process. Without a balance the wallet fails. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # ours | theirs | demanded | confirmed | PSBT | outcome
        on   | 23 41 |          | 1500 | false | ZERO_FEE
        on   | 40    |          | 1500 | false | ZERO_FEE
        on   | 41    | ZERO_FEE |  500 | true  | ZERO_FEE
        on   | 23 41 | ANCHORS  | 1500 | false | ANCHORS
        on   | 23 41 |          | 1499 | false | ANCHORS
        on   | 23 41 |          |  499 | true  | ANCHORS
        on   | 23 41 |          |      | false | ANCHORS
        on   | 23    |          | 1500 | false | ANCHORS
        off  | 23 41 |          | 1500 | false | ANCHORS
        late | 23 41 |          | 1500 | false | ANCHORS
        on   | 23 41 | ZERO_FEE | 1499 | false | have 499 sat confirmed, and its fee reserve with this channel is 500
        on   | 23 41 | ZERO_FEE |      | false | the wallet does not tell its balance: closed
        on   | 23    | ZERO_FEE | 1500 | true  | the peer does not offer zero_fee_commitments
        off  | 23 41 | ZERO_FEE | 1500 | false | hub.channel.zero-fee-commitments is off
        late | 23 41 | ZERO_FEE | 1500 | false | connect again
        off  | 41    |          | 1500 | false | is off; the peer does not offer option_anchors
        """)
    void aChannelOfOurs(String ours, String theirs, CommitmentFormat demanded, Long confirmedSat, boolean psbt,
            String outcome) {
        zeroFee = new ZeroFeeOpenings(() -> !ours.equals("off"), () -> RESERVE_SAT, () -> 0, () -> confirmedSat == null
                ? CompletableFuture.failedStage(new IllegalStateException("closed"))
                : CompletableFuture.completedStage(new Wallet.Balance(confirmedSat, 9_000, 9_000, 0)));
        peer = spawn(TestStates.key(7));
        Features features = bits(theirs);
        peer.tell(new PeerCommand.Connected(connection.ref(), features, InitMessages.channelFeatures(features,
                InitMessages.offered(ours.equals("on"))),
                new PeerCommand.Address("127.0.0.1", 9735), true));
        TestProbe<Effect.Outcome> operator = kit.createTestProbe();
        PeerCommand.Open open = new PeerCommand.Open(new OpenRequest(FUNDING_SAT, 0, true),
                demanded != CommitmentFormat.ZERO_FEE && features.supports(Features.ANCHORS),
                demanded != CommitmentFormat.ANCHORS, Optional.empty(), operator.ref());

        peer.tell(psbt ? new PeerCommand.OpenUnfunded(open) : open);

        if (outcome.contains(" ")) {
            assertThat(operator.expectMessageClass(Effect.Outcome.Refused.class, SOON).reason()).contains(outcome);
        } else {
            assertThat(order().format()).hasToString(outcome);
        }
    }

    private Command.Open order() {
        Command order = ((ChannelCommand.Ask) channel.fishForMessage(SOON, heard -> heard instanceof ChannelCommand.Ask
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore()).getLast()).command();
        return order instanceof Command.OpenUnfunded unfunded ? unfunded.open() : (Command.Open) order;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # offered | channel_type | reserve | confirmed | refusal
        true  | 40    | 500 | 500 |
        true  | 12 22 | 500 |   0 |
        true  | 40    | 500 | 499 | not accepted at the moment
        true  | 40 46 | 500 | 499 | not accepted at the moment
        true  | 40    |   0 |   0 | not accepted at the moment
        false | 40    | 500 | 500 | does not offer
        """)
    void aPeersChannelIsJudgedWithoutAskingTheWallet(boolean offered, String type, long reserveSat, long confirmedSat,
            String refusal) {
        ZeroFeeOpenings openings = new ZeroFeeOpenings(() -> offered, () -> reserveSat, () -> confirmedSat, () -> {
            throw new AssertionError("the wallet was asked");
        });
        Optional<String> said = openings.refusal(new OpenChannel(Bytes32.ZEROES, UNKNOWN, 100_000, 0, 354, 100_000_000,
                1_000, 1, 0, 144, 30, PEER, PEER, PEER, PEER, PEER, PEER, 0,
                ChannelTlvs.opening(Optional.empty(), bits(type))));
        assertThat(said.isPresent()).isEqualTo(refusal != null);
        said.ifPresent(text -> assertThat(text).contains(refusal).doesNotContainPattern("\\d"));
    }

    /** Also with the setting off: we may still have such a channel with it. */
    @Test
    void aPeerMayRequireTheFeature() {
        assertThat(InitMessages.refusal(new Init(bits("40 45"), List.of(), TlvStream.EMPTY), null)).isEmpty();
    }

    private static Features bits(String numbers) {
        return Features.of(Stream.of(numbers.split(" ")).mapToInt(Integer::parseInt).toArray());
    }
}
