package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Path;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.Invoice;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** A database that is away is one line, also where a shop goes on asking for invoices. */
@Tag("proof")
@Timeout(300)
@Isolated("it counts lines of the log, which all tests share")
class AskedInAnOutageIT {
    @Test
    void aCallThatWaitsInVainLeavesNoStackTrace(@TempDir Path folder) throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger("lnhub.ops.api.Answers");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try (TestNetwork network = new TestNetwork(folder)) {
            HubNode hub;
            try (EmbeddedPostgres postgres = DurablePostgres.start(folder.resolve("postgres"))) {
                hub = network.start(network.configure("hub", DurablePostgres.journal(postgres)));
            }
            try (NodeClient shop = hub.client()) {
                Invoice invoice = Invoice.newBuilder().setValueMsat(1_000).build();
                assertThatThrownBy(() -> shop.lightning().addInvoice(invoice))
                        .isInstanceOf(StatusRuntimeException.class).hasMessageContaining("database does not answer");
                // With a given preimage its entity is asked.
                Invoice given = invoice.toBuilder().setRPreimage(ByteString.copyFrom(new byte[32])).build();
                assertThatThrownBy(() -> shop.lightning().addInvoice(given))
                        .isInstanceOf(StatusRuntimeException.class).hasMessageContaining("no answer in time");
            }
            assertThat(new Cli(hub).run("listinvoices").err()).startsWith("the database does not answer");
            assertThat(log.list).noneMatch(line -> line.getThrowableProxy() != null);
        } finally {
            logger.detachAppender(log);
        }
    }
}
