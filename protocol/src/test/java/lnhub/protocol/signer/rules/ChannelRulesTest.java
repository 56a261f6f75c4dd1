package lnhub.protocol.signer.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.transactions.CommitmentTerms;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single requests about a channel, beside those by which {@link DishonestHub} steals. */
class ChannelRulesTest extends RulesFixture {

    @ParameterizedTest(name = "features {0}, chain {1}, extra {2}: {3}")
    @CsvSource({"'', 00, '', ", "01, 00, '', KNOWN_CHANNEL", "'', 01, '', KNOWN_CHANNEL", "'', 00, 00, KNOWN_CHANNEL"})
    void anAnnouncementHasNoFieldOfAnotherLength(String features, String chainByte, String extra, Rule refusal) {
        PublicKey key = funded.funding.output().localKey();
        Signature blank = Unsigned.BLANK;
        assertThat(refusal(hub.ask(funded.ref, new SignerRequest.SignAnnouncement(new ChannelAnnouncement(blank, blank,
                blank, blank, new Features(Bytes.fromHex(features)), Bytes32.fromHex(chainByte.repeat(Bytes32.SIZE)),
                ShortChannelId.of(1_001, 0, 0), key, key, key, key, Bytes.fromHex(extra)))))).isEqualTo(refusal);
    }

    @ParameterizedTest(name = "{0} sat/kw: {1}")
    @CsvSource({"5000, ", "5001, FEERATE", "-1, KNOWN_CHANNEL"})
    void aFeerateThatWePayHasALimit(int feeratePerKw, Rule refusal) {
        assertThat(refusal(hub.ask(funded.ref, new SignerRequest.ApproveFeerate(feeratePerKw)))).isEqualTo(refusal);
    }

    @ParameterizedTest(name = "{0} sat/kw: {1}")
    @CsvSource({"250, ", "249, FEERATE"})
    void aCommitmentPaysWhatIsRelayed(int feeratePerKw, Rule refusal) {
        assertThat(refusal(accepted.setFeerate(feeratePerKw))).isEqualTo(refusal);
    }

    @ParameterizedTest(name = "{0} sat: {1}")
    @CsvSource({"354, ", "353, CHANNEL_LIMITS"})
    void ourCommitmentHasNoDustOutput(long dustLimitSat, Rule refusal) {
        assertThat(refusal(openings.open(false, 0, Openings.withSide("local", "dustLimitSat", dustLimitSat))
                .isPresent())).isEqualTo(refusal);
    }

    @ParameterizedTest(name = "{0} from the latest: expected {1}")
    @CsvSource({"-1, true", "2, false"})
    void aFormerHostIsRefusedWithoutAnAlert(int ahead, boolean expected) {
        assertThat(forward(100_000).end(true)).isTrue();
        long number = funded.remote.number + ahead;
        CommitmentTerms terms = funded.terms(Side.REMOTE, number, funded.remote.latest, funded.funding).orElseThrow();
        for (SignerRequest request : List.of(
                new SignerRequest.ReserveHtlcs(number, List.of(funded.htlc(true, 1_000, hub.newPaymentHash()))),
                new SignerRequest.SignRemoteCommitment(terms, List.of(), terms.holder().htlc()))) {
            assertThat(refusal(hub.ask(funded.ref, request))).isEqualTo(Rule.NEXT_COMMITMENT);
            assertThat(hub.lastRefusal.orElseThrow().isExpected()).isEqualTo(expected);
        }
    }

    @Test
    void aSpliceIsLockedOnlyOnceItIsBuried() {
        Splicings splices = new Splicings(hub);
        Splicings.Splice splice = splices.spliceOut(funded, 10_000, AttackKeys.RECEIVE);
        SignerRequest lock = new SignerRequest.LockSplice(splice.transaction().unsigned().txid());
        assertThat(refusal(splices.add(splice) && hub.ask(funded.ref, lock))).isEqualTo(Rule.BURIED_FUNDING);
        assertThat(splices.complete(splice) && hub.ask(funded.ref, lock)).isTrue();
    }

    @Test
    void theOperatorClosesAChannelWithoutTheHubAndThePeer() {
        assertThat(forward(100_000).end(true)).isTrue();
        signer.restart();
        Unsigned.LocalCommitment latest = signer.rules().latestCommitment(accepted.ref).orElseThrow();
        assertThat(latest.signedByPeer().terms().spec().toHolderMsat()).isEqualTo(1000 * accepted.ourSat());
        assertThat(hub.chain.confirm(latest.signed(
                latest.requests().stream().map(request -> signer.answer(accepted.ref, request)).toList()))).isPresent();
        assertThat(refusal(accepted.setFeerate(500))).isEqualTo(Rule.REVOKED_OR_PUBLISHED);
        hub.ledger.mine(AttackedSigner.BURIED_DEPTH);
        assertThat(signer.rules().latestCommitment(accepted.ref)).isEmpty();
    }
}
