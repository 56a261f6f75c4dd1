package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import lnhub.actors.api.Invoice;
import lnhub.actors.api.InvoiceState;
import lnhub.actors.api.LedgerApi;
import lnhub.actors.api.LedgerApi.InvoiceHtlc;
import lnhub.actors.api.Updates;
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
                Invoice::settleIndex, invoice -> told.add(invoice.settleIndex()), whenRead::add, 0,
                new AtomicReference<>(CompletableFuture.completedFuture(null))).look();

        assertThat(told).as("before the client could read").containsExactly(1L);
        while (!whenRead.isEmpty()) {
            whenRead.remove().run();
        }
        assertThat(told).containsExactly(1L, 2L, 3L, 4L);
    }

    /** Who comes back names both numbers, and what was made and paid meanwhile is in both lists. */
    @Test
    void norOfBothListsTogether() throws ReflectiveOperationException {
        List<Invoice> paid = List.of(paidInCrumbs(1), paidInCrumbs(2), paidInCrumbs(3));
        List<Object> told = new ArrayList<>();
        Queue<Runnable> whenRead = new ArrayDeque<>();
        LedgerApi ledger = fake(LedgerApi.class, after -> CompletableFuture.completedStage(paid.subList(
                (int) (after instanceof LedgerApi.Pages pages ? pages.offset() : (long) after), paid.size())));
        Object client = fake(Updates.class, it -> it instanceof Runnable next ? whenRead.add(next) : told.add(it));
        var stream = InvoicesStream.class.getDeclaredConstructors()[0];
        var look = InvoicesStream.class.getDeclaredMethod("look");
        stream.setAccessible(true);
        look.setAccessible(true);

        look.invoke(stream.newInstance(ledger, 1L, 1L, client));

        assertThat(told.size()).as("before the client could read").isOne();
        while (!whenRead.isEmpty()) {
            whenRead.remove().run();
        }
        assertThat(told.size()).isEqualTo(4);
    }

    private static <T> T fake(Class<T> type, Function<Object, Object> byFirstArgument) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (_, _, arguments) -> byFirstArgument.apply(arguments[0])));
    }

    private static Invoice paidInCrumbs(int n) {
        Map<Long, Bytes> records = LongStream.range(0, 150).boxed()
                .collect(Collectors.toMap(i -> HopPayload.Final.FIRST_CUSTOM + i, i -> Bytes.wrap(new byte[1])));
        InvoiceHtlc part = new InvoiceHtlc(TestStates.id(1), n, 10, 1_000, InvoiceState.SETTLED, 500, Instant.EPOCH,
                Optional.of(Instant.EPOCH), 600, records);
        return new Invoice(TestStates.bytes32(n), Optional.empty(), TestStates.bytes32(n), 1_000, "", Optional.empty(),
                "lnbcrt", Instant.EPOCH, Duration.ofHours(1), 18, InvoiceState.SETTLED, 1_000,
                Optional.of(Instant.EPOCH), n, n, Features.EMPTY, Collections.nCopies(100, part),
                List.of(), Optional.empty());
    }
}
