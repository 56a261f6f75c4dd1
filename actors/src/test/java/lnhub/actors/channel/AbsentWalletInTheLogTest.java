package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Wallet;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A channel that ends asks every few seconds where the wallet is paid, and says once that it gets no answer. */
@Isolated("it counts lines of the log, which all tests share")
class AbsentWalletInTheLogTest {
    private final Wallet wallet = (Wallet) Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {Wallet.class}, (proxy, method, arguments) -> CompletableFuture.failedFuture(
                    new ChainException(ChainException.Kind.UNREACHABLE, "cannot store the wallet")));
    private final OnChainEffects effects = new OnChainEffects(new ChannelRef(Bytes32.ZEROES), new ChannelServices(null,
            null, new ChannelServices.ChainAccess(null, null, null, wallet), null, null), command -> { });

    @ParameterizedTest
    @ValueSource(ints = {1, 12})
    void itIsOneLine(int tries) {
        Logger log = (Logger) LoggerFactory.getLogger(OnChainEffects.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.addAppender(lines);
        try {
            for (int asked = 0; asked < tries; asked++) {
                effects.run(new Effect.FindWallet());
            }
        } finally {
            log.detachAppender(lines);
        }
        assertThat(lines.list).hasSize(1);
    }
}
