package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.Trimming;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The hub, Alice, has opened an old channel, whose rate follows the estimate, though mempools are not full and the peer
 * is not trusted. He fills his slots with HTLCs that just have an output, and has her close. She takes none of them on,
 * and he takes them back once fees are low: her balance pays for all.
 */
class FunderOfAFilledCommitmentWithoutAnchorsTest {
    private static final long CAPACITY_SAT = 25_000_000;
    private static final long PEERS_SAT = 18_000_000;
    /** hub.channel.max-accepted-htlcs of reference.conf. */
    private static final int SLOTS = 240;
    /** Its max-dust-exposure-sat. */
    private static final long MOST_DUST_SAT = 500_000;
    private static final int PER_VBYTE = 250;

    @Test
    void withoutThemItPaysLittle() {
        assertThat(commitmentFeeSat(400, 0)).isLessThan(75_000);
    }

    /** A stated limit: nothing caps that feerate, which has to get the commitment into a block by itself. */
    @ParameterizedTest
    @ValueSource(ints = {200, 400})
    void withThemNoMoreThanAllSlotsAtTheEstimate(int satPerVbyte) {
        assertThat(commitmentFeeSat(satPerVbyte, SLOTS)).isLessThanOrEqualTo(
                (long) satPerVbyte * PER_VBYTE * CommitmentFormat.STATIC_REMOTE_KEY.commitmentWeight(SLOTS) / 1000);
    }

    private static long commitmentFeeSat(int satPerVbyte, int htlcs) {
        Pair pair = new Pair();
        TestNode hub = pair.alice.node;
        hub.policy = Records.with(Records.with(Records.with(ChannelPolicy.DEFAULT, "maxAcceptedHtlcs", SLOTS),
                "maxDustExposureMsat", MOST_DUST_SAT * 1000), "trustsWithoutAnchors", false);
        pair.opened(CommitmentFormat.STATIC_REMOTE_KEY, CAPACITY_SAT, PEERS_SAT * 1000);
        hub.feeratePerKw = satPerVbyte * PER_VBYTE;
        pair.alice.tell(CommitmentFeerate.due(pair.alice.state(), hub.context(pair.alice.ref)).orElseThrow());
        pair.exchange();
        fill(pair, htlcs);
        pair.alice.tell(new Command.PeerError("please close"));
        return CAPACITY_SAT - ChainTransaction.parse(((OnChain) pair.alice.state()).transaction().orElseThrow())
                .outputs().stream().mapToLong(TransactionOutput::amountSat).sum();
    }

    /** A hub would not offer so many. */
    private static void fill(Pair pair, int htlcs) {
        long eachSat = ChannelPolicy.DEFAULT.dustLimitSat() + Trimming.htlcTxFeeSat(
                CommitmentFormat.STATIC_REMOTE_KEY, false, pair.alice.commitments().feeratePerKw());
        for (int id = 0; id < htlcs; id++) {
            Update.Add add = new Update.Add(id, eachSat * 1000, Onions.preimage(id + 1), TestNode.HEIGHT + 100,
                    Bytes.wrap(new byte[1366]), Optional.of(new Origin.Forwarded(pair.bob.node.ref(1), id)));
            pair.bob.entity.link = pair.bob.entity.link.proposing(add);
            pair.alice.receive(add.toMessage(pair.bob.commitments().params().channelId()));
        }
        pair.bob.sign();
        while (!pair.bob.wire.isEmpty()) {
            pair.deliver(pair.bob);
        }
    }
}
