package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.ChannelSigner;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelAnnouncement;
import org.junit.jupiter.api.Test;

/**
 * Bob answers the open_channel of the hub, Alice, with her own basepoints, and her channel_ready with her own point.
 * His commitment has the scripts of hers then, and only the amounts tell them apart: those she loses with her data.
 */
class MirroredKeysOfALostChannelTest {
    private static final long BOB_SAT = 1_000;

    private final SimLedger ledger = new SimLedger(1_000);
    private final ChainedPair chained = ChainedPair.open(ledger, TestWallet.AMPLE, TestNode.shortDelay(), pair -> {
        pair.bob.node.signing = own -> new Mirror(own, pair.alice.node.signer(pair.alice.ref));
        pair.opened(CommitmentFormat.ANCHORS, ChainedPair.CAPACITY_SAT, BOB_SAT * 1000);
    });

    @Test
    void herBalanceIsTakenFromACommitmentOfHisThatLooksLikeHers() {
        End before = chained.alice.end;
        before.tell(new Command.ChangeFeerate(before.commitments().feeratePerKw() + 100));
        chained.pair.exchange();
        assertThat(before.commitments().remote().number()).isEqualTo(1);
        chained.pair.disconnect();
        End restored = new End(before.node, new Journal(before.ref, before.node), chained.pair.bob.node);
        chained.alice = new ChainEnd(restored, ledger, chained.book);
        chained.alice.tell(new Command.Restore(before.commitments().params(), before.commitments().funding().output(),
                Optional.empty(), 1));

        chained.bob.tell(new Command.ForceClose("the peer asks for it"));
        chained.bob.mute = true;
        chained.mineUntilClosed(chained.alice, 300);

        assertThat(chained.gainedSat(chained.alice)).as("what she has got when she forgets the channel")
                .isGreaterThan(ChainedPair.CAPACITY_SAT * 99 / 100);
    }

    /** He has none of her secrets, and repeats only what she has said before. */
    private record Mirror(ChannelSigner own, ChannelSigner hers) implements ChannelSigner {
        @Override
        public Basepoints basepoints() {
            Basepoints heard = hers.basepoints();
            return new Basepoints(heard.revocation(), heard.payment(),
                    heard.delayedPayment(), own.basepoints().htlc());
        }

        @Override
        public PublicKey commitmentPoint(long number) {
            return (number == 1 ? hers : own).commitmentPoint(number);
        }

        @Override
        public Bytes32 commitmentSecret(long number) {
            return own.commitmentSecret(number);
        }

        @Override
        public PublicKey fundingKey() {
            return own.fundingKey();
        }

        @Override
        public CommitmentSignatures signRemoteCommitment(Commitment commitment) {
            return own.signRemoteCommitment(commitment);
        }

        @Override
        public Signature signLocalCommitment(Commitment commitment) {
            return own.signLocalCommitment(commitment);
        }

        @Override
        public Signature signSplice(SharedTransaction splice, FundingOutput funding) {
            return own.signSplice(splice, funding);
        }

        @Override
        public Signature signClosing(ClosingTransaction closing) {
            return own.signClosing(closing);
        }

        @Override
        public Signature signAnnouncement(ChannelAnnouncement announcement) {
            return own.signAnnouncement(announcement);
        }

        @Override
        public Signature signClaim(ClaimTransaction transaction, int input) {
            return own.signClaim(transaction, input);
        }
    }
}
