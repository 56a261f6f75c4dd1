package lnhub.routing.gossip;

import static lnhub.routing.gossip.Party.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Graph;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Channels whose funding block is pruned cost a forger nothing. */
class UncheckedChannelsTest {
    private static final Party US = Party.of(1);
    private static final Party A = Party.of(2);
    private static final Party B = Party.of(3);
    private static final Party FORGER = Party.of(4);
    private static final Party ACCOMPLICE = Party.of(5);
    /** Room for eight channels between two pairs of nodes, five of them unchecked. */
    private static final GossipRules RULES = new GossipRules(Party.CHAIN, US.id(), 10, 600, 100, 6, 20_480);

    private NetworkView view = NetworkView.of(RULES, Graph.EMPTY);

    private static ShortChannelId id(int number) {
        return ShortChannelId.of(700_000 + number, 1, 0);
    }

    private void announces(int number, Party one, Party other) {
        view = ((Outcome.NeedsFunding) view.receive(one.announces(id(number), other), Party.HEIGHT)).view();
    }

    private void take(Outcome outcome) {
        view = outcome instanceof Outcome.Accepted accepted ? accepted.view() : view;
    }

    private void unchecked(int number) {
        announces(number, FORGER, ACCOMPLICE);
        take(view.fundingPruned(id(number), NOW));
    }

    private void checked(int number) {
        announces(number, A, B);
        take(view.fundingAnswered(id(number), Optional.of(A.funds(B)), NOW));
    }

    @Test
    void atTheCapANewcomerIsRefusedAndNotAskedForAgain() {
        for (int number = 9; number >= 4; number--) {
            unchecked(number);
        }
        assertThat(view.graph().channels()).extracting(Channel::shortChannelId)
                .containsExactly(id(5), id(6), id(7), id(8), id(9));
        assertThat(view.lacks(id(4))).isFalse();
        take(VerifiedGossip.unchecked(view, FORGER.announces(id(3), ACCOMPLICE), List.of(), NOW));
        assertThat(view.graph().uncheckedCount()).isEqualTo(5);
    }

    @Test
    void inAFullGraphTheyGiveWayAndDisplaceNone() {
        for (int number = 0; number < 5; number++) {
            unchecked(number);
        }
        for (int number = 10; number < 19; number++) {
            checked(number);
        }
        unchecked(5);
        assertThat(view.graph().channels()).hasSize(9).allMatch(Channel::isChecked);
        assertThat(view.graph().uncheckedCount()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"1000, 1", "900000001, 900001", "10000000000000, 10000000000", "10000000000001, 0"})
    void theCapacityIsTheLargestHtlcUpToAHundredBitcoin(long maximumMsat, long capacitySat) {
        unchecked(0);
        take(view.receive(FORGER.updates(id(0), ACCOMPLICE, NOW, new RelayPolicy(0, 1, 40, 1, maximumMsat), true),
                NOW));
        assertThat(view.graph().channel(id(0)).orElseThrow().capacitySat()).isEqualTo(capacitySat);
    }

    @Test
    void aMembersCheckedChannelReplacesAnUncheckedOneButNotTheOtherWayRound() {
        unchecked(0);
        take(VerifiedGossip.channel(view, A.announces(id(0), B), Party.CAPACITY_SAT, List.of(), NOW));
        take(VerifiedGossip.unchecked(view, FORGER.announces(id(0), ACCOMPLICE), List.of(), NOW));
        take(VerifiedGossip.unchecked(view, A.announces(id(0), B), List.of(), NOW));
        assertThat(view.graph().channel(id(0)).filter(Channel::isChecked).map(Channel::announcement))
                .contains(A.announces(id(0), B));
        assertThat(view.graph().node(FORGER.id())).isEmpty();
    }

    @Test
    void aNodeHasACheckedChannelOnlyWhileItHasOne() {
        announces(0, A, FORGER);
        take(view.fundingPruned(id(0), NOW));
        assertThat(view.graph().hasCheckedChannel(A.id())).isFalse();
        checked(1);
        assertThat(view.graph().hasCheckedChannel(A.id())).isTrue();
        assertThat(view.closedLocally(id(1)).graph().hasCheckedChannel(A.id())).isFalse();
    }

    @Test
    void ourOwnChannelIsNeverUnchecked() {
        announces(0, US, A);
        take(view.fundingPruned(id(0), NOW));
        assertThat(view.graph().channelCount()).isZero();
        assertThat(view.waitingCount()).isZero();
    }
}
