package lnhub.protocol.channel.simulation;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.RevokeAndAck;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.UpdateAddHtlc;
import lnhub.protocol.wire.UpdateFailHtlc;
import lnhub.protocol.wire.UpdateFailMalformedHtlc;
import lnhub.protocol.wire.UpdateFee;
import lnhub.protocol.wire.UpdateFulfillHtlc;

/**
 * What LDK 0.1.5 keeps of a channel with anchors, and what it closes the channel for (ln/channel.rs). It is told of
 * each message, and shares no rule and no sum with the hub.
 */
final class LdkRules {
    private static final long COMMITMENT_WEIGHT = 1124;
    private static final long HTLC_WEIGHT = 172;
    private static final long ANCHORS_MSAT = 660_000;
    /** 10,000 msat for each satoshi per 1000 weight units of its highest estimate, which is 253 at least. */
    private static final long MOST_DUST_MSAT = 253 * 10_000;

    /** An HTLC of either side. Whoever has offered it is its payer here. */
    private static final class Htlc {
        final long amountMsat;
        /** Whether a commitment_signed of its payer covers it. */
        boolean signed;
        boolean removed;
        boolean paid;
        /** Whether a commitment_signed of its payee covers the removal. */
        boolean removalSigned;
        /** Whether the next revoke_and_ack of the hub's is the last that LDK waits for. */
        boolean ends;

        Htlc(long amountMsat) {
            this.amountMsat = amountMsat;
        }

        void remove(boolean fulfilled) {
            removed = true;
            paid = fulfilled;
        }

        void forgetUnsigned() {
            removed = removalSigned;
        }
    }

    private final ChannelParams params;
    private final long capacitySat;
    private final Map<Long, Htlc> received = new LinkedHashMap<>();
    private final Map<Long, Htlc> offered = new LinkedHashMap<>();
    /** Without what the HTLCs will bring, with what they will cost. */
    private long ownMsat;
    private int feeratePerKw;
    /** Zero while none is under way. */
    private int nextFeeratePerKw;
    private boolean nextIsSigned;
    /** Whether a commitment_signed of LDK's has no answer. */
    private boolean awaitsRevocation;
    private boolean hubShutsDown;
    private boolean shutsDown;
    private boolean negotiates;

    /** @param ldk its end of the channel, without HTLCs */
    LdkRules(End ldk) {
        this.params = ldk.commitments().params();
        this.capacitySat = ldk.commitments().funding().capacitySat();
        this.ownMsat = ldk.commitments().localMsat();
        this.feeratePerKw = ldk.commitments().feeratePerKw();
    }

    private static void check(boolean held, String otherwise) {
        if (!held) {
            throw new AssertionError("LDK closes: " + otherwise);
        }
    }

    // --- what the hub says ---

    /** @throws AssertionError when LDK would close the channel */
    void received(Message message) {
        switch (message) {
            case UpdateAddHtlc add -> add(add);
            case UpdateFulfillHtlc fulfill -> remove(fulfill.id(), true);
            case UpdateFailHtlc fail -> remove(fail.id(), false);
            case UpdateFailMalformedHtlc fail -> remove(fail.id(), false);
            case UpdateFee fee -> change(fee.feeratePerKw());
            case CommitmentSigned signed -> {
                check(!negotiates, "commitment_signed after closing_signed");
                received.values().forEach(htlc -> htlc.signed = true);
                offered.values().forEach(htlc -> htlc.removalSigned = htlc.removed);
                nextIsSigned |= !params.funder() && nextFeeratePerKw > 0;
            }
            case RevokeAndAck revoked -> {
                check(!negotiates, "revoke_and_ack after closing_signed");
                revoked();
            }
            case Shutdown shutdown -> {
                check(received.values().stream().allMatch(htlc -> htlc.signed), "shutdown before HTLCs are signed");
                hubShutsDown = true;
            }
            case ClosingSigned closing -> {
                check(hubShutsDown && shutsDown, "closing_signed before both have said shutdown");
                check(received.isEmpty() && offered.isEmpty(), "closing_signed while there are HTLCs");
                check(negotiates || !params.funder(), "closing_signed before that of the funder");
            }
            default -> { }
        }
    }

