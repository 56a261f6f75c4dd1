package lnhub.protocol.channel.limits;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.FundeeTerms;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateFee;
import org.junit.jupiter.api.Test;

/**
 * A funder pays his reserve as a fee, and puts the rest into dust under a lower rate that he takes back before he
 * signs. Nothing that a peer sends may end in an exception: he could keep the channel restarting.
 */
class CommitmentWithoutOutputsTest {
    /** As so small a channel has them from before slots had a price, or by the operator's wish. */
    private static final FundeeTerms ALL_SLOTS = new FundeeTerms(0, 0, 0, 483, 0, 0);

    @Test
    void aSignatureForACommitmentWithoutOutputsFailsTheChannel() {
        Pair pair = new Pair();
        pair.alice.node.feeratePerKw = 2_500;
        pair.bob.terms = ALL_SLOTS;
        pair.opened(CommitmentFormat.ANCHORS, 20_000, 0);
        Bytes32 channelId = pair.bob.commitments().params().channelId();
        pair.bob.receive(new UpdateFee(channelId, 253, TlvStream.EMPTY));
        for (int payment = 1; payment <= 50; payment++) {
            pair.payUnchecked(pair.alice, payment, 350_000);
            pair.deliver(pair.alice);
        }
        pair.bob.receive(new UpdateFee(channelId, pair.bob.commitments().feeratePerKw(), TlvStream.EMPTY));
        Expect.fails(pair.bob, new CommitmentSigned(channelId, Unfunded.NONE, List.of(), TlvStream.EMPTY),
                "no output");
    }

    /** What we remove leaves his commitment first. */
    @Test
    void soDoesOursForOneWhoseLastOutputWasAnHtlcThatWeFail() {
        Pair pair = new Pair();
        pair.alice.node.feeratePerKw = 2_500;
        pair.bob.terms = ALL_SLOTS;
        pair.opened(CommitmentFormat.ANCHORS, 20_000, 0);
        pair.hold = true;
        pair.pay(pair.alice, 100, 400_000);
        pair.exchange();
        pair.alice.propose(new Update.Fee(253));
        for (int payment = 1; payment <= 50; payment++) {
            pair.payUnchecked(pair.alice, payment, 350_000);
        }
        pair.alice.propose(new Update.Fee(pair.bob.commitments().feeratePerKw()));
        pair.alice.wire.forEach(update -> pair.bob.receive(End.decode(update)));
        pair.bob.receive(Signed.commitment(
                pair.alice.commitments().proposing(pair.alice.entity.link.proposed(), List.of()),
                pair.alice.node.signer(pair.alice.ref), View.REMOTE_NEXT));
        pair.bob.tell(new Command.Settle(0, new Settlement.Rejected(Relay.BUSY.encode()), Optional.empty()));
        Expect.failed(pair.bob, pair.bob.tell(new Command.Sign()));
    }
}
