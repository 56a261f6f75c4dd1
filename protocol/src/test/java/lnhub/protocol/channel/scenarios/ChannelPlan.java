package lnhub.protocol.channel.scenarios;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.transactions.CommitmentFormat;

/** A channel of a {@link Scenario}: its HTLCs, who closes it, and what its peer does then. */
public final class ChannelPlan {
    /**
     * @param preimageAt for an incoming one when the hub learns the preimage; for an outgoing one from when on the
     *     peer shows it on chain
     * @param upstreamExpiry 0 for an incoming one
     */
    record Htlc(boolean incoming, long sat, int expiry, int upstreamExpiry, int preimageAt) {
        /** Whether the hub loses it unless it acts. */
        boolean isAtStake() {
            return !incoming || preimageAt <= expiry;
        }

        /** After this block it is lost to a peer that pays enough. */
        int lastSafeBlock() {
            return incoming ? expiry : upstreamExpiry;
        }
    }

    /** What the peer's claims are like. */
    enum Peer {
        /** It claims nothing. */
        GONE,
        /** It pays twice what blocks ask for. */
        RACES,
        /** Its transactions pay {@link #pinSat}, and are so heavy that no block takes them. */
        PINS,
        /** Only miners know its transactions: they mine nothing of the hub's that spends the same outputs. */
        PINS_UNSEEN
    }

    final List<Htlc> htlcs = new ArrayList<>();
    final Set<Htlc> overpaid = new HashSet<>();
    long hubSat = 100_000_000;
    CommitmentFormat format = CommitmentFormat.ANCHORS;
    boolean hubFunds;
    int hubClosesAt = Scenario.NEVER;
    int peerClosesAt = Scenario.NEVER;
    boolean revoked;
    boolean peerPaysForCommitment;
    Peer peer = Peer.RACES;
    long pinSat;
    long bidSat;
    boolean peerBatches;
    Optional<Map.Entry<Integer, Command.Hasten>> bump = Optional.empty();

    /** HTLCs of the peer's whose preimages the hub knows from the start. */
    public ChannelPlan incoming(int count, long sat, int expiry) {
        return incoming(count, sat, expiry, 0);
    }

    ChannelPlan incoming(int count, long sat, int expiry, int preimageAt) {
        return add(count, new Htlc(true, sat, expiry, 0, preimageAt));
    }

    /** Incoming forwards of which next to nothing was paid on: their sender chooses when the preimages come. */
    ChannelPlan overpaid(int count, long sat, int expiry, int preimageAt) {
        overpaid.add(incoming(count, sat, expiry, preimageAt).htlcs.getLast());
        return this;
    }

    /** Slots that the peer fills to make the commitment heavy. */
    ChannelPlan filled(int slots) {
        return incoming(slots, 3_000, 100, Scenario.NEVER);
    }

    /** Forwards with the default delta. The peer shows their preimages once they have expired upstream. */
    public ChannelPlan outgoing(int count, long sat, int expiry) {
        return outgoing(count, sat, expiry, expiry + Context.USUAL_CLTV_EXPIRY_DELTA);
    }

    ChannelPlan outgoing(int count, long sat, int expiry, int upstreamExpiry) {
        return outgoing(count, sat, expiry, upstreamExpiry, upstreamExpiry);
    }

    ChannelPlan outgoing(int count, long sat, int expiry, int upstreamExpiry, int preimageAt) {
        return add(count, new Htlc(false, sat, expiry, upstreamExpiry, preimageAt));
    }

    /** The same with another expiry for each, one block after the other. */
    ChannelPlan outgoingInTurn(int count, long sat, int firstExpiry) {
        IntStream.range(0, count).forEach(index -> outgoing(1, sat, firstExpiry + index));
        return this;
    }

    /** The same, and the peer has their preimages from the block before the first expires. */
    ChannelPlan pinnableInTurn(int count, long sat, int firstExpiry) {
        IntStream.range(firstExpiry, firstExpiry + count).forEach(expiry ->
                outgoing(1, sat, expiry, expiry + Context.USUAL_CLTV_EXPIRY_DELTA, firstExpiry - 1));
        return this;
    }

    ChannelPlan incomingInTurn(int count, long sat, int firstExpiry) {
        IntStream.range(0, count).forEach(index -> incoming(1, sat, firstExpiry + index));
        return this;
    }

    private ChannelPlan add(int count, Htlc htlc) {
        htlcs.addAll(Collections.nCopies(count, htlc));
        return this;
    }

    public ChannelPlan balance(long sat) {
        hubSat = sat;
        return this;
    }

    ChannelPlan withoutAnchors() {
        format = CommitmentFormat.STATIC_REMOTE_KEY;
        return this;
    }

    ChannelPlan zeroFee() {
        format = CommitmentFormat.ZERO_FEE;
        return this;
    }

    ChannelPlan fundedByHub() {
        hubFunds = true;
        return this;
    }

    /** Else the hub closes when an HTLC is due. */
    public ChannelPlan hubCloses(int at) {
        hubClosesAt = at;
        return this;
    }

    /** It leaves the CPFP child to the hub. */
    public ChannelPlan peerCloses(int at) {
        peerClosesAt = at;
        return this;
    }

    /** With a commitment that it has revoked, and that has all the HTLCs. */
    public ChannelPlan breach(int at) {
        revoked = true;
        return peerCloses(at);
    }

    ChannelPlan peerPaysForIt() {
        peerPaysForCommitment = true;
        return this;
    }

    ChannelPlan peerIsGone() {
        peer = Peer.GONE;
        return this;
    }

    /** Each of its claims pays this, and is in the mempool before the hub has heard of the block. */
    ChannelPlan peerBids(long feeSat) {
        bidSat = feeSat;
        return this;
    }

    /** It takes all that it can of the hub's commitment in one transaction. */
    ChannelPlan inOneTransaction() {
        peerBatches = true;
        return this;
    }

    ChannelPlan peerPins(long feeSat) {
        peer = Peer.PINS;
        pinSat = feeSat;
        return this;
    }

    ChannelPlan peerPinsUnseen() {
        peer = Peer.PINS_UNSEEN;
        return this;
    }

    /** As bumpforceclosefee does. */
    ChannelPlan operatorBumps(int at, int rate, long budgetSat) {
        bump = Optional.of(Map.entry(at, new Command.Hasten(rate * 250, budgetSat)));
        return this;
    }

    @Override
    public String toString() {
        return "channel(" + format + ", hub closes " + hubClosesAt + ", peer " + peerClosesAt
                + (revoked ? " revoked " : " ")
                + peer + ", " + htlcs.stream().collect(Collectors.groupingBy(htlc -> htlc, Collectors.counting()))
                + ")";
    }
}
