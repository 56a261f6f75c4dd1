package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A peer has as many HTLCs as we accept paid on to a node of its own, each worth its claim, and stops answering. The
 * wallet brings our commitment into a block; claiming them all weighs four times as much, and what we do not claim goes
 * back to the peer. As {@link SmallHtlcsTest}, with the wallet that reference.conf keeps. The hub is Bob.
 */
@Tag("proof")
class ReservePaysForAllHtlcsTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 60;
    /** hub.channel.max-accepted-htlcs and hub.chain.fee-reserve-per-channel-sat of reference.conf. */
    private static final int SLOTS = 240;
    private static final long RESERVE_SAT = 50_000;
    private static final long MOST_SAT = ChannelPolicy.DEFAULT.maxDustExposureMsat() / 1000;

    /** @param blocksAskPerKw 10, 20 and 50 sat/vB @param least that are paid on: a healthy hub carries what it can */
    @ParameterizedTest
    @CsvSource({"2500, 450000, 100, 18000", "5000, 550000, 50, 18000", "12500, 850000, 20, 31000",
        "12500, 8000000, 100, 31000", "2500, 300000, 60, 18000", "5000, 300000, 14, 18000", "12500, 300000, 1, 31000"})
    void whatIsPaidOnCanBeClaimed(int blocksAskPerKw, long walletSat, int least, long htlcSat) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT),
                new TestWallet(1, walletSat, true), Records.with(Records.with(ChannelPolicy.DEFAULT,
                        "maxAcceptedHtlcs", SLOTS), "claimReserveSat", RESERVE_SAT));
        chained.pair.hold = true;
        // That chain takes transactions for heavier than they are.
        chained.ledger.spike(blocksAskPerKw * 3 / 4);
        chained.ends().forEach(end -> {
            end.end.node.mempoolMinimum = blocksAskPerKw;
            end.end.node.feeratePerKw = blocksAskPerKw;
            end.end.node.claimSat = walletSat;
        });
        for (int payment = 1; payment <= SLOTS; payment++) {
            chained.pair.pay(chained.pair.alice, payment, htlcSat * 1000, EXPIRY);
        }
        chained.pair.exchange();
        long paidOnSat = chained.pair.bob.effects(Effect.Deliver.class).stream()
                .mapToLong(Effect.Deliver::amountMsat).sum() / 1000;
        assertThat(paidOnSat).isGreaterThanOrEqualTo(least * htlcSat);
        chained.pair.disconnect();
        chained.alice.mute = true;
        for (int id = 0; id < SLOTS; id++) {
            chained.bob.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)),
                    Optional.empty()));
        }
        chained.mine(EXPIRY - HEIGHT);
        OnChain state = (OnChain) chained.bob.end.state();
        assertThat(state.facts().spend()).as("our commitment in a block").isPresent();
        long claimedSat = state.facts().taken().values().stream().flatMap(taken -> taken.created().stream())
                .mapToLong(ChainFacts.Created::amountSat).sum();
        assertThat(paidOnSat - claimedSat).as("of %d sat that were paid on, what the peer can take back now;"
                + " refused: %s", paidOnSat, chained.book.refused()).isLessThanOrEqualTo(MOST_SAT);
    }
}
