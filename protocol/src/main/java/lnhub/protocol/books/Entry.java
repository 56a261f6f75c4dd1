package lnhub.protocol.books;

import java.util.Optional;

/**
 * One movement from an account to another.
 *
 * @param msat never negative
 * @param about the channel whose profit it changes; the wallet if there is none
 * @param reference a txid as explorers show it, a payment hash, or empty
 * @param memo other people's text
 * @param htlc whose outcome it is
 */
public record Entry(long atMs, EntryKind kind, Account from, Account to, long msat, Account about, String reference,
        String memo, Optional<HtlcName> htlc) {
    /** BOLT 11 has room for no longer description. */
    public static final int MAX_MEMO = 639;

    public Entry {
        if (msat < 0) {
            throw new IllegalArgumentException("an entry of " + msat + " msat");
        }
        // PostgreSQL stores no NUL in a text.
        memo = memo.substring(0, Math.min(memo.length(), MAX_MEMO)).replace('\0', ' ');
    }

    /** @param msat a negative amount moves the other way */
    public static Entry of(long atMs, EntryKind kind, Account from, Account to, long msat, Account about,
            String reference) {
        return new Entry(atMs, kind, msat < 0 ? to : from, msat < 0 ? from : to, Math.abs(msat), about, reference, "",
                Optional.empty());
    }

    public Entry with(HtlcName name) {
        return new Entry(atMs, kind, from, to, msat, about, reference, memo, Optional.of(name));
    }

    public Entry withMemo(String text) {
        return new Entry(atMs, kind, from, to, msat, about, reference, text, htlc);
    }

    /** What it takes from the profit; negative for income. */
    public long costMsat() {
        return (isProfit(to) ? msat : 0) - (isProfit(from) ? msat : 0);
    }

    private static boolean isProfit(Account account) {
        return account.equals(Account.INCOME) || account.equals(Account.EXPENSES);
    }
}
