package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateAddHtlc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The accountable signal on its way from Alice through Bob to Carol. Records are written as TYPE=HEX. */
class AccountableTest {
    private static final long AMOUNT = 50_000_000;
    private static final long EXPIRY = TestNode.HEIGHT + 300;

    private final TestNode bob = new TestNode(1);
    private final Pair in = open(new TestNode(0), bob, 0);
    private final Pair out = open(bob, new TestNode(2), 1);

    private static Pair open(TestNode funder, TestNode fundee, int channel) {
        Pair pair = new Pair(funder, fundee, channel);
        pair.hold = true;
        return pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 0);
    }

    private static TlvStream records(String text) {
        return new TlvStream(Stream.of(text.split(" ")).filter(record -> !record.isEmpty())
                .map(record -> record.split("=", -1))
                .map(record -> new TlvStream.Tlv(Long.parseLong(record[0]), Bytes.fromHex(record[1]))).toList());
    }

    /** Until the incoming channel asks the outgoing one. */
    private void arrive(String records) {
        bob.relay = TestNode.always(out.alice.ref);
        in.offer(in.alice, 1, AMOUNT + 1_000, EXPIRY + 40, Onions.build(1, List.of(
                Onions.between(bob, out.scid, AMOUNT, EXPIRY), Onions.last(out.bob.node, AMOUNT, EXPIRY, 1))).onion());
        in.bob.receive(Records.with((UpdateAddHtlc) End.decode(in.alice.wire.removeFirst()), "tlvs", records(records)));
        in.exchange();
    }

    private TlvStream forwarded() {
        out.alice.tell(new Command.OfferHtlc(in.bob.last(Effect.OfferTo.class).orElseThrow().offer()));
        return out.alice.sent(UpdateAddHtlc.class).getLast().tlvs();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "none, '', 106823=00",
        "lnd's when not set, 106823=00, 106823=00",
        "lnd's, 106823=07, 106823=07",
        "a value that lnd does not know, 106823=03, 106823=00",
        "an empty one, 106823=, 106823=00",
        "Eclair's, 1=, 1= 106823=00",
        "both among others, 1= 65537=ab 106823=07, 1= 106823=07"})
    void eachEncodingIsRelayedAsItCame(String name, String incoming, String outgoing) {
        arrive(incoming);

        assertThat(forwarded()).isEqualTo(records(outgoing));
    }

    @Test
    void itOutlastsCrashesOfBothChannels() {
        arrive("106823=07");
        in.bob.effects.clear();
        in.bob.crash();
        in.reconnect();
        forwarded();
        out.alice.sign();
        out.alice.crash();
        out.reconnect();

        assertThat(out.alice.sent(UpdateAddHtlc.class)).extracting(UpdateAddHtlc::tlvs)
                .containsExactly(records("106823=07"), records("106823=07"));
    }

    @Test
    void itIsDroppedWhileThePreviousReleaseMayRun() {
        bob.capabilities = new Context.Capabilities(true, true, false);
        arrive("1= 106823=07");

        assertThat(forwarded()).isEqualTo(records("106823=00"));
    }

    @Test
    void ourOwnPaymentLooksLikeAForwardWithoutIt() {
        out.pay(out.alice, 1, AMOUNT);

        assertThat(out.alice.sent(UpdateAddHtlc.class).getLast().tlvs()).isEqualTo(records("106823=00"));
    }
}
