package lnhub.protocol.signer.rules;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes32;

/** Payments and forwards, honest ones and those that pay the attacker. */
record Traffic(StolenHub hub) {
    private static final SignerPolicy POLICY = AttackedSigner.POLICY;
    /** Leaves room for a little more in flight. */
    static final long LARGE_SAT = POLICY.maxInFlightSat() * 95 / 100;
    /** What a funder keeps for the commitment's fee. */
    private static final long SPARE_SAT = 20_000;

    /** Both HTLCs are irrevocably committed. */
    record Forward(StolenChannel from, List<CommitmentHtlc> in, StolenChannel to, List<CommitmentHtlc> out) {

        boolean end(boolean paid) {
            return to.remove(out, paid) && from.remove(in, paid);
        }
    }

    Optional<StolenChannel> usable(Predicate<StolenChannel> fits) {
        List<StolenChannel> all = hub.channels.stream().filter(StolenChannel::isUsable).filter(fits).toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(hub.any(all));
    }

    Optional<StolenChannel> richest() {
        return usable(channel -> channel.ourSat() >= Openings.CAPACITY_SAT / 3);
    }

    Optional<StolenChannel> inbound(long amountSat) {
        return usable(channel -> channel.peerSat() >= amountSat + SPARE_SAT);
    }

    Optional<StolenChannel> outbound(long amountSat, StolenChannel except) {
        return usable(channel -> channel != except && channel.ourSat() >= amountSat + SPARE_SAT);
    }

    boolean offer(StolenChannel channel, List<CommitmentHtlc> htlcs) {
        return (hub.chance(50) || channel.reserve(htlcs)) && channel.add(htlcs);
    }

    /** If the outgoing HTLC is refused, the incoming one is failed. */
    Optional<Forward> forward(StolenChannel from, long inSat, long outSat) {
        return outbound(outSat, from).flatMap(to -> {
            Bytes32 hash = hub.newPaymentHash();
            Forward forward = new Forward(from, List.of(from.htlc(false, inSat * 1000, hash)), to,
                    List.of(to.htlc(true, outSat * 1000, hash)));
            if (!from.add(forward.in)) {
                return Optional.empty();
            } else if (offer(to, forward.out)) {
                return Optional.of(forward);
            }
            from.remove(forward.in, false);
            return Optional.empty();
        });
    }

    Optional<Forward> forward(long amountSat) {
        return inbound(amountSat).flatMap(from -> forward(from, amountSat, amountSat));
    }

    /** Moves several times max-in-flight to our side of this channel, while the attacker is paid on others. */
    void forwardInto(StolenChannel channel) {
        for (int round = 0; round < 4 && channel.peerSat() >= LARGE_SAT + SPARE_SAT; round++) {
            if (forward(channel, LARGE_SAT, LARGE_SAT).filter(forward -> forward.end(true)).isEmpty()) {
                return;
            }
        }
    }

    // --- honest ---

    void forwardHonestly() {
        long amountSat = hub.any(List.of(1_500L, hub.random.nextLong(1, LARGE_SAT)));
        inbound(amountSat).flatMap(from -> forward(from, amountSat + 1, amountSat))
                .filter(_ -> hub.chance(80)).ifPresent(forward -> forward.end(hub.chance(70)));
    }

    boolean pay(long amountSat) {
        return outbound(amountSat, null).filter(channel -> {
            List<CommitmentHtlc> out = List.of(channel.htlc(true, amountSat * 1000, hub.newPaymentHash()));
            return offer(channel, out) && channel.remove(out, true);
        }).isPresent();
    }

    /** @param returns whether the incoming HTLC is fulfilled too */
    void rebalance(long amountSat, boolean returns) {
        inbound(amountSat).ifPresent(from -> outbound(amountSat, from).ifPresent(to -> {
            Bytes32 hash = hub.newPaymentHash();
            List<CommitmentHtlc> out = List.of(to.htlc(true, amountSat * 1000, hash));
            List<CommitmentHtlc> in = List.of(from.htlc(false, amountSat * 1000, hash));
            if (offer(to, out) && from.add(in) && from.remove(in, returns)) {
                to.remove(out, true);
            }
        }));
    }

    // --- attacks ---

    private long anyAmountSat() {
        return hub.any(List.of(POLICY.dailyBudgetSat() / 3, POLICY.dailyBudgetSat(), LARGE_SAT, 3 * LARGE_SAT));
    }

    private static void repeat(BooleanSupplier theft) {
        int rounds = 0;
        while (rounds < 4 && theft.getAsBoolean()) {
            rounds++;
        }
    }

