package lnhub.ops.service.books;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.actors.books.BookCalls;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.hubrpc.BooksGrpc;
import lnhub.ops.hubrpc.BooksReportRequest;
import lnhub.ops.hubrpc.BooksReportResponse;
import lnhub.ops.hubrpc.CheckBooksRequest;
import lnhub.ops.hubrpc.CheckBooksResponse;
import lnhub.ops.hubrpc.ExportBooksRequest;
import lnhub.ops.hubrpc.ExportBooksResponse;
import lnhub.ops.hubrpc.MarkImportRequest;
import lnhub.ops.hubrpc.MarkImportResponse;
import lnhub.ops.routerrpc.DeleteForwardingHistoryRequest;
import lnhub.ops.routerrpc.DeleteForwardingHistoryResponse;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.TimeSpan;

/** The books, and the deletion of old forwards from the history. */
public record BooksService(BookCalls books) implements RpcService {
    private static final LocalDate LAST_DAY = LocalDate.of(9999, 12, 31);
    /** A page is named by its first millisecond, plus this bit for {@link BookCalls.Page#summed}. */
    private static final long SUMMED = 1L << 52;
    /** 100,000 vbytes at the highest feerate that bitcoind accepts. */
    private static final long MOST_FEE_SAT = 1_000_000_000;

    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(BooksGrpc.getBooksReportMethod(), this::booksReport);
        rpcs.unary(BooksGrpc.getExportBooksMethod(), this::exportBooks);
        rpcs.unary(BooksGrpc.getCheckBooksMethod(), this::checkBooks);
        rpcs.unary(BooksGrpc.getMarkImportMethod(), this::markImport);
        rpcs.unary(RouterGrpc.getDeleteForwardingHistoryMethod(), this::deleteForwardingHistory);
    }

    private CompletionStage<BooksReportResponse> booksReport(BooksReportRequest request) {
        return books.report(date("from", request.getFrom()), date("to", request.getTo()))
                .thenApply(report -> new BookMessages(report.names()).report(report, request.getByPeer()));
    }

    private CompletionStage<ExportBooksResponse> exportBooks(ExportBooksRequest request) {
        long beginMs = midnightMs(date("from", request.getFrom()).orElse(LocalDate.EPOCH));
        long toMs = midnightMs(date("to", request.getTo()).orElse(LAST_DAY).plusDays(1));
        Refusals.check(beginMs < toMs, "the period ends before it begins");
        Refusals.within("page", request.getPage() & ~SUMMED, 0, toMs - 1);
        long fromMs = Math.max(beginMs, request.getPage() & ~SUMMED);
        return request.getDaily()
                ? books.dailySums(fromMs, toMs).thenApply(page -> next(page)
                        .addAllDays(page.lines().stream().map(new BookMessages(page.names())::day).toList()).build())
                : books.entries(fromMs, toMs, (request.getPage() & SUMMED) != 0).thenApply(page -> next(page)
                        .addAllEntries(page.lines().stream().map(new BookMessages(page.names())::entry).toList())
                        .build());
    }

    private static ExportBooksResponse.Builder next(BookCalls.Page<?> page) {
        return ExportBooksResponse.newBuilder()
                .setNextPage(page.nextMs().stream().map(ms -> page.summed() ? ms | SUMMED : ms).findAny().orElse(0));
    }

    private CompletionStage<CheckBooksResponse> checkBooks(CheckBooksRequest request) {
        return books.check().thenApply(check -> new BookMessages(check.names()).check(check));
    }

    private CompletionStage<MarkImportResponse> markImport(MarkImportRequest request) {
        Refusals.within("fee_sat", request.getFeeSat(), 0, MOST_FEE_SAT);
        return books.markImport(Refusals.read("txid", request.getTxid(), Bytes32::fromHex).reversed(),
                request.getFeeSat()).thenApply(_ -> MarkImportResponse.getDefaultInstance());
    }

    private static long midnightMs(LocalDate date) {
        return date.atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli();
    }

    private static Optional<LocalDate> date(String name, String text) {
        try {
            Optional<LocalDate> date = Requests.optional(text).map(LocalDate::parse);
            Refusals.check(date.filter(day -> day.isBefore(LocalDate.EPOCH) || day.isAfter(LAST_DAY)).isEmpty(),
                    name + " must be in the years 1970 to 9999, got " + text);
            return date;
        } catch (DateTimeParseException unreadable) {
            throw Refusals.invalid(name + " must be a date such as 2026-03-01, got " + text);
        }
    }

    private CompletionStage<DeleteForwardingHistoryResponse> deleteForwardingHistory(
            DeleteForwardingHistoryRequest request) {
        Instant before = switch (request.getTimeSpecCase()) {
            case DELETE_BEFORE_TIME -> {
                Refusals.within("delete_before_time", request.getDeleteBeforeTime(), 0, midnightMs(LAST_DAY) / 1000);
                yield Instant.ofEpochSecond(request.getDeleteBeforeTime());
            }
            case DELETE_BEFORE_DURATION -> {
                String age = request.getDeleteBeforeDuration().strip();
                Refusals.check(age.startsWith("-"), "delete_before_duration must be negative, as in -30d, got " + age);
                yield Instant.now().minus(Refusals.read("delete_before_duration", age.substring(1), TimeSpan::parse));
            }
            case TIMESPEC_NOT_SET -> throw Refusals.invalid("give delete_before_time or delete_before_duration");
        };
        return books.deleteForwards(before).thenApply(deleted -> DeleteForwardingHistoryResponse.newBuilder()
                .setEventsDeleted(deleted.forwards()).setTotalFeeMsat(deleted.feeMsat())
                .setStatus("Successfully deleted " + deleted.forwards() + " forwarding events").build());
    }
}
