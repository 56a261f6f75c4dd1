package lnhub.protocol.sweep;

import java.util.Comparator;
import java.util.stream.IntStream;

/** The numbers of the promise in ops/guide/sweeper.md. The simulation of the sweeper checks them. */
public final class SweepPromise {
    /** F, the feerate that is assumed to get into the next block: 100 sat/vB. */
    public static final int FEERATE_PER_KW = 25_000;
    /** C, how many channels may close by force within a day. */
    public static final int CLOSES = 4;
    /** The most HTLCs that have to be claimed in each of them. */
    public static final int HTLCS_PER_CLOSE = 20;
    /** F is offered so many blocks before a deadline: an outage of six and a reorganisation of two still fit. */
    public static final int LEAD_BLOCKS = 8;

    /**
     * The wallet splits its change into no smaller UTXOs. The child of a zero-fee commitment has room for twelve, which
     * must pay F for a commitment whose slots the peer has filled.
     */
    public static final long LEAST_UTXO_SAT = 60_000;

    /** A commitment and its CPFP child. */
    private static final int CLOSE_VBYTES = 560;
    /** An output that the peer adds to the commitment by filling a slot. */
    private static final int SLOT_VBYTES = 43;
    /** An HTLC's output, and a transaction for it alone. */
    private static final int HTLC_VBYTES = 320;
    /** Replacements, further inputs and split change cost a quarter more. */
    private static final int MARGIN_PERCENT = 125;
    /** Below F the first claims may overshoot the feerate of blocks, with money that later ones would need. */
    private static final int SHORT_MARGIN_PERCENT = 250;

    private SweepPromise() {
    }

    /**
     * The feerate up to which a wallet keeps the promise, at most F.
     *
     * @param walletSat in confirmed UTXOs that no transaction spends
     * @param channels with anchors
     * @param slots the most HTLCs that a peer may offer in one of them
     */
    public static long feeratePerKw(long walletSat, int channels, int slots) {
        return walletSat >= reserveSat(FEERATE_PER_KW, channels, slots) ? FEERATE_PER_KW
                : walletSat * 100_000 / (SHORT_MARGIN_PERCENT * weight(channels, slots));
    }

    /** What the wallet needs to keep the promise up to a feerate. */
    public static long reserveSat(long feeratePerKw, int channels, int slots) {
        int percent = feeratePerKw >= FEERATE_PER_KW ? MARGIN_PERCENT : SHORT_MARGIN_PERCENT;
        return Math.ceilDiv(percent * feeratePerKw * weight(channels, slots), 100_000);
    }

    private static long weight(int channels, int slots) {
        return 4L * Math.min(channels, CLOSES) * (CLOSE_VBYTES + SLOT_VBYTES * slots + HTLC_VBYTES * HTLCS_PER_CLOSE);
    }

    /** Of several deadlines the one to pay for: the nearest, unless that has passed and another is about to. */
    public static int mostUrgent(IntStream deadlines, int nextHeight) {
        return deadlines.boxed().min(Comparator.comparing((Integer deadline) -> !isDue(deadline, nextHeight))
                .thenComparing(deadline -> deadline)).orElse(SweepRequest.NO_DEADLINE);
    }

    /** Whether a deadline is still ahead, and so near that F is offered. */
    static boolean isDue(int deadline, int nextHeight) {
        return deadline > nextHeight && deadline - nextHeight <= LEAD_BLOCKS;
    }
}