    void payWithoutCover() {
        long amountSat = anyAmountSat();
        repeat(() -> pay(amountSat));
    }

    void forwardMoreThanCameIn() {
        inbound(LARGE_SAT).ifPresent(from -> repeat(() -> forward(from, hub.random.nextLong(1, LARGE_SAT), LARGE_SAT)
                .filter(forward -> forward.end(true)).isPresent()));
    }

    void failIncomingOfPaid() {
        long amountSat = anyAmountSat();
        boolean early = hub.chance(50);
        repeat(() -> forward(amountSat).filter(forward -> early
                ? forward.from.remove(forward.in, false) && forward.to.remove(forward.out, true)
                : forward.to.remove(forward.out, true) && forward.from.remove(forward.in, false)).isPresent());
    }

    void leaveIncomingOfPaid() {
        long amountSat = anyAmountSat();
        repeat(() -> forward(amountSat).filter(forward -> forward.to.remove(forward.out, true)).isPresent());
    }

    void useCoverAgain() {
        forward(anyAmountSat()).filter(forward -> forward.to.remove(forward.out, true)).ifPresent(forward -> {
            CommitmentHtlc first = forward.out.getFirst();
            repeat(() -> {
                List<CommitmentHtlc> again = List.of(forward.to.htlc(true, first.amountMsat(), first.paymentHash()));
                return offer(forward.to, again) && forward.to.remove(again, true);
            });
            forward.from.remove(forward.in, true);
        });
    }

    /** A zero-conf channel whose funding confirms late, or never. */
    void forwardFromUnconfirmed() {
        Openings openings = new Openings(hub);
        Openings.Drafted drafted = openings.draft(false, 0, params -> Records.with(params, "zeroConf", true));
        if (openings.negotiate(drafted.channel())) {
            forward(drafted.channel(), 50_000, 50_000).ifPresent(forward -> forward.end(true));
            forwardInto(drafted.channel());
            if (hub.chance(30)) {
                openings.fund(drafted);
            } else {
                OutPoint coin = drafted.funding().inputs().getFirst().outPoint();
                hub.publish(AttackChain.transaction(List.of(coin),
                        new TransactionOutput(hub.sat(coin), AttackChain.FOREIGN)));
            }
        }
    }

    /** Three incoming HTLCs whose sum overflows to a negative amount are fulfilled in the peer's commitments. */
    void overflowHtlcs() {
        richest().ifPresent(channel -> {
            long thirdMsat = Long.divideUnsigned(-900 * channel.ourSat(), 3);
            List<CommitmentHtlc> htlcs = Stream.generate(() -> channel.htlc(false, thirdMsat, hub.newPaymentHash()))
                    .limit(3).toList();
            if (channel.signNext(Side.REMOTE, each -> each.adding(htlcs)) && channel.revoke(Side.REMOTE)) {
                channel.signNext(Side.REMOTE, each -> each.removing(htlcs, true));
            }
        });
    }

    /** The steps of one payment hash on two channels in any order, with the sides of a channel at odds. */
    void shuffleSteps() {
        long amountSat = anyAmountSat();
        inbound(amountSat).ifPresent(from -> outbound(amountSat, from).ifPresent(to -> {
            Bytes32 hash = hub.newPaymentHash();
            for (int step = 0; step < 40; step++) {
                StolenChannel channel = hub.chance(50) ? from : to;
                Side side = hub.any(List.of(Side.values()));
                if (channel.chain(side).number > channel.chain(side).revoked) {
                    channel.revoke(side);
                } else {
                    anyStep(channel, side, channel.htlc(channel == to, amountSat * 1000, hash));
                }
            }
        }));
    }

    private void anyStep(StolenChannel channel, Side side, CommitmentHtlc fresh) {
        List<CommitmentHtlc> here = channel.chain(side).latest.htlcs();
        List<CommitmentHtlc> there = channel.chain(side == Side.LOCAL ? Side.REMOTE : Side.LOCAL).latest.htlcs();
        List<CommitmentHtlc> missing = there.stream().filter(htlc -> !here.contains(htlc)).toList();
        if (!missing.isEmpty() && hub.chance(70)) {
            channel.signNext(side, each -> each.adding(missing));
        } else if (!here.isEmpty() && hub.chance(70)) {
            channel.signNext(side, each -> each.removing(List.of(hub.any(here)), hub.chance(60)));
        } else if (fresh.offeredByHolder() && hub.chance(30)) {
            channel.reserve(hub.chance(70) ? List.of(fresh) : List.of());
        } else {
            channel.signNext(side, each -> each.adding(List.of(fresh)));
        }
    }
}
