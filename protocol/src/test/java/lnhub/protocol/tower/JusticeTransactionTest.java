package lnhub.protocol.tower;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.SplicedPair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.crypto.XChaCha20Poly1305;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.RevokeAndAck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bob revokes a commitment, and Alice prepares its justice transaction. */
class JusticeTransactionTest {
    private static final int FEERATE = 2_500;
    private static final long CAPACITY_SAT = ChainedPair.CAPACITY_SAT;

    private static SplicedPair channel(long bobSat) {
        return new SplicedPair(pair -> pair.opened(CommitmentFormat.ANCHORS, CAPACITY_SAT, bobSat * 1000));
    }

    private static List<RevokedState> nextRevoked(SplicedPair channel, SplicedPair.Side cheat) {
        channel.pair.pay(channel.alice.end, 1, 2_000_000, TestNode.HEIGHT + 100);
        RevokeAndAck revocation = channel.exchangeUntil(cheat, RevokeAndAck.class);
        return RevokedState.of(channel.peerOf(cheat).end.commitments(), revocation.perCommitmentSecret());
    }

    private static Bytes commitment(End end) {
        return Signed.localCommitment(end.commitments(), end.node.signer(end.ref));
    }

    private static Bytes script(int length) {
        return Bytes.fromHex((length == 22 ? "0014" : "0020") + "77".repeat(length - 2));
    }

    /** The weights are lnd's estimates. Where Alice cheats, Bob has nothing yet. */
    @ParameterizedTest(name = "Bob has {0} sat, Alice cheats: {1}, a script of {2} bytes")
    @CsvSource({"3000000, false, 22, 2, 764", "7000000, false, 34, 2, 812", "0, true, 22, 1, 487"})
    void itSpendsBothBalancesOfTheRevokedCommitment(long bobSat, boolean aliceCheats, int scriptLength, int inputs,
            int weight) {
        SplicedPair channel = channel(bobSat);
        SplicedPair.Side cheat = aliceCheats ? channel.alice : channel.bob;
        End victim = channel.peerOf(cheat).end;
        Bytes revoked = commitment(cheat.end);

        Breach breach = nextRevoked(channel, cheat).getFirst().breach().orElseThrow();
        ClaimTransaction justice = JusticeTransaction.of(breach, script(scriptLength), FEERATE).orElseThrow();

        assertThat(justice.claims()).hasSize(inputs);
        assertThat(justice.feeSat()).isEqualTo(FEERATE * weight / 1000);
        assertThat(justice.lockTime()).isZero();
        assertThat(channel.ledger.publish(List.of(revoked))).isEmpty();
        channel.ledger.mine();
        assertThat(channel.ledger.publish(List.of(justice.signed(victim.node.signer(victim.ref))))).isEmpty();
        assertThat(JusticeBlob.of(breach, script(scriptLength), FEERATE, victim.node.signer(victim.ref),
                Bytes.wrap(new byte[XChaCha20Poly1305.NONCE_SIZE])).orElseThrow().encrypted().length()).isEqualTo(314);
    }

    /** The weight is lnd's estimate for a blob without to_remote. */
    @Test
    void whatATowerLeavesOfOurOwnBalanceIsSweptByTheChannel() {
        SplicedPair channel = channel(3_000_000);
        End victim = channel.alice.end;
        Bytes revoked = commitment(channel.bob.end);
        Breach breach = nextRevoked(channel, channel.bob).getFirst().breach().orElseThrow();
        ClaimTransaction justice = JusticeTransaction.of(breach.withoutOurOutput(), script(22), FEERATE).orElseThrow();
        assertThat(justice.feeSat()).isEqualTo(FEERATE * 487 / 1000);
        channel.pair.disconnect();
        channel.chain.alice.asleepUntil = channel.ledger.height() + 2;
        channel.chain.bob.mute = true;

        assertThat(channel.ledger.publish(List.of(revoked))).isEmpty();
        channel.chain.mine(1);
        assertThat(channel.ledger.publish(List.of(justice.signed(victim.node.signer(victim.ref))))).isEmpty();
        channel.chain.mineUntilClosed(channel.chain.alice, 200);

        assertThat(channel.chain.book.spends(Set.of(new OutPoint(breach.txid(), breach.toLocal().index()))).values())
                .map(spend -> spend.transaction().txid()).containsExactly(justice.txid());
        assertThat(channel.chain.gainedSat(channel.chain.alice)).isEqualTo(breach.toRemote().orElseThrow().amountSat());
    }

    @Test
    void aStateInWhichThePeerHasNoOutputIsNoBreach() {
        SplicedPair channel = channel(0);
        assertThat(nextRevoked(channel, channel.bob)).singleElement().matches(state -> state.breach().isEmpty());
    }

    @Test
    void aFeeThatLeavesDustGivesNoTransaction() {
        SplicedPair channel = channel(0);
        Breach breach = nextRevoked(channel, channel.alice).getFirst().breach().orElseThrow();
        assertThat(JusticeTransaction.of(breach, script(22), breach.toLocal().amountSat() * 1000 / 487)).isEmpty();
    }

    @Test
    void aPendingSpliceHasAStateOnEachFunding() {
        SplicedPair channel = channel(3_000_000);
        channel.bob.spliceIn(1_000_000);
        channel.exchange();
        Commitments bobs = channel.bob.end.commitments();
        List<Bytes32> txids = bobs.fundings().stream().map(funding -> ChainTransaction.parse(Signed
                .localCommitment(bobs.on(funding), channel.bob.end.node.signer(channel.bob.end.ref))).txid()).toList();

        assertThat(nextRevoked(channel, channel.bob)).hasSize(2)
                .extracting(state -> state.breach().orElseThrow().txid()).isEqualTo(txids);
    }

    @Test
    void otherKindsOfChannelHaveNoStates() {
        for (CommitmentFormat format : List.of(CommitmentFormat.STATIC_REMOTE_KEY, CommitmentFormat.ZERO_FEE)) {
            SplicedPair channel = new SplicedPair(format);
            assertThat(nextRevoked(channel, channel.bob)).as("%s", format).isEmpty();
        }
    }
}
