package lnhub.ops.service.books;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import lnhub.actors.books.BookCalls;
import lnhub.ops.api.Messages;
import lnhub.ops.hubrpc.BooksAccount;
import lnhub.ops.hubrpc.BooksDay;
import lnhub.ops.hubrpc.BooksDifference;
import lnhub.ops.hubrpc.BooksEntry;
import lnhub.ops.hubrpc.BooksLine;
import lnhub.ops.hubrpc.BooksReportResponse;
import lnhub.ops.hubrpc.BooksTotals;
import lnhub.ops.hubrpc.CheckBooksResponse;
import lnhub.persistence.tables.BookSums;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.ChannelLabel;
import lnhub.protocol.books.Entry;
import lnhub.protocol.books.Totals;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;

/** The books in their messages. @param names of the channels' accounts */
public record BookMessages(Map<Account, BookCalls.Name> names) {
    BooksAccount account(Account account) {
        BookCalls.Name name = names.get(account);
        if (name == null) {
            return BooksAccount.newBuilder().setName(account.toString()).build();
        }
        ChannelLabel label = name.label();
        return BooksAccount.newBuilder().setName(name(account))
                .setChanId(label.id().map(ShortChannelId::value).orElse(0L))
                .setChannelPoint(Messages.outPoint(label.funding())).setPubKey(label.peer().toHex())
                .setPeerAlias(name.peerAlias()).setClosed(name.closed()).build();
    }

    private String name(Account account) {
        return Optional.ofNullable(names.get(account)).map(BookCalls.Name::label).map(label ->
                        label.id().map(ShortChannelId::toString).orElseGet(() -> Messages.outPoint(label.funding())))
                .orElseGet(account::toString);
    }

    public static BooksTotals totals(Totals totals) {
        return BooksTotals.newBuilder().setForwardsOut(totals.out().forwards()).setForwardsIn(totals.in().forwards())
                .setOutMsat(totals.out().amountMsat()).setInMsat(totals.in().amountMsat())
                .setFeeEarnedMsat(totals.out().feeMsat()).setFeeBroughtMsat(totals.in().feeMsat())
                .setRebalancingMsat(totals.rebalancingMsat()).setChainFeeMsat(totals.chainFeeMsat())
                .setLostMsat(totals.lostMsat()).setProfitMsat(totals.profitMsat())
                .setPaymentFeeMsat(totals.paymentFeeMsat()).setBalanceChangeMsat(totals.changeMsat()).build();
    }

    public BooksReportResponse report(BookCalls.Report report, boolean byPeer) {
        Set<PublicKey> withOpenChannel = names.values().stream().filter(name -> !name.closed())
                .map(name -> name.label().peer()).collect(Collectors.toSet());
        Map<BooksAccount, BookSums.Figures> lines = new HashMap<>();
        report.accounts().forEach((account, figures) -> {
            if (!account.equals(Account.NODE)) {
                lines.merge(byPeer && names.containsKey(account) ? peer(names.get(account), withOpenChannel)
                        : account(account), figures, BookSums.Figures::plus);
            }
        });
        return BooksReportResponse.newBuilder().setFrom(report.from().toString()).setTo(report.to().toString())
                .addAllLines(lines.entrySet().stream().map(each -> line(each.getKey(), each.getValue(), report.days()))
                        .sorted(Comparator.comparingLong((BooksLine line) -> -line.getTotals().getProfitMsat())
                                .thenComparing(line -> line.getAccount().getName())).toList())
                .setTotal(line(account(Account.NODE), report.of(Account.NODE), report.days()))
                .addAllWarnings(report.warnings()).build();
    }

    private static BooksAccount peer(BookCalls.Name name, Set<PublicKey> withOpenChannel) {
        PublicKey peer = name.label().peer();
        return BooksAccount.newBuilder().setName(peer.toHex()).setPubKey(peer.toHex()).setPeerAlias(name.peerAlias())
                .setClosed(!withOpenChannel.contains(peer)).build();
    }

    private static BooksLine line(BooksAccount account, BookSums.Figures figures, long days) {
        return BooksLine.newBuilder().setAccount(account).setTotals(totals(figures.totals()))
                .setAverageBalanceMsat(Math.round(figures.msatDays() / days))
                .setYearlyReturnPercent(100 * figures.yearlyReturn().orElse(0)).build();
    }

    BooksEntry entry(Entry entry) {
        return BooksEntry.newBuilder().setAtMs(entry.atMs()).setKind(entry.kind().name().toLowerCase(Locale.ROOT))
                .setFromAccount(name(entry.from())).setToAccount(name(entry.to())).setAmountMsat(entry.msat())
                .setAccount(account(entry.about())).setReference(entry.reference()).setMemo(entry.memo()).build();
    }

    BooksDay day(BookSums.Day day) {
        return BooksDay.newBuilder().setDate(day.date().toString()).setAccount(account(day.account()))
                .setTotals(totals(day.totals())).build();
    }

    public CheckBooksResponse check(BookCalls.Check check) {
        return CheckBooksResponse.newBuilder().setBalanced(check.differences().isEmpty()).setAccounts(check.accounts())
                .addAllDifferences(check.differences().stream().map(each -> BooksDifference.newBuilder()
                        .setAccount(account(each.account())).setBooksMsat(each.booksMsat())
                        .setRealMsat(each.realMsat()).setBusy(each.busy()).build()).toList())
                .addAllWarnings(check.warnings()).build();
    }
}
