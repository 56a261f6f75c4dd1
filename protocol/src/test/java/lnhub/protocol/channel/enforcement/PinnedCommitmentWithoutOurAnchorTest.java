package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.AcceptChannel;
import org.junit.jupiter.api.Test;

/**
 * The hub, Alice, has opened a channel to a peer whose dust limit is above the reserve that it asks for. One HTLC takes
 * all that she can send. The peer fulfils it, and does not revoke the commitment that has it: so she still knows of the
 * HTLC, while his latest one has neither an output nor an anchor of hers. He pins that one, which risks nothing.
 */
class PinnedCommitmentWithoutOurAnchorTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 30;
    /** 20 satoshi per virtual byte: what is left to the hub is a fee of his commitment, which pays some 12 with it. */
    private static final int ESTIMATE_PER_KW = 5_000;
    private static final long RESERVE_SAT = ChannelPolicy.DEFAULT.dustLimitSat();
    private static final long LEFT_SAT = 2_500;
    private static final long WALLET_SAT = 300_000;
    private static final long PIN_SAT = 250_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);

    @Test
    void theWalletIsNotSpentOnOutbiddingIt() {
        ChainedPair chained = ChainedPair.open(ledger, new TestWallet(1, WALLET_SAT, true), ChannelPolicy.DEFAULT,
                PinnedCommitmentWithoutOurAnchorTest::open);
        Rogue.Kept latest = fulfilAndPart(chained.pair);
        assertThat(latest.commitment().otherAnchorOutput()).as("the hub's anchor").isEmpty();
        chained.bob.mute = true;
        chained.alice.end.node.feeratePerKw = ESTIMATE_PER_KW;
        ledger.fullBelowPerKw = ESTIMATE_PER_KW * 4 / 5;
        ledger.pin(Set.of(chained.burden(chained.bob, latest, PIN_SAT, 1)));
        chained.alice.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, latest.transaction()));
        chained.mine(EXPIRY - ledger.height());
        // An HTLC that is paid closes no channel.
        chained.alice.tell(new Command.ForceClose("the peer is away"));
        chained.mine(2 * FeePolicy.SECURITY_DELAY);
        assertThat(chained.alice.end.state()).isNotInstanceOf(Normal.class);
        assertThat(chained.book.feesSat(chained.alice.end.node)).as("the hub's fees").isLessThan(WALLET_SAT / 30);
    }

    private static Rogue.Kept fulfilAndPart(Pair pair) {
        pair.hold = true;
        pair.pay(pair.alice, 1, (ChainedPair.CAPACITY_SAT - LEFT_SAT) * 1000, EXPIRY);
        pair.exchange();
        long withHtlc = pair.bob.commitments().localNumber();
        pair.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        while (pair.bob.commitments().localNumber() == withHtlc) {
            assertThat(pair.step()).isTrue();
        }
        pair.disconnect();
        Rogue rogue = new Rogue(pair.bob.node, pair.bob.ref);
        rogue.keep(pair.bob.ref, pair.bob.state());
        return rogue.kept().getLast();
    }

    /** Of accept_channel BOLT 2 asks only that the reserve is not below the funder's dust limit. */
    private static void open(Pair pair) {
        pair.alice.node.feeratePerKw = 253;
        pair.bob.node.feeratePerKw = 253;
        // With more slots she would keep more than his dust limit for them.
        pair.alice.node.policy = Records.with(pair.alice.node.policy, "maxAcceptedHtlcs", 30);
        pair.bob.node.policy = Records.with(pair.bob.node.policy, "dustLimitSat", ChannelPolicy.MAX_DUST_LIMIT_SAT);
        pair.negotiate(CommitmentFormat.ANCHORS, ChainedPair.CAPACITY_SAT, 0, UnaryOperator.identity());
        pair.alice.receive(Records.with((AcceptChannel) End.decode(pair.bob.wire.remove()), "channelReserveSat",
                RESERVE_SAT));
        pair.exchange();
        pair.fund();
        pair.exchange();
        pair.alice.tell(new Command.FundingDeep(pair.scid));
        pair.bob.tell(new Command.FundingDeep(pair.scid));
        pair.exchange();
        askForLittle(pair.bob);
    }

    /** The peer stands by what it has said, which a hub would not have. */
    private static void askForLittle(End peer) {
        Live state = (Live) peer.state();
        Commitments commitments = peer.commitments();
        peer.entity.state = state.with(Records.with(state.funded(), "commitments", Records.with(commitments, "params",
                Records.with(commitments.params(), "local",
                        Records.with(commitments.params().local(), "channelReserveSat", RESERVE_SAT)))));
    }
}
