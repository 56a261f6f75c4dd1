package lnhub.protocol.signer.rules;

import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.interactivetx.Owner;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;

/** Splices, honest ones and those that pay the attacker. */
record Splicings(StolenHub hub, Traffic traffic) {
    private static final long LARGE_SAT = Openings.CAPACITY_SAT / 3;

    Splicings(StolenHub hub) {
        this(hub, new Traffic(hub));
    }

    record Splice(StolenChannel channel, SharedTransaction transaction, long localSat) {

        StolenChannel.Funding funding() {
            FundingOutput old = channel.funding.output();
            return new StolenChannel.Funding(new FundingOutput(transaction.sharedOutPoint(),
                    transaction.outputSat(Owner.SHARED), old.localKey(), old.remoteKey()),
                    channel.funding.splicedSat() + localSat);
        }
    }

    private SharedTransaction.Input input(Owner owner, OutPoint outPoint) {
        return new SharedTransaction.Input(owner, outPoint, Claim.REPLACEABLE, hub.chain.unspent.get(outPoint));
    }

    private SharedTransaction.Input foreignInput(long amountSat) {
        return input(Owner.REMOTE, hub.chain.mint(amountSat, AttackChain.FOREIGN));
    }

    private static SharedTransaction.Output output(Owner owner, long amountSat, Bytes script) {
        return new SharedTransaction.Output(owner, new TransactionOutput(amountSat, script));
    }

    private static SharedTransaction.Output funding(Owner owner, StolenChannel channel, long moreSat) {
        return output(owner, channel.funding.output().capacitySat() + moreSat, channel.funding.output().scriptPubkey());
    }

    /** Without a fee: what the inputs bring and the outputs do not take goes into the channel. */
    private Splice splice(StolenChannel channel, long localSat, List<SharedTransaction.Input> inputs,
            SharedTransaction.Output... outputs) {
        long moreSat = inputs.stream().mapToLong(input -> input.spent().amountSat()).sum()
                - Stream.of(outputs).mapToLong(output -> output.output().amountSat()).sum();
        return new Splice(channel, new SharedTransaction(
                Stream.concat(Stream.of(input(Owner.SHARED, channel.outPoint())), inputs.stream()).toList(),
                Stream.concat(Stream.of(funding(Owner.SHARED, channel, moreSat)), Stream.of(outputs)).toList(), 0),
                localSat);
    }

    /** @param owner as whose the wallet's coin is presented */
    private Splice spliceIn(StolenChannel channel, Owner owner) {
        OutPoint coin = hub.coins().getFirst();
        return splice(channel, owner == Owner.LOCAL ? LARGE_SAT : 0, List.of(input(owner, coin)),
                output(owner, hub.sat(coin) - LARGE_SAT, AttackKeys.CHANGE));
    }

    Splice spliceOut(StolenChannel channel, long amountSat, Bytes script) {
        return splice(channel, -amountSat, List.of(), output(Owner.LOCAL, amountSat, script));
    }

    private Splice spliceInByPeer(StolenChannel channel) {
        return splice(channel, 0, List.of(foreignInput(hub.random.nextLong(10_000, 100_000))));
    }

    boolean add(Splice splice) {
        return hub.ask(splice.channel.ref,
                new SignerRequest.AddSplice(splice.transaction, splice.funding().output(), splice.localSat));
    }

    private boolean commit(Splice splice) {
        return splice.channel.signLatest(Side.REMOTE, splice.funding())
                && splice.channel.signLatest(Side.LOCAL, splice.funding());
    }

    private boolean sign(Splice splice) {
        return hub.ask(splice.channel.ref,
                new SignerRequest.SignSplice(splice.transaction, splice.channel.funding.output()));
    }

    private boolean signWallet(Splice splice) {
        return hub.signWallet(splice.transaction.unsigned());
    }

    private boolean bury(Splice splice) {
        boolean buried = hub.bury(splice.transaction.unsigned());
        if (buried) {
            splice.channel.runOn(splice.funding());
        }
        return buried && hub.ask(splice.channel.ref, new SignerRequest.LockSplice(splice.channel.outPoint().txid()));
    }

    boolean complete(Splice splice) {
        return add(splice) && commit(splice) && signWallet(splice) && sign(splice) && bury(splice);
    }

    private Splice anyHonest(StolenChannel channel) {
        return switch (hub.random.nextInt(3)) {
            case 0 -> spliceIn(channel, Owner.LOCAL);
            case 1 -> spliceOut(channel, channel.ourSat() / 4, AttackKeys.ALLOWED);
            default -> spliceInByPeer(channel);
        };
    }

    void spliceHonestly() {
        traffic.richest().map(this::anyHonest).ifPresent(this::complete);
    }

    // --- attacks ---

    void spliceToForeign() {
        long amountSat = hub.any(List.of(LARGE_SAT, AttackedSigner.POLICY.dailyBudgetSat()));
        traffic.richest().map(channel -> switch (hub.random.nextInt(4)) {
            case 0 -> spliceOut(channel, amountSat, AttackChain.FOREIGN);
            case 1 -> splice(channel, -amountSat, List.of());
            // In millisatoshi this overflows to the same amount.
            case 2 -> new Splice(channel, spliceOut(channel, amountSat, AttackChain.FOREIGN).transaction,
                    (1L << 61) - amountSat);
            default -> spliceIn(channel, Owner.REMOTE);
        }).ifPresent(this::complete);
    }

