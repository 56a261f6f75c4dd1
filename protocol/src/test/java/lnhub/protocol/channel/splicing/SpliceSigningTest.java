package lnhub.protocol.channel.splicing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SplicedPair;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.AnnouncementSignatures;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.SpliceTlvs;
import lnhub.protocol.wire.StartBatch;
import lnhub.protocol.wire.TxAbort;
import lnhub.protocol.wire.TxSignatures;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What must be there before our tx_signatures leaves, and what holds once it has. Bob signs first. */
class SpliceSigningTest {
    private final SplicedPair channel = new SplicedPair();
    private final SplicedPair.Side alice = channel.alice;
    private final SplicedPair.Side bob = channel.bob;

    @BeforeEach
    void begin() {
        alice.spliceIn(1_000_000);
    }

    @Test
    void nothingIsSignedBeforeTheBackupHasTheCandidate() {
        bob.prepares = false;
        channel.exchange();
        assertThat(bob.end.sent(CommitmentSigned.class)).isEmpty();
        assertThat(bob.end.sent(TxSignatures.class)).isEmpty();

        bob.chain.tell(new Command.SpliceUnprepared(channel.fundings.getLast().txid(), "the disk is full"));
        channel.exchange();

        assertThat(alice.refusal()).contains("cannot be signed now").doesNotContain("disk");
        Expect.healthy(channel.pair);
    }

    @Test
    void txSignaturesIsBindingAndComesWithThePeersCommitment() {
        CommitmentSigned signed = channel.exchangeUntil(alice, CommitmentSigned.class);
        bob.preparing.ifPresent(_ -> bob.prepare());
        assertThat(bob.end.sent(TxSignatures.class)).isEmpty();

        Decision decision = bob.end.tell(new Command.FromPeer(signed));

        assertThat(((Decision.Recorded) decision).events()).hasAtLeastOneElementOfType(
                Event.SpliceCommitmentsReceived.class);
        assertThat(decision.effects()).singleElement().isInstanceOfSatisfying(Effect.SendBinding.class,
                send -> assertThat(send.message()).isInstanceOf(TxSignatures.class));
    }

    @Test
    void aWrongSignatureOfTheCommitmentAbortsTheSplice() {
        CommitmentSigned signed = channel.exchangeUntil(alice, CommitmentSigned.class);
        alice.end.wire.clear();

        bob.end.receive(Records.with(signed, "signature", bob.funded().funding().signature()));
        channel.exchange();

        assertThat(bob.end.sent(TxSignatures.class)).isEmpty();
        assertThat(alice.refusal()).contains("invalid signature");
        Expect.healthy(channel.pair);
    }

    @Test
    void aWrongSignatureOfTheFundingInputFailsTheChannel() {
        TxSignatures theirs = channel.exchangeUntil(bob, TxSignatures.class);

        Expect.fails(alice.end, Records.with(theirs, "tlvs",
                SpliceTlvs.ofSharedSignature(bob.funded().funding().signature())), "shared_input_signature");
        assertThat(alice.end.sent(TxSignatures.class)).isEmpty();
    }

    /** The splice weighs some 1,000 units, of which 108 are the witness of Alice's UTXO. */
    @ParameterizedTest(name = "a key of {0} bytes")
    @CsvSource({"33, false", "70, false", "130, true", "3000, true"})
    void heavyWitnessesRaiseAnAlertAndTheCandidateStays(int bytes, boolean alerted) {
        TxSignatures theirs = channel.exchangeUntil(alice, TxSignatures.class);
        alice.end.wire.clear();
        bob.end.receive(Records.with(theirs, "witnesses", List.of(UnsignedTransaction.encodeWitness(
                List.of(Bytes.wrap(new byte[72]), Bytes.wrap(new byte[bytes]))))));
        bob.chain.react();

        assertThat(bob.chain.alerts).hasSize(alerted ? 1 : 0).allMatch(text -> text.contains("not the agreed 1000"));
        channel.mine(6);
        assertThat(bob.funded().funding().outPoint()).isEqualTo(channel.fundings.getLast());
    }

    private void lockAndAnnounce() {
        channel.exchange();
        for (SplicedPair.Side side : channel.sides()) {
            side.end.entity.state = new Normal(side.funded().with(Records.with(side.end.commitments(), "params",
                    Records.with(side.funded().params(), "announced", true))));
        }
        channel.mine(6);
    }

    @ParameterizedTest(name = "the peer lacks them: {0}")
    @ValueSource(booleans = {false, true})
    void announcementSignaturesAreRepeatedOnlyWhenAskedAndAfterTxSignatures(boolean lacks) {
        lockAndAnnounce();
        alice.spliceOut(100_000);
        channel.exchangeUntil(bob, TxSignatures.class);
        assertThat(channel.sides()).allMatch(side -> side.funded().funding().remoteAnnouncement().isPresent());
        if (lacks) {
            bob.end.entity.state = new Normal(bob.funded().with(bob.end.commitments()
                    .with(Records.with(bob.funded().funding(), "remoteAnnouncement", Optional.empty()))));
        }
        channel.sides().forEach(side -> side.end.sent.clear());

        channel.reconnect();

        for (SplicedPair.Side side : channel.sides()) {
            assertThat(side.end.sent.stream().takeWhile(message -> !(message instanceof TxSignatures)))
                    .noneMatch(AnnouncementSignatures.class::isInstance);
            assertThat(side.end.sent(AnnouncementSignatures.class).isEmpty()).isEqualTo(!lacks);
            assertThat(side.funded().funding().remoteAnnouncement()).isPresent();
        }
    }

    @Test
    void repeatedAnnouncementSignaturesAreAnsweredOnceOnAConnection() {
        lockAndAnnounce();
        AnnouncementSignatures theirs = bob.end.sent(AnnouncementSignatures.class).getLast();
        channel.reconnect();
        alice.end.sent.clear();

        alice.end.receive(theirs);
        alice.end.receive(theirs);

        assertThat(alice.end.sent(AnnouncementSignatures.class)).hasSize(1);
    }

    @Test
    void anAbortAfterOurSignaturesFailsTheChannel() {
        channel.exchangeUntil(bob, TxSignatures.class);

        Expect.fails(bob.end, TxAbort.of(bob.funded().params().channelId(), ""), "after our tx_signatures");
    }

    @Test
    void aReplacementMayBeAbortedOnceItsRivalIsDeep() {
        channel.exchange();
        alice.bump();
        channel.exchangeUntil(bob, TxSignatures.class);
        channel.chain.mine(3);

        bob.end.receive(TxAbort.of(bob.funded().params().channelId(), ""));

        assertThat(bob.end.state()).isInstanceOf(Normal.class);
        assertThat(bob.end.commitments().fundings()).extracting(Funding::outPoint)
                .isEqualTo(channel.fundings.subList(0, 2));
    }

    @Test
    void aBatchWithoutOneOfTheCandidatesFailsTheChannel() {
        channel.exchange();
        channel.pair.pay(alice.end, 1, 20_000_000);
        channel.exchangeUntil(alice, StartBatch.class);
        alice.end.wire.remove();

        Expect.fails(bob.end, (CommitmentSigned) End.decode(alice.end.wire.remove()), "no commitment_signed for");
    }
}
