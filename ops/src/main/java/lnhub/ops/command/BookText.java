package lnhub.ops.command;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import lnhub.ops.hubrpc.BooksAccount;
import lnhub.ops.hubrpc.BooksLine;
import lnhub.ops.hubrpc.BooksReportResponse;
import lnhub.ops.hubrpc.BooksTotals;
import lnhub.ops.hubrpc.CheckBooksResponse;

/** The books for people. */
public final class BookText {
    private static final String ROW = "%-17s %-20s %12s %12s %12s %12s %9s %12s %16s %9s%n";
    private static final int NAME_LENGTH = 17;
    private static final int ALIAS_LENGTH = 20;

    private BookText() {
    }

    static String report(BooksReportResponse report, boolean byPeer) {
        StringBuilder text = new StringBuilder(format("%s to %s (UTC), in sat%n", report.getFrom(), report.getTo()));
        text.append(format(ROW, byPeer ? "peer" : "channel", "alias", "earned", "brought in", "rebalancing",
                "chain fees", "lost", "profit", "average balance", "return"));
        report.getLinesList().forEach(line -> text.append(line(line.getAccount().getName(), line)));
        return text.append(line("total", report.getTotal())).toString();
    }

    private static String line(String name, BooksLine line) {
        BooksTotals totals = line.getTotals();
        BooksAccount account = line.getAccount();
        String alias = account.getPeerAlias().isEmpty() ? account.getPubKey() : account.getPeerAlias();
        return format(ROW, cut(name, NAME_LENGTH), cut(alias, ALIAS_LENGTH), sat(totals.getFeeEarnedMsat()),
                sat(totals.getFeeBroughtMsat()), sat(totals.getRebalancingMsat()), sat(totals.getChainFeeMsat()),
                sat(totals.getLostMsat()), sat(totals.getProfitMsat()), sat(line.getAverageBalanceMsat()),
                line.getAverageBalanceMsat() <= 0 ? "-" : format("%.2f %%", line.getYearlyReturnPercent()))
                .stripTrailing() + (account.getClosed() ? "  closed\n" : "\n");
    }

    static String check(CheckBooksResponse check) {
        return differences(check).stream().map(line -> line + "\n").collect(Collectors.joining())
                + (check.getBalanced() ? format("all %,d accounts agree to the millisatoshi", check.getAccounts())
                        : format("%,d of %,d accounts do not agree", check.getDifferencesCount(), check.getAccounts()));
    }

    /** A line for each account that does not agree. */
    public static List<String> differences(CheckBooksResponse check) {
        return check.getDifferencesList().stream().map(each -> format(
                "%s: the books have %,d msat, and it holds %,d (%+,d)%s", each.getAccount().getName(),
                each.getBooksMsat(), each.getRealMsat(), each.getRealMsat() - each.getBooksMsat(),
                each.getBusy() ? "; it never stood still, so check again when it is quieter" : "")).toList();
    }

    private static String cut(String text, int length) {
        return text.substring(0, text.offsetByCodePoints(0, Math.min(length, text.codePointCount(0, text.length()))));
    }

    private static String sat(long msat) {
        return format("%,d", Math.round(msat / 1000.0));
    }

    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
