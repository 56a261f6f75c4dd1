package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.OpenChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a peer sees when the operator opens or closes a channel. */
class OperatorOrdersTest {
    private static final String TAPROOT = "5120abababababababababababababababababababababababababababababababab";

    private static Pair open(boolean upfront, boolean anySegwit) {
        Pair pair = new Pair();
        pair.features = new Command.PeerFeatures(anySegwit, upfront, true, true);
        return pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
    }

    private static Command closeTo(String script) {
        return new Command.Close(OptionalInt.empty(), OptionalInt.empty(), Optional.of(Bytes.fromHex(script)));
    }

    /** Core Lightning wants half of its estimate for 100 blocks. */
    @ParameterizedTest
    @CsvSource({"1000, 1000", "2500, 2500", "6250, 3906", "50000, 31250"})
    void openChannelPaysWhatCoreLightningAsksFor(int estimatePerKw, int openingPerKw) {
        Pair pair = new Pair();
        pair.alice.node.feeratePerKw = estimatePerKw;
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0);
        assertThat(pair.alice.sent(OpenChannel.class).getFirst().feeratePerKw()).isEqualTo(openingPerKw)
                .isGreaterThanOrEqualTo(estimatePerKw / 2);
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void aConnectedPeerIsToldOfAForceCloseOnce(boolean connected, int errors) {
        Pair pair = Pair.open();
        if (!connected) {
            pair.disconnect();
        }
        pair.alice.tell(new Command.ForceClose("the operator asked for it"));
        pair.alice.tell(new Command.ForceClose("the operator asked again"));
        assertThat(pair.alice.sent(ErrorMessage.class)).hasSize(errors).allSatisfy(error ->
                assertThat(error.channelId()).isEqualTo(pair.alice.commitments().params().channelId()));
        assertThat(pair.alice.wantsDisconnect).as("the other channels go on").isFalse();
    }

    @Test
    void aDeliveryAddressIsPaidAlsoAfterARestart() {
        Pair pair = open(false, true);
        pair.alice.tell(closeTo(TAPROOT));
        pair.alice.crash();
        pair.reconnect();
        pair.exchange();
        Closing agreed = (Closing) pair.alice.state();
        assertThat(ChainTransaction.parse(agreed.transaction()).outputs()).map(TransactionOutput::scriptPubkey)
                .contains(Bytes.fromHex(TAPROOT)).doesNotContain(agreed.funded().params().closeScript());
        assertThat(agreed.funded().localShutdownFirst()).contains(true);
        assertThat(((Live) pair.bob.state()).funded().localShutdownFirst()).contains(false);
    }

    @ParameterizedTest
    @CsvSource({"true, true, " + TAPROOT + ", upfront shutdown script", "false, false, " + TAPROOT + ", P2WPKH",
        "false, true, 76a914abababababababababababababababababababab88ac, P2WPKH"})
    void aDeliveryAddressThatThePeerWouldRefuseIsNotSent(boolean upfront, boolean anySegwit, String script,
            String why) {
        Pair pair = open(upfront, anySegwit);
        assertThat(pair.alice.tell(closeTo(script)).effects()).singleElement().asString().contains(why);
        assertThat(((Live) pair.alice.state()).funded().localShutdown()).isEmpty();
    }
}
