package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.actors.chain.ChainException;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A process whose setting is off sees a channel three times. */
class ZeroFeeRelayWarningTest {
    @ParameterizedTest
    @CsvSource({"ANCHORS, REFUSED, 0, 0", "ZERO_FEE, , 1, 0", "ZERO_FEE, REFUSED, 1, 1", "ZERO_FEE, UNREACHABLE, 3, 0"})
    void bitcoindIsAskedUntilItAnswers(CommitmentFormat format, ChainException.Kind failure, int checks, int warnings) {
        AtomicInteger asked = new AtomicInteger();
        List<String> log = new ArrayList<>();
        ZeroFeeRelayWarning warning = new ZeroFeeRelayWarning(() -> {
            asked.incrementAndGet();
            return failure == null ? CompletableFuture.completedStage(null)
                    : CompletableFuture.failedStage(new ChainException(failure, "upgrade it"));
        }, log::add);

        for (int i = 0; i < 3; i++) {
            warning.seen(channel(format));
        }

        assertThat(asked).hasValue(checks);
        assertThat(log).hasSize(warnings).allMatch(line -> line.endsWith("cannot force close them: upgrade it"));
    }

    private static ChannelState channel(CommitmentFormat format) {
        PublicKey key = PrivateKey.wrap(Hashes.sha256(new byte[1]).toArray()).publicKey();
        SideParams side = new SideParams(new Basepoints(key, key, key, key), 354, 1_000_000, 1_000, 1, 144, 30,
                Optional.empty());
        ChannelParams params = new ChannelParams(new ChannelRef(Bytes32.ZEROES), Bytes32.ZEROES, key, key, true, true,
                format, side, side, 3, true, Bytes.EMPTY);
        return ChannelState.NEW.apply(new Event.FundingCreatedSent(params,
                new FundingOutput(new OutPoint(Bytes32.ZEROES, 0), 100_000, key, key),
                new Event.Opened(100_000_000, 0, 0, key, 400), Bytes.EMPTY));
    }
}
