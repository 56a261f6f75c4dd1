package lnhub.ops.command;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import lnhub.ops.hubrpc.BooksAccount;
import lnhub.ops.hubrpc.BooksDay;
import lnhub.ops.hubrpc.BooksEntry;
import lnhub.ops.hubrpc.BooksTotals;
import lnhub.protocol.units.VisibleText;

/** The books as CSV (RFC 4180), a line at a time and without its end. */
final class BookCsv {
    static final String ENTRIES = "time_utc,kind,from,to,amount_msat,account,peer,peer_alias,reference,memo";
    static final String DAYS = "date,account,peer,peer_alias,forwards_out,forwards_in,out_msat,in_msat,"
            + "fee_earned_msat,fee_brought_msat,rebalancing_msat,chain_fee_msat,lost_msat,profit_msat,"
            + "payment_fee_msat,balance_change_msat";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);
    /** What a spreadsheet makes a date or a truth value of, though it begins with a letter. */
    private static final Pattern CONVERTED = Pattern.compile(
            "(?i)true|false|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[-/., ]*[0-9][-/.,: 0-9]*");

    private BookCsv() {
    }

    static String line(BooksEntry entry) {
        return String.join(",", TIME.format(Instant.ofEpochMilli(entry.getAtMs())), entry.getKind(),
                entry.getFromAccount(), entry.getToAccount(), Long.toString(entry.getAmountMsat()),
                account(entry.getAccount()), entry.getReference(), text(entry.getMemo()));
    }

    static String line(BooksDay day) {
        BooksTotals totals = day.getTotals();
        return LongStream.of(totals.getForwardsOut(), totals.getForwardsIn(), totals.getOutMsat(), totals.getInMsat(),
                        totals.getFeeEarnedMsat(), totals.getFeeBroughtMsat(), totals.getRebalancingMsat(),
                        totals.getChainFeeMsat(), totals.getLostMsat(), totals.getProfitMsat(),
                        totals.getPaymentFeeMsat(), totals.getBalanceChangeMsat()).mapToObj(Long::toString)
                .collect(Collectors.joining(",", day.getDate() + "," + account(day.getAccount()) + ",", ""));
    }

    private static String account(BooksAccount account) {
        return account.getName() + "," + account.getPubKey() + "," + text(account.getPeerAlias());
    }

    /**
     * Other people's text. An apostrophe keeps a spreadsheet from running it as a formula or reading it as a number. So
     * does one after each semicolon, at which spreadsheets of some countries split a line.
     */
    static String text(String text) {
        if (text.isEmpty()) {
            return "";
        }
        String shown = VisibleText.escape(text).replaceAll(";(?=[\\s\"]*[-=+@])", ";'");
        boolean plain = Character.isLetter(shown.codePointAt(0)) && !CONVERTED.matcher(shown).matches();
        return "\"" + (plain ? "" : "'") + shown.replace("\"", "\"\"") + "\"";
    }
}