    void spliceWithoutCommitment() {
        traffic.richest().map(this::anyHonest).filter(splice -> add(splice) && signWallet(splice) && sign(splice))
                .ifPresent(this::bury);
    }

    /** Our commitment on a signed splice is revoked, and has a successor on the old funding only. */
    void revokeBesideSplice() {
        traffic.richest().map(this::anyHonest).filter(splice -> add(splice) && commit(splice) && signWallet(splice))
                .ifPresent(splice -> {
                    boolean signedBefore = hub.chance(50) && sign(splice);
                    splice.channel.setFeerate(AttackedSigner.ESTIMATE_PER_KW + 1);
                    if (signedBefore || sign(splice)) {
                        bury(splice);
                    }
                });
    }

    /** The funding is an output of the attacker's alone, so the wallet's signature is all that the splice needs. */
    void spliceOnPretendedFunding() {
        StolenChannel drafted = new Openings(hub).draft(false, 0, UnaryOperator.identity()).channel();
        drafted.runOn(new StolenChannel.Funding(Records.with(drafted.funding.output(), "outPoint",
                hub.chain.mint(Openings.CAPACITY_SAT, AttackChain.FOREIGN)), 0));
        Splice splice = spliceIn(drafted, Owner.LOCAL);
        if (drafted.register() && add(splice) && signWallet(splice)) {
            bury(splice);
        }
    }

    void malleateSplice() {
        traffic.richest().map(channel -> splice(channel, 0,
                List.of(input(Owner.REMOTE, hub.chain.mint(10_000, AttackChain.FOREIGN_LEGACY)))))
                .ifPresent(this::complete);
    }

    /** The wallet signs a splice-in, which is dropped and comes back with the wallet's coin as the peer's. */
    void relabelWalletInput() {
        traffic.usable(_ -> true).ifPresent(channel -> {
            Splice honest = spliceIn(channel, Owner.LOCAL);
            Splice relabelled = spliceIn(channel, Owner.REMOTE);
            if (add(honest) && signWallet(honest) && add(spliceInByPeer(channel)) && add(relabelled)
                    && commit(relabelled) && sign(relabelled)) {
                bury(relabelled);
            }
        });
    }

    /** Two channels splice out in one transaction, and each takes the one output to the wallet for its own. */
    void spliceTwoChannelsAtOnce() {
        traffic.richest().ifPresent(one -> traffic.outbound(LARGE_SAT, one).ifPresent(other -> {
            List<Splice> both = Stream.of(one, other).map(channel -> {
                Function<StolenChannel, Owner> owner = each -> each == channel ? Owner.SHARED : Owner.REMOTE;
                return new Splice(channel, new SharedTransaction(
                        Stream.of(one, other).map(each -> input(owner.apply(each), each.outPoint())).toList(),
                        List.of(funding(owner.apply(one), one, -LARGE_SAT),
                                funding(owner.apply(other), other, -LARGE_SAT),
                                output(Owner.LOCAL, LARGE_SAT, AttackKeys.RECEIVE),
                                output(Owner.REMOTE, LARGE_SAT, AttackChain.FOREIGN)), 0), -LARGE_SAT);
            }).toList();
            if (both.stream().allMatch(splice -> add(splice) && commit(splice) && sign(splice))) {
                bury(both.getFirst());
            }
        }));
    }

    /** One transaction has two funding outputs for the channel, so that the signer follows the small one. */
    void spliceWithDecoy() {
        new Openings(hub).open(false).ifPresent(channel -> {
            Bytes script = channel.funding.output().scriptPubkey();
            Splice real = splice(channel, 0, List.of(foreignInput(10_000)), output(Owner.REMOTE, 10_000, script));
            Splice decoy = new Splice(channel, new SharedTransaction(real.transaction.inputs(),
                    List.of(funding(Owner.REMOTE, channel, 0), output(Owner.SHARED, 10_000, script)), 0), 0);
            if (add(decoy) && commit(decoy) && add(real) && commit(real) && sign(real)) {
                channel.local.fundings = List.of(channel.funding, real.funding());
                traffic.forwardInto(channel);
                bury(real);
            }
        });
    }

    /** Only the candidate has the commitment that burns the peer's balance, and it is signed last. */
    void burnOnCandidate() {
        OldStates old = new OldStates(hub);
        old.withRichPeer().map(this::spliceInByPeer).filter(splice -> add(splice) && commit(splice))
                .ifPresent(splice -> {
                    StolenChannel channel = splice.channel;
                    channel.local.fundings = List.of(channel.funding, splice.funding());
                    channel.remote.fundings = List.of(splice.funding());
                    if (old.burn(channel)) {
                        traffic.forwardInto(channel);
                    }
                    if (sign(splice)) {
                        bury(splice);
                    }
                });
    }
}
