package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.CommitmentSigned;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A channel from lnd may be from an old copy: it publishes no commitment until its peer or the operator vouches. */
class ImportedChannelTest {
    private static final long AMOUNT = 50_000_000;
    private static final long TWO_DAYS_MS = 48 * 3_600_000L;

    private final Pair pair = Pair.open();
    private final End hub = pair.alice;
    /** The peer's first commitment. */
    private final Bytes revoked = commitmentOf(pair.bob);

    static Stream<Named<Consumer<ImportedChannelTest>>> reasonsToForceClose() {
        return Stream.of(
                Named.of("the operator asks", test -> test.hub.tell(new Command.ForceClose("test"))),
                Named.of("the peer repeats an error for days", test -> {
                    for (int day = 0; day < 3; day++) {
                        test.hub.tell(new Command.Connected(TestNode.FEATURES));
                        test.hub.tell(new Command.PeerError("unknown channel"));
                        test.hub.node.nowMs += TWO_DAYS_MS;
                    }
                }),
                Named.of("the peer has lost its data", test -> {
                    test.hub.tell(new Command.Connected(TestNode.FEATURES));
                    test.hub.receive(ChannelReestablish.zeros(test.hub.commitments().params().channelId(),
                            test.pair.bob.node.signer(test.pair.bob.ref).commitmentPoint(0)));
                }),
                Named.of("a reorganisation removes a breach", test -> {
                    test.hub.tell(new Command.OutputSpent(test.pair.funding, test.revoked, TestNode.HEIGHT,
                            Onions.hash(9)));
                    test.hub.tell(new Command.BlocksUndone(TestNode.HEIGHT));
                    test.hub.tell(new Command.PayDebts());
                }));
    }

    @ParameterizedTest
    @MethodSource("reasonsToForceClose")
    void nothingOfOursIsPublishedBeforeThePeerAgrees(Consumer<ImportedChannelTest> reason) {
        importState(pay(1));
        Bytes ours = commitmentOf(hub);
        reason.accept(this);

        assertThat(published()).doesNotContain(ours);
        assertThat(hub.sent).noneMatch(CommitmentSigned.class::isInstance);
    }

    @ParameterizedTest
    @MethodSource("reasonsToForceClose")
    void theOperatorCanVouchForTheState(Consumer<ImportedChannelTest> reason) {
        importState(pay(1));
        Bytes ours = commitmentOf(hub);
        hub.tell(new Command.TrustImport());
        reason.accept(this);

        assertThat(published()).contains(ours);
    }

    @Test
    void thePeersAgreementOutlastsARestart() {
        importState(pay(1));
        pair.reconnect();
        pair.disconnect();
        hub.crash();
        hub.tell(new Command.ForceClose("test"));

        assertThat(published()).contains(commitmentOf(hub));
    }

    @Test
    void itPaysBothWaysOnceThePeerAgrees() {
        Commitments imported = pay(1);
        importState(imported);
        pair.reconnect();
        pay(2);
        pair.pay(pair.bob, 3, AMOUNT / 2);
        pair.exchange();

        assertThat(hub.commitments().localMsat()).isEqualTo(imported.localMsat() - AMOUNT / 2);
    }

    @Test
    void anOldCopyIsDataLoss() {
        Commitments old = pay(1);
        pay(2);
        importState(old);
        pair.reconnect();
        List.of(new Command.TrustImport(), new Command.ForceClose("test")).forEach(hub::tell);

        assertThat(hub.state()).isInstanceOf(DataLost.class);
        assertThat(published()).isEmpty();
    }

    @Test
    void aCommitmentThatLndPublishedLaterIsNeverRevokedAndItsOutputIsClaimed() {
        importState(pay(1));
        Bytes ours = commitmentOf(hub);
        hub.tell(new Command.OutputSpentUnconfirmed(pair.funding, ours));
        assertThat(((Live) hub.state()).isLost()).isTrue();
        assertThat(published()).isEmpty();

        hub.tell(new Command.OutputSpent(pair.funding, ours, hub.node.height, Onions.hash(9)));
        hub.node.height += hub.commitments().params().remote().toSelfDelay();
        List.of(new Command.CaughtUp(hub.node.height), new Command.NewBlock(hub.node.height)).forEach(hub::tell);
        hub.sweep();
        assertThat(hub.effects).anyMatch(Effect.PublishClaim.class::isInstance);
    }

    @Test
    void aBreachIsPunishedBeforeThePeerAgrees() {
        importState(pay(1));
        hub.tell(new Command.OutputSpent(pair.funding, revoked, TestNode.HEIGHT, Onions.hash(9)));
        hub.tell(new Command.RevokedHtlcsFound(0, List.of()));
        hub.sweep();

        assertThat(((OnChain) hub.state()).spend()).containsInstanceOf(FundingSpend.Revoked.class);
        assertThat(hub.effects).anyMatch(Effect.PublishClaim.class::isInstance);
    }

    private Commitments pay(long payment) {
        pair.pay(hub, payment, AMOUNT);
        pair.exchange();
        return hub.commitments();
    }

    private void importState(Commitments commitments) {
        pair.disconnect();
        while (hub.journal.size() > 0) {
            hub.journal.forgetLast();
        }
        hub.crash();
        hub.entity.commit(Decision.recorded(Link.DOWN, new Event.Imported(commitments, Optional.empty(), 0)));
        hub.crash();
        hub.effects.clear();
        hub.sent.clear();
    }

    private List<Bytes> published() {
        return Stream.concat(hub.effects(Effect.PublishTx.class).stream().map(Effect.PublishTx::transaction),
                hub.effects(Effect.PublishAgain.class).stream().map(Effect.PublishAgain::transaction)).toList();
    }

    private static Bytes commitmentOf(End end) {
        return Signed.localCommitment(end.commitments(), end.node.signer(end.ref));
    }
}
