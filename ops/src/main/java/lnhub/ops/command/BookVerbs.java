package lnhub.ops.command;

import com.google.protobuf.Message;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Scanner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.ops.hubrpc.BooksReportRequest;
import lnhub.ops.hubrpc.BooksReportResponse;
import lnhub.ops.hubrpc.CheckBooksRequest;
import lnhub.ops.hubrpc.CheckBooksResponse;
import lnhub.ops.hubrpc.ExportBooksRequest;
import lnhub.ops.hubrpc.ExportBooksResponse;
import lnhub.ops.json.MessageJson;
import lnhub.ops.routerrpc.DeleteForwardingHistoryRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code hub books}, and lncli's command that deletes old forwards. */
final class BookVerbs {
    private BookVerbs() {
    }

    /** Of a period. */
    abstract static class PeriodVerb extends TextVerb {
        @Option(names = "--from", paramLabel = "DATE", description = "the first day, month or year, in UTC:"
                + " 2026-03-01, March 2026, 30 days ago (default: the first entry)",
                converter = TypedPeriod.FirstDay.class)
        private LocalDate from;
        @Option(names = "--to", paramLabel = "DATE", description = "the last one, which is included (default: today)",
                converter = TypedPeriod.LastDay.class)
        private LocalDate to;

        final String from() {
            return from == null ? "" : from.toString();
        }

        final String to() {
            return to == null ? "" : to.toString();
        }
    }

    @Command(name = "books", subcommands = {Export.class, Check.class},
            description = "Show what each channel has earned and cost; export or check the books.")
    static final class Books extends PeriodVerb {
        @Option(names = "--by", paramLabel = "channel|peer", description = "what a line is of (default: channel)")
        private String by = "channel";

        @Override
        int answer(NodeClient node) {
            if (!by.matches("(?i)(channel|peer)s?")) {
                throw wrong("--by must be channel or peer, got " + by);
            }
            boolean byPeer = by.matches("(?i)peers?");
            BooksReportResponse report = node.books().booksReport(BooksReportRequest.newBuilder().setFrom(from())
                    .setTo(to()).setByPeer(byPeer).build());
            report.getWarningsList().forEach(this::progress);
            return show(report, answer -> BookText.report(answer, byPeer));
        }
    }

    @Command(name = "export", description = "Print every entry of a period, or one line for each day and channel.")
    static final class Export extends PeriodVerb {
        @Option(names = "--csv", description = "print it as CSV, which is the default")
        private boolean csv;
        @Option(names = "--daily", description = "one line for each day and account")
        private boolean daily;
        private boolean begun;

        @Override
        int answer(NodeClient node) {
            if (csv && wantsJson()) {
                throw wrong("give either --csv or --json");
            }
            PrintWriter out = spec().commandLine().getOut();
            ExportBooksRequest.Builder request = ExportBooksRequest.newBuilder().setFrom(from()).setTo(to())
                    .setDaily(daily);
            do {
                ExportBooksResponse page = node.books().exportBooks(request.build());
                out.print(request.getPage() == 0 ? head() : "");
                out.print(wantsJson() ? json(page) : csv(page));
                // Also flushes. A full disk or a closed pipe must not look like a whole export.
                if (out.checkError()) {
                    progress("the export is incomplete: its output cannot be written");
                    return ExitCode.SOFTWARE;
                }
                request.setPage(page.getNextPage());
            } while (request.getPage() != 0);
            out.print(wantsJson() ? "\n]}\n" : "");
            return out.checkError() ? ExitCode.SOFTWARE : ExitCode.OK;
        }

        private String head() {
            return wantsJson() ? daily ? "{\"days\": [" : "{\"entries\": ["
                    : (daily ? BookCsv.DAYS : BookCsv.ENTRIES) + "\n";
        }

        private static String csv(ExportBooksResponse page) {
            return Stream.concat(page.getEntriesList().stream().map(BookCsv::line),
                    page.getDaysList().stream().map(BookCsv::line)).map(line -> line + "\n")
                    .collect(Collectors.joining());
        }

        private String json(ExportBooksResponse page) {
            StringBuilder text = new StringBuilder();
            for (Message line : daily ? page.getDaysList() : page.getEntriesList()) {
                text.append(begun ? ",\n" : "\n").append(MessageJson.lncli(line));
                begun = true;
            }
            return text.toString();
        }
    }

    @Command(name = "check", description = "Compare each account with the real balance. Exits with 0 if all agree.")
    static final class Check extends TextVerb {
        @Override
        int answer(NodeClient node) {
            CheckBooksResponse check = node.books().checkBooks(CheckBooksRequest.getDefaultInstance());
            check.getWarningsList().forEach(this::progress);
            show(check, BookText::check);
            return check.getBalanced() ? ExitCode.OK : ExitCode.SOFTWARE;
        }
    }

    @Command(name = "deletefwdhistory", description = "Delete old forwards for good. The books keep their daily sums.")
    static final class DeleteFwdHistory extends Verb {
        private final InputStream answers;
        @Option(names = "--age", description = "all that are older, as in -24h, -30d, -1M or -1y")
        private String age;
        @Option(names = "--before", paramLabel = "TIME", description = "all before it: " + TypedPeriod.TIME_HELP,
                converter = TypedPeriod.Start.class)
        private Long before;
        @Option(names = {"-f", "--force"}, description = "do not ask")
        private boolean force;

        DeleteFwdHistory(InputStream answers) {
            this.answers = answers;
        }

        @Override
        int ask(NodeClient node) {
            if ((age == null) == (before == null)) {
                throw wrong("give either --age or --before");
            }
            if (!force && !isConfirmed()) {
                progress("nothing was deleted");
                return ExitCode.SOFTWARE;
            }
            DeleteForwardingHistoryRequest.Builder request = DeleteForwardingHistoryRequest.newBuilder();
            return print(node.router().deleteForwardingHistory((age == null ? request.setDeleteBeforeTime(before)
                    : request.setDeleteBeforeDuration(age.startsWith("-") ? age : "-" + age)).build()));
        }

        private boolean isConfirmed() {
            progress("The forwards cannot be brought back. Delete them? (yes/no)");
            Scanner lines = new Scanner(answers, StandardCharsets.UTF_8);
            return lines.hasNextLine() && lines.nextLine().strip().matches("(?i)y(es)?");
        }
    }
}
