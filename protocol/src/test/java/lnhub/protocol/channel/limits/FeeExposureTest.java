package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.Warning;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Dust and the commitment fee share one limit. Alice is the funder and keeps to none; Bob is the hub. */
class FeeExposureTest {
    /** The default of max-dust-exposure-sat. */
    static final ChannelPolicy USUAL = limitedTo(500_000);
    private static final long DUST_MSAT = 350_000;
    private static final long LARGE_MSAT = 100_000_000;

    private Pair pair;
    private int payments;

    private static ChannelPolicy limitedTo(long sat) {
        return Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", sat * 1000);
    }

    private void open(CommitmentFormat format, long limitSat) {
        pair = Pair.open(format, 16_000_000, 4_000_000_000L);
        pair.hold = true;
        pair.checksTransactions = false;
        pair.alice.node.policy = limitedTo(16_000_000);
        pair.bob.node.policy = limitedTo(limitSat);
    }

    private void pay(End from, int htlcs, long amountMsat) {
        for (int i = 0; i < htlcs; i++) {
            if (from == pair.alice) {
                pair.payUnchecked(from, ++payments, amountMsat);
            } else {
                pair.pay(from, ++payments, amountMsat);
            }
        }
        from.sign();
        pair.exchange();
    }

    /** Past her own checks, which would take the rate back. */
    private void raise(int feeratePerKw) {
        pair.alice.propose(new Update.Fee(feeratePerKw));
        pair.alice.sign();
        pair.exchange();
    }

    private long exposureSat() {
        return Tally.of(pair.bob.commitments(), View.LOCAL, List.of()).feeExposureMsat() / 1000;
    }

    /** 20 HTLCs of 350 sat each way are 14,000 sat of dust. A commitment weighs 1,124, and 172 more an output. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # limit, dust each way, outputs, feerate, exposure afterwards
            50000,   20,            0,       32000,   49968
            500000,  20,            0,       432000,  499568
            500000,  0,             30,      79000,   496436
            """)
    void aRaiseWithinTheLimitIsTaken(long limitSat, int dust, int outputs, int feeratePerKw, long exposureSat) {
        fill(CommitmentFormat.ANCHORS, limitSat, dust, outputs);
        raise(feeratePerKw);
        assertThat(pair.bob.sent(Warning.class)).isEmpty();
        assertThat(exposureSat()).isEqualTo(exposureSat);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # format,          limit,  dust each way, outputs, feerate
            ANCHORS,           50000,  20,            0,       33000
            ANCHORS,           500000, 20,            0,       433000
            ANCHORS,           500000, 0,             30,      80000
            ANCHORS,           500000, 0,             0,       10000000
            STATIC_REMOTE_KEY, 500000, 0,             6,       150000
            """)
    void aRaiseBeyondItDisconnectsAndNeverCloses(CommitmentFormat format, long limitSat, int dust, int outputs,
            int feeratePerKw) {
        fill(format, limitSat, dust, outputs);
        Commitments before = pair.bob.commitments();
        raise(feeratePerKw);
        for (int connection = 0; connection < 12; connection++) {
            pair.reconnect();
        }
        assertThat(pair.bob.sent(Warning.class)).hasSizeGreaterThan(12)
                .allMatch(warning -> Expect.text(warning).endsWith("our limit is " + limitSat + " sat"));
        assertThat(pair.bob.effects(Effect.Disconnect.class)).hasSizeGreaterThan(12);
        assertThat(pair.bob.journal.has(Event.ForceCloseStarted.class)).isFalse();
        assertThat(pair.bob.commitments()).isEqualTo(before);
    }

    private void fill(CommitmentFormat format, long limitSat, int dust, int outputs) {
        open(format, limitSat);
        pay(pair.alice, dust, DUST_MSAT);
        pay(pair.bob, dust, DUST_MSAT);
        pay(pair.alice, outputs, LARGE_MSAT);
        assertThat(pair.bob.commitments().received().size() + pair.bob.commitments().offered().size())
                .isEqualTo(2 * dust + outputs);
    }

    /** The rate comes first. Dust is failed back by the batch. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # limit, feerate, from,  HTLCs, amount,    kept
            50000,   40000,   alice, 14,    350000,    14
            50000,   40000,   alice, 15,    350000,    0
            50000,   40000,   bob,   20,    350000,    14
            50000,   20000,   alice, 20,    100000000, 8
            50000,   20000,   bob,   20,    100000000, 8
            500000,  100000,  alice, 40,    100000000, 22
            500000,  400000,  alice, 2,     100000000, 0
            """)
    void htlcsBeyondItAreFailedBack(long limitSat, int feeratePerKw, String from, int htlcs, long amountMsat,
            int kept) {
        open(CommitmentFormat.ANCHORS, limitSat);
        raise(feeratePerKw);
        pay(from.equals("alice") ? pair.alice : pair.bob, htlcs, amountMsat);
        assertThat(pair.bob.commitments().received().size() + pair.bob.commitments().offered().size()).isEqualTo(kept);
        assertThat(exposureSat()).isLessThanOrEqualTo(limitSat);
        assertThat(pair.bob.sent(Warning.class)).isEmpty();
        assertThat(pair.bob.state()).isInstanceOf(Normal.class);
    }

    /** To fail them back he would first have to sign a commitment that pays the miner 1,144,400 sat. */
    @ParameterizedTest
    @CsvSource({"1000, true", "50000, false"})
    void aBatchFarBeyondItDisconnectsUnlessTheFeerateIsPlausible(int estimatePerKw, boolean disconnects) {
        open(CommitmentFormat.ANCHORS, 500_000);
        pair.bob.node.feeratePerKw = estimatePerKw;
        raise(100_000);
        pay(pair.alice, 60, LARGE_MSAT);
        assertThat(pair.bob.sent(Warning.class).isEmpty()).isNotEqualTo(disconnects);
        assertThat(exposureSat()).isLessThanOrEqualTo(500_000);
        assertThat(pair.bob.state()).isInstanceOf(Normal.class);
    }

    @Test
    void asFunderWeRaiseOnlyWithinItAndLowerBeyondIt() {
        open(CommitmentFormat.ANCHORS, 500_000);
        raise(100_000);
        pair.alice.node.policy = limitedTo(50_000);
        assertThat(pair.alice.tell(new Command.ChangeFeerate(120_000)).effects()).isEmpty();
        assertThat(pair.alice.tell(new Command.ChangeFeerate(80_000)).effects()).isNotEmpty();
    }
}