    private void add(UpdateAddHtlc add) {
        check(!hubShutsDown, "an HTLC after shutdown");
        check(received.size() < params.local().maxAcceptedHtlcs(), "more HTLCs than it accepts");
        long inFlightMsat = sum(received.values(), htlc -> true) + add.amountMsat();
        check(inFlightMsat <= params.local().maxHtlcValueInFlightMsat(), "more in HTLCs than it accepts");
        // What the hub has claimed counts once that is signed, not before.
        long claimedMsat = sum(offered.values(), htlc -> htlc.removalSigned && htlc.paid);
        long leftMsat = capacitySat * 1000 - ownMsat + claimedMsat - inFlightMsat;
        long feesMsat = params.funder() ? 0 : feesMsat(add, params.remote().dustLimitSat());
        check(leftMsat - feesMsat >= params.local().channelReserveSat() * 1000, "HTLC " + add.id() + " leaves the hub "
                + leftMsat + " msat, of which " + feesMsat + " are for fees");
        check(!params.funder() || ownMsat - feesMsat(add, params.local().dustLimitSat())
                >= params.remote().channelReserveSat() * 1000, "it cannot pay for HTLC " + add.id());
        received.put(add.id(), new Htlc(add.amountMsat()));
    }

    /** By the rate that is in force, whatever is under way. */
    private long feesMsat(UpdateAddHtlc add, long dustLimitSat) {
        Predicate<Htlc> hasOutput = htlc -> htlc.amountMsat / 1000 >= dustLimitSat;
        long htlcs = received.values().stream().filter(hasOutput).count()
                + offered.values().stream().filter(hasOutput).filter(htlc -> !htlc.removalSigned).count()
                + (hasOutput.test(new Htlc(add.amountMsat())) ? 1 : 0);
        return (COMMITMENT_WEIGHT + HTLC_WEIGHT * htlcs) * feeratePerKw / 1000 * 1000 + ANCHORS_MSAT;
    }

    private static long sum(Collection<Htlc> htlcs, Predicate<Htlc> which) {
        return htlcs.stream().filter(which).mapToLong(htlc -> htlc.amountMsat).sum();
    }

    private void remove(long id, boolean fulfilled) {
        Htlc htlc = offered.get(id);
        check(htlc != null && htlc.signed && !htlc.removed, "the end of HTLC " + id + ", which it does not wait for");
        htlc.remove(fulfilled);
    }

    /** It closes for a raise as well; the hub takes that upon itself where mempools ask for more. */
    private void change(int toPerKw) {
        check(!params.funder(), "update_fee by who does not pay");
        long dustLimitSat = Math.max(params.local().dustLimitSat(), params.remote().dustLimitSat());
        Predicate<Htlc> isDust = htlc -> htlc.amountMsat / 1000 < dustLimitSat;
        long dustMsat = sum(received.values(), isDust) + sum(offered.values(), isDust);
        check(toPerKw > feeratePerKw || dustMsat <= MOST_DUST_MSAT, "update_fee with " + dustMsat + " msat in dust");
        nextFeeratePerKw = toPerKw;
        nextIsSigned = false;
    }

    private void revoked() {
        awaitsRevocation = false;
        ownMsat += sum(received.values(), htlc -> htlc.removalSigned && htlc.paid);
        received.values().removeIf(htlc -> htlc.removalSigned);
        ownMsat -= sum(offered.values(), htlc -> htlc.ends && htlc.paid);
        offered.values().removeIf(htlc -> htlc.ends);
        takeOverFeerate();
    }

    private void takeOverFeerate() {
        if (nextIsSigned) {
            feeratePerKw = nextFeeratePerKw;
            nextFeeratePerKw = 0;
            nextIsSigned = false;
        }
    }

    // --- what LDK says ---

    void sent(Message message) {
        switch (message) {
            case UpdateAddHtlc add -> offered.putIfAbsent(add.id(), new Htlc(add.amountMsat()));
            case UpdateFulfillHtlc fulfill -> received.get(fulfill.id()).remove(true);
            case UpdateFailHtlc fail -> received.get(fail.id()).remove(false);
            case UpdateFailMalformedHtlc fail -> received.get(fail.id()).remove(false);
            case UpdateFee fee -> nextFeeratePerKw = fee.feeratePerKw();
            case CommitmentSigned again when awaitsRevocation -> { }
            case CommitmentSigned signed -> signs();
            case Shutdown shutdown -> shutsDown = true;
            case ClosingSigned closing -> negotiates = true;
            default -> { }
        }
    }

    private void signs() {
        awaitsRevocation = true;
        received.values().forEach(htlc -> htlc.removalSigned = htlc.removed);
        offered.values().forEach(htlc -> {
            htlc.signed = true;
            htlc.ends = htlc.removalSigned;
        });
        if (params.funder()) {
            nextIsSigned = nextFeeratePerKw > 0;
        } else {
            takeOverFeerate();
        }
    }

    /** What is not signed is forgotten. */
    void disconnected() {
        negotiates = false;
        received.values().removeIf(htlc -> !htlc.signed);
        offered.values().removeIf(htlc -> !htlc.signed);
        received.values().forEach(Htlc::forgetUnsigned);
        offered.values().forEach(Htlc::forgetUnsigned);
        nextFeeratePerKw = nextIsSigned ? nextFeeratePerKw : 0;
    }
}
