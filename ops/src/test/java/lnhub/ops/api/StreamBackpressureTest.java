package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;
import lnhub.actors.api.Updates;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.InvoiceSubscription;
import lnhub.ops.lnrpc.LightningGrpc;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A source that waits for its client can send more than a stream buffers, as a replay of invoices does. */
@Tag("ci")
@Timeout(120)
class StreamBackpressureTest {
    private static final int PAGE = 20;
    private static final String MEMO = "x".repeat(1_024);
    private static final int INVOICES = 4 * ClientStream.MAX_UNREAD_BYTES / MEMO.length();

    private final CountDownLatch waited = new CountDownLatch(1);

    @Test
    void aSlowClientGetsEverything(@TempDir Path folder) throws Exception {
        OpenStreams streams = new OpenStreams();
        Rpcs rpcs = new Rpcs().streaming(LightningGrpc.getSubscribeInvoicesMethod(), (_, caller) ->
                streams.<Invoice, Invoice>open(caller, updates -> {
                    replay(updates, 0);
                    return () -> { };
                }, Optional::of));
        try (ApiServer server = TestAccess.serve(rpcs, folder)) {
            ManagedChannel channel = TestAccess.channel(server.address(), ClientAccess.of(folder));
            try {
                Iterator<Invoice> invoices = LightningGrpc.newBlockingStub(channel)
                        .subscribeInvoices(InvoiceSubscription.getDefaultInstance());
                waited.await();
                for (int i = 0; i < INVOICES; i++) {
                    assertThat(invoices.next().getAddIndex()).isEqualTo(i);
                }
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private void replay(Updates<Invoice> updates, int from) {
        if (from >= INVOICES) {
            return;
        }
        for (int i = from; i < from + PAGE; i++) {
            updates.next(Invoice.newBuilder().setAddIndex(i).setMemo(MEMO).build());
        }
        AtomicBoolean read = new AtomicBoolean();
        updates.whenRead(() -> {
            read.set(true);
            ForkJoinPool.commonPool().execute(() -> replay(updates, from + PAGE));
        });
        if (!read.get()) {
            waited.countDown();
        }
    }
}
