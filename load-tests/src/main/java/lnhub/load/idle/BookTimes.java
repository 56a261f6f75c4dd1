package lnhub.load.idle;

import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import lnhub.load.flood.HubUnderTest;
import lnhub.load.report.IdleReport;
import lnhub.node.sandbox.processes.Await;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.BooksReportRequest;
import lnhub.ops.hubrpc.ChannelTableRequest;
import lnhub.ops.hubrpc.ChannelTableResponse;
import lnhub.ops.hubrpc.ExportBooksRequest;
import lnhub.ops.hubrpc.ExportBooksResponse;
import lnhub.ops.hubrpc.OverviewRequest;
import lnhub.ops.hubrpc.PageGrpc;
import lnhub.ops.page.Earned;

/** How long the books and the page take. Each is timed once, at its first use: the page keeps its answers. */
record BookTimes(HubUnderTest hub, Consumer<String> progress) {
    private static final long SUMMED_WITHIN_SECONDS = 3_600;
    private static final int YEAR_DAYS = 365;
    private static final double MS = 1e6;
    private static final long MB = 1 << 20;
    private static final int HEAP_SAMPLES = 4;

    List<IdleReport.Answer> measure(int forwards) throws IOException, InterruptedException {
        NodeClient node = hub.client();
        PageGrpc.PageBlockingStub page = PageGrpc.newBlockingStub(node.books().getChannel());
        LocalDate today = LocalDate.now(ZoneOffset.UTC);
        BooksReportRequest day = BooksReportRequest.newBuilder().setFrom(today.toString()).build();
        BooksReportRequest year = day.toBuilder().setFrom(today.minusDays(YEAR_DAYS).toString()).build();
        return List.of(
                until("the history is summed", () -> node.books().booksReport(day).getWarningsCount() == 0),
                until("the page, with its profits and its table of channels", () -> isComplete(page)),
                until("BooksReport of a year",
                        () -> node.books().booksReport(year).getTotal().getTotals().getForwardsOut() >= forwards),
                export(node, forwards));
    }

    /** Asks for both parts at once, as the page does when it is opened. */
    private static boolean isComplete(PageGrpc.PageBlockingStub page) {
        CompletableFuture<ChannelTableResponse> table = CompletableFuture.supplyAsync(() ->
                page.channelTable(ChannelTableRequest.newBuilder().setDays(Earned.DAYS).build()));
        boolean hasProfits = page.overview(OverviewRequest.getDefaultInstance()).getProfitsCount() > 0;
        return table.join().getChannelsList().stream().anyMatch(channel -> channel.getForwards() > 0) && hasProfits;
    }

    private IdleReport.Answer until(String name, Await.Condition done) throws IOException, InterruptedException {
        long began = System.nanoTime();
        new Await(SUMMED_WITHIN_SECONDS).until(name, done);
        IdleReport.Answer answer = new IdleReport.Answer(name, (System.nanoTime() - began) / MS);
        progress.accept(String.format(Locale.ROOT, "%s: %.0f ms", name, answer.ms()));
        return answer;
    }

    /** A forward has two entries. */
    private IdleReport.Answer export(NodeClient node, int forwards) throws IOException, InterruptedException {
        long began = System.nanoTime();
        long entries = 0;
        long sampleAt = 0;
        long page = 0;
        do {
            ExportBooksResponse next = node.books().exportBooks(ExportBooksRequest.newBuilder().setPage(page).build());
            entries += next.getEntriesCount();
            page = next.getNextPage();
            if (entries >= sampleAt) {
                progress.accept(String.format(Locale.ROOT, "%,d entries are exported, and the hub's heap holds %d MB",
                        entries, hub.aliveBytes() / MB));
                sampleAt = entries + 2L * forwards / HEAP_SAMPLES;
            }
        } while (page != 0);
        return new IdleReport.Answer(String.format(Locale.ROOT, "ExportBooks of %,d entries", entries),
                (System.nanoTime() - began) / MS);
    }
}
