package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.FundeeTerms;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.AcceptChannel;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.OpenChannel;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;

/**
 * A peer hands our open_channel back as its own, and from then on all that either channel says to the other one. Both
 * keys of the funding are ours then, and he has none. He changes nothing but where the other side is to be paid.
 */
class ChannelWithItselfTest {
    private static final Bytes OURS = Bytes.fromHex("0014" + "11".repeat(20));
    private static final Bytes HIS = Bytes.fromHex("0014" + "66".repeat(20));
    private static final TlvStream PAYING_HIM =
            ChannelTlvs.opening(Optional.of(HIS), Opening.channelType(CommitmentFormat.ANCHORS));

    private final TestNode hub = new TestNode(0);
    private final TestNode thief = new TestNode(1);
    private final Pair pair = new Pair();

    /** Each end would take the output at our address for its own, and the other one for the peer's. */
    @Test
    void twoEndsThatCloseToOneAddressDoNotSignHalfAway() {
        open();
        long feeSat = ClosingTransaction.weight(OURS, HIS) * hub.feeratePerKw / 1000;
        long halfMsat = (Pair.CAPACITY_SAT - feeSat) / 2 * 1000;
        // He has these from a channel of his and gets them back over another: no signature covers an onion.
        for (long payment = 1; payment <= 4; payment++) {
            pair.pay(pair.alice, payment, halfMsat / 4);
            pair.exchange();
        }
        assertThat(pair.bob.commitments().localMsat()).isEqualTo(halfMsat);

        pair.bob.tell(new Command.FromPeer(
                new Shutdown(pair.bob.commitments().params().channelId(), HIS, TlvStream.EMPTY)));
        relay();

        assertThat(List.of(pair.alice, pair.bob).stream().flatMap(end -> end.effects(Effect.PublishTx.class).stream())
                .map(Effect.PublishTx::transaction).filter(raw -> !raw.equals(Pair.FUNDING_TX))
                .flatMap(raw -> ChainTransaction.parse(raw).outputs().stream())
                .filter(output -> output.scriptPubkey().equals(HIS)).map(TransactionOutput::amountSat))
                .as("paid to him, who has put nothing in").isEmpty();
    }

    private void open() {
        pair.alice = new End(hub, new Journal(hub.ref(0), hub), thief);
        pair.bob = new End(hub, new Journal(hub.ref(1), hub), thief);
        pair.connect();
        pair.alice.tell(new Command.Open(pair.alice.ref, thief.id, Bytes32.fromHex("01".repeat(32)),
                Pair.CAPACITY_SAT, 0, false, CommitmentFormat.ANCHORS, OURS));
        OpenChannel open = (OpenChannel) End.decode(pair.alice.wire.remove());
        pair.bob.tell(new Command.Accept(pair.bob.ref, new TestNode(2).id, Records.with(open, "tlvs", PAYING_HIM),
                OURS, FundeeTerms.AS_ALWAYS));
        pair.alice.receive(Records.with((AcceptChannel) End.decode(pair.bob.wire.remove()),
                "tlvs", PAYING_HIM));
        pair.fund();
        pair.exchange();
        pair.alice.tell(new Command.FundingDeep(pair.scid));
        pair.bob.tell(new Command.FundingDeep(pair.scid));
        pair.exchange();
    }

    private void relay() {
        while (!pair.alice.wire.isEmpty() || !pair.bob.wire.isEmpty()) {
            End from = pair.alice.wire.isEmpty() ? pair.bob : pair.alice;
            Message said = End.decode(from.wire.remove());
            pair.peerOf(from).receive(
                    said instanceof Shutdown it ? new Shutdown(it.channelId(), HIS, it.tlvs()) : said);
        }
    }
}
