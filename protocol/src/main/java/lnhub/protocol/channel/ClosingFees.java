package lnhub.protocol.channel;

import java.util.Optional;
import java.util.regex.Pattern;
import lnhub.protocol.units.Bytes;

/**
 * How far the closing fee is negotiated, in satoshi. A reconnection begins again, but what the peer has refused is
 * remembered for some blocks: Core Lightning refuses by ending the connection.
 *
 * @param sentSat our last proposal on this connection, -1 before there was one
 * @param receivedSat the peer's, -1 before there was one
 * @param wantedSat the least that the peer would take, as far as it has refused proposals of ours
 * @param refusedAt the height at which it last did so
 * @param cuts how many connections ended over a proposal of ours
 * @param ticks for how many more {@link Command.PayDebts} we say nothing by ourselves: an answer may come, or we leave
 *     the new connection to the other channels
 * @param addresses how many new ones the peer has named in shutdown on this connection
 * @param early the peer's shutdown on this connection, before anything is negotiated
 */
public record ClosingFees(long sentSat, long receivedSat, long wantedSat, int refusedAt, int cuts, int ticks,
        int addresses, Early early) {
    public static final ClosingFees NONE = new ClosingFees(-1, -1, 0, 0, 0, 0, 0);

    /** One may come right after the proposal: two are a silence. */
    private static final int TICKS_FOR_AN_ANSWER = 2;
    /** So often a proposal may end the connection before the next one waits, each time twice as long. */
    private static final int CUTS_WITHOUT_PAUSE = 5;
    private static final int MOST_DOUBLINGS = 6;
    /** A peer that moves by this part of its fee comes to us in some fifty messages; lnd moves by a tenth. */
    private static final int LEAST_MOVE = 20;
    private static final int REMEMBERED_BLOCKS = 6;
    private static final Pattern SATOSHI = Pattern.compile("\\b(\\d{1,15}) ?sat");

    /**
     * An answer to our shutdown that does not count yet, because the peer may still repeat HTLCs behind it.
     *
     * @param possible whether the answer may have been lost with an earlier connection
     * @param script of the answer that waits
     * @param ticked whether a tick has found it waiting
     */
    public record Early(boolean possible, Optional<Bytes> script, boolean ticked) {
        public static final Early NONE = new Early(false, Optional.empty(), false);

        public Link in(Link link) {
            return link.with(link.closingFees().with(this));
        }
    }

    private ClosingFees(long sentSat, long receivedSat, long wantedSat, int refusedAt, int cuts, int ticks,
            int addresses) {
        this(sentSat, receivedSat, wantedSat, refusedAt, cuts, ticks, addresses, Early.NONE);
    }

    ClosingFees with(Early early) {
        return new ClosingFees(sentSat, receivedSat, wantedSat, refusedAt, cuts, ticks, addresses, early);
    }

    ClosingFees connected() {
        if (sentSat < 0) {
            return new ClosingFees(-1, -1, wantedSat, refusedAt, cuts, ticks, 0);
        }
        int over = cuts + 1 - CUTS_WITHOUT_PAUSE;
        return new ClosingFees(-1, -1, wantedSat, refusedAt, cuts + 1,
                over <= 0 ? 0 : 1 << Math.min(over, MOST_DOUBLINGS), 0);
    }

    /** The peer names a new address: what was proposed paid to another one. */
    public ClosingFees anew() {
        return new ClosingFees(-1, -1, wantedSat, refusedAt, cuts, ticks, addresses + 1);
    }

    /** Whether too many connections have ended over our proposals for another one now. */
    public boolean isPausing() {
        return sentSat < 0 && ticks > 0;
    }

    public ClosingFees sending(long feeSat) {
        return new ClosingFees(feeSat, receivedSat, wantedSat, refusedAt, cuts, TICKS_FOR_AN_ANSWER, addresses);
    }

    public ClosingFees receiving(long feeSat) {
        return new ClosingFees(sentSat, feeSat, wantedSat, refusedAt, cuts, ticks, addresses);
    }

    /** Once a mutual close was agreed: whether over this connection, so that the peer knows. */
    public boolean isAgreedHere() {
        return sentSat >= 0 && sentSat == receivedSat;
    }

    public ClosingFees ticking() {
        return new ClosingFees(sentSat, receivedSat, wantedSat, refusedAt, cuts, Math.max(0, ticks - 1), addresses);
    }

    /** The peer warns of our last proposal. Most say what would do: then it is that, else twice as much. */
    public ClosingFees refused(String text, int height) {
        if (sentSat < 0) {
            return this;
        }
        long enoughSat = SATOSHI.matcher(text).results().mapToLong(match -> Long.parseLong(match.group(1)))
                .filter(namedSat -> namedSat > sentSat).min().orElse(2 * sentSat);
        return new ClosingFees(sentSat, receivedSat, Math.max(stillWantedSat(height), enoughSat), height, cuts, ticks,
                addresses);
    }

    /** A fundee takes whatever it is offered, also the fee of a spike that is over. One that lasts it names again. */
    public long stillWantedSat(int height) {
        return height - refusedAt < REMEMBERED_BLOCKS ? wantedSat : 0;
    }

    public long afterSilenceSat() {
        return receivedSat >= 0 && receivedSat < sentSat ? sentSat : 2 * sentSat;
    }

    /** Whether the peer comes towards us: its first fee is no reason to think otherwise. */
    public boolean isMetBy(long feeSat) {
        return receivedSat < 0
                || Math.abs(feeSat - sentSat) + feeSat / LEAST_MOVE <= Math.abs(receivedSat - sentSat);
    }

    /**
     * Our next proposal to a peer that wants {@code feeSat} (BOLT 2: strictly between, "even if only by a single
     * satoshi"). A peer that moves can come all the way; to one that does not we go, by no more than a factor of two.
     */
    public long towards(long feeSat) {
        return isMetBy(feeSat) ? sentSat + Long.signum(feeSat - sentSat)
                : Math.clamp(feeSat, sentSat / 2, 2 * sentSat);
    }
}
