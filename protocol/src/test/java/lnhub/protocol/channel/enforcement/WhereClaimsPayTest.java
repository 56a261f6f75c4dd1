package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.EachFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** The wallet that a channel was to close to may be gone: what the channel takes on chain goes to that of today. */
class WhereClaimsPayTest {
    private static final Bytes TODAY = Bytes.fromHex("0014" + Bytes.wrap(Hashes.hash160(new byte[] {7})));
    private static final long HALF_SAT = ChainedPair.CAPACITY_SAT / 2;
    private static final int SOON = 60;

    private static ChainedPair open(CommitmentFormat format) {
        ChainedPair chained = ChainedPair.open(format, new SimLedger(1_000));
        chained.pair.alice.node.walletScript = Optional.of(TODAY);
        return chained;
    }

    private static long paidSat(ChainedPair chained, Bytes script) {
        return chained.book.unspentSat(script).values().stream().mapToLong(Long::longValue).sum();
    }

    private static void requireAllThere(ChainedPair chained, boolean withChild) {
        chained.mineUntilClosed(chained.alice, SOON);
        assertThat(paidSat(chained, ChainedPair.closeScript(chained.alice))).as("where the channel closes to").isZero();
        // The change of a commitment's child goes there too.
        TestNode alice = chained.pair.alice.node;
        long coinsSat = alice.wallet.coins() * alice.wallet.coinSat() - paidSat(chained, alice.coinScript());
        assertThat(coinsSat).as("coins that were spent").isEqualTo(withChild ? alice.wallet.coinSat() : 0);
        assertThat(paidSat(chained, TODAY) - coinsSat).as("today's wallet").isBetween(HALF_SAT - 50_000, HALF_SAT);
    }

    @ParameterizedTest
    @EachFormat
    void whoeverHasClosed(CommitmentFormat format) {
        for (boolean ours : new boolean[] {true, false}) {
            ChainedPair chained = open(format);
            (ours ? chained.alice : chained.bob).tell(new Command.ForceClose("test"));
            requireAllThere(chained, ours && !format.funderPaysFee());
        }
    }

    /** After a start it may have to read the chain for hours, and the channel has only its old script meanwhile. */
    @ParameterizedTest
    @EachFormat
    void whatNobodyElseCanTakeWaitsForTheWallet(CommitmentFormat format) {
        ChainedPair chained = open(format);
        chained.pair.alice.node.walletIsSilent = true;
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(SOON);
        chained.pair.alice.tell(new Command.PayDebts());
        assertThat(chained.pair.alice.effects(Effect.FindWallet.class)).hasSize(1);
        assertThat(((OnChain) chained.alice.end.state()).claims()).isEmpty();
        chained.pair.alice.node.walletIsSilent = false;
        chained.alice.tell(new Command.PayDebts());
        requireAllThere(chained, false);
    }

    @Test
    void whatSomebodyElseCanTakeSoonDoesNot() {
        ChainedPair chained = open(CommitmentFormat.ANCHORS);
        chained.pair.alice.node.walletIsSilent = true;
        Rogue bob = new Rogue(chained.pair.bob.node, chained.pair.bob.ref);
        bob.keep(chained.pair.bob.ref, chained.pair.bob.state());
        chained.pair.pay(chained.pair.bob, 1, 100_000_000, 1_100);
        chained.pair.exchange();
        chained.bob.publish(List.of(bob.kept().getFirst().transaction()));
        chained.bob.mute = true;
        chained.mine(3);
        assertThat(paidSat(chained, ChainedPair.closeScript(chained.alice))).isGreaterThan(HALF_SAT - 50_000);
    }
}
