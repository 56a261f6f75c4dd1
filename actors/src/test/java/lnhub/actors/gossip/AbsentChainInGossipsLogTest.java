package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** Announced channels wait for a bitcoind that is away, and are asked for again every few seconds. */
@Isolated("it counts lines of the log, which all tests share")
class AbsentChainInGossipsLogTest extends GossipFixture {
    @Test
    void itIsOneLine() {
        RawPeer stranger = peer(node(US), C);
        stranger.settled();
        Logger log = (Logger) LoggerFactory.getLogger(FundingWatch.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.addAppender(lines);
        try {
            chain.down = true;
            for (int i = 0; i < TestNode.LIMITS.lookupsAtOnce(); i++) {
                stranger.sends(C.announces(ShortChannelId.of(ID.blockHeight(), i, 0), B));
            }
            stranger.settled();
            for (int tries = 0; tries < 4; tries++) {
                passes(TestNode.LIMITS.retry());
                stranger.settled();
            }
        } finally {
            log.detachAppender(lines);
        }
        assertThat(lines.list.size()).isOne();
    }
}
