package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.claims.RevokedHtlc;
import org.junit.jupiter.api.Test;

/** The HTLCs of revoked commitments are written apart from their channel's records: a failover can take either. */
class RevokedOverAFailoverTest {
    private static final long AMOUNT = 5_000_000;

    private final Pair pair = Pair.open();
    private final End hub = pair.bob;

    private void payUpTo(int last) {
        pair.checksTransactions = false;
        for (int payment = 1; payment <= last; payment++) {
            pair.pay(pair.alice, payment, AMOUNT);
        }
        pair.exchange();
    }

    /** The table may have the first. The peer has heard nothing of the records that are lost. */
    @Test
    void aChannelThatHasLostRecordsFillsTheSameChunkAgain() {
        payUpTo(RevokedQueue.CHUNK - 1);
        pair.pay(pair.alice, 100, AMOUNT);
        while (!pair.outcomes.containsKey(100L) || !pair.alice.signRequested || !pair.alice.wire.isEmpty()
                || !hub.wire.isEmpty()) {
            assertThat(pair.step()).isTrue();
        }
        pair.alice.sign();
        pair.pay(hub, 101, AMOUNT);
        hub.sign();
        pair.deliver(pair.alice);
        Effect.StoreRevoked first = hub.last(Effect.StoreRevoked.class).orElseThrow();

        hub.journal.forgetLast();
        hub.journal.forgetLast();
        hub.crash();
        hub.effects.clear();
        pair.reconnect();
        assertThat(hub.state()).isInstanceOf(Normal.class);
        assertThat(hub.effects(Effect.StoreRevoked.class)).containsExactly(first);
    }

    /** The table may have the first, by a write that has waited out the failover: it has to take this one too. */
    @Test
    void aPeerThatRepeatsInAnotherOrderMakesItAnotherChunk() {
        Effect.StoreRevoked first = loseARevocationAndHearTheSignatureFirst(1);
        pair.exchange();

        assertThat(hub.state()).isInstanceOf(Normal.class);
        assertThat(hub.commitments().isQuiet()).isTrue();
        Effect.StoreRevoked second = hub.last(Effect.StoreRevoked.class).orElseThrow();
        assertThat(second.firstIndex()).isEqualTo(first.firstIndex());
        assertThat(second.htlcs().getLast()).isNotIn(first.htlcs());
    }

    @Test
    void theLateAnswerToAChunkOfLostRecordsForgetsNothingElse() {
        Effect.StoreRevoked first = loseARevocationAndHearTheSignatureFirst(2);
        RevokedHtlc other = hub.debts().revoked().pending().getLast();
        assertThat(other).isNotIn(first.htlcs());

        hub.tell(new Command.RevokedStored(RevokedQueue.CHUNK));
        pair.reconnect();

        assertThat(Stream.concat(hub.debts().revoked().pending().stream(),
                hub.effects(Effect.StoreRevoked.class).stream().flatMap(chunk -> chunk.htlcs().stream())))
                .as("what a penalty will find").contains(other);
    }

    /** @param ours HTLCs that the revocation ends @return the chunk that it had filled */
    private Effect.StoreRevoked loseARevocationAndHearTheSignatureFirst(int ours) {
        payUpTo(RevokedQueue.CHUNK - ours);
        untilThePeerRevokesOursAwayAndSignsItsOwnAway(ours);
        pair.deliver(pair.alice);
        Effect.StoreRevoked lost = hub.last(Effect.StoreRevoked.class).orElseThrow();

        hub.journal.forgetLast();
        hub.crash();
        hub.effects.clear();
        pair.disconnect();
        pair.connect();
        pair.deliver(pair.alice);
        pair.deliver(hub);
        pair.alice.wire.add(pair.alice.wire.remove());
        pair.deliver(pair.alice);
        return lost;
    }

    private void untilThePeerRevokesOursAwayAndSignsItsOwnAway(int ours) {
        pair.hold = true;
        pair.pay(pair.alice, 100, AMOUNT);
        for (int payment = 101; payment <= 100 + ours; payment++) {
            pair.pay(hub, payment, AMOUNT);
        }
        pair.exchange();
        pair.hold = false;
        for (End end : List.of(pair.alice, hub)) {
            pair.settle(end);
            end.sign();
        }
        deliverAll(pair.alice);
        deliverAll(hub);
        deliverAll(pair.alice);
        hub.sign();
        deliverAll(hub);
        pair.alice.sign();
    }

    private void deliverAll(End from) {
        while (!from.wire.isEmpty()) {
            pair.deliver(from);
        }
    }
}
