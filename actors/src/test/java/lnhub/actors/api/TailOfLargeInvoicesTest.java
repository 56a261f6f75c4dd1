package lnhub.actors.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import lnhub.actors.LedgerApi.InvoiceHtlc;
import lnhub.actors.NodeApi.Invoice;
import lnhub.actors.NodeApi.InvoiceState;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.Test;

/** A stream ends when 256 KB wait for its client, and a payer can make an invoice take 140 KB there. */
class TailOfLargeInvoicesTest {
    @Test
    void noMoreAreToldAtOnceThanAStreamHasRoomFor() {
        List<Invoice> paid = List.of(paidInCrumbs(1), paidInCrumbs(2), paidInCrumbs(3), paidInCrumbs(4));
        List<Long> told = new ArrayList<>();
        Queue<Runnable> whenRead = new ArrayDeque<>();

        new InvoiceTail(after -> CompletableFuture.completedStage(paid.subList((int) after, paid.size())),
                Invoice::settleIndex, invoice -> told.add(invoice.settleIndex()), whenRead::add, 0).look();

        assertThat(told).as("before the client could read").containsExactly(1L);
        while (!whenRead.isEmpty()) {
            whenRead.remove().run();
        }
        assertThat(told).containsExactly(1L, 2L, 3L, 4L);
    }

    private static Invoice paidInCrumbs(int n) {
        Map<Long, Bytes> records = LongStream.range(0, 150).boxed()
                .collect(Collectors.toMap(i -> HopPayload.Final.FIRST_CUSTOM + i, i -> Bytes.wrap(new byte[1])));
        InvoiceHtlc part = new InvoiceHtlc(TestStates.id(1), n, 10, 1_000, InvoiceState.SETTLED, 500, Instant.EPOCH,
                Optional.of(Instant.EPOCH), 600, records);
        return new Invoice(TestStates.bytes32(n), Optional.empty(), TestStates.bytes32(n), 1_000, "", Optional.empty(),
                "lnbcrt", Instant.EPOCH, Duration.ofHours(1), 18, InvoiceState.SETTLED, 1_000,
                Optional.of(Instant.EPOCH), n, n, Features.EMPTY, Collections.nCopies(100, part));
    }
}
