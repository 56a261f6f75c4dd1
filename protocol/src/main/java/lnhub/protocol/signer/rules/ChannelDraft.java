package lnhub.protocol.signer.rules;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.claims.FundedChannel;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.rules.SignedChannel.Closes;
import lnhub.protocol.signer.rules.SignedChannel.Spend;
import lnhub.protocol.signer.rules.SignedChannel.Version;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.CommitmentSpec;
import lnhub.protocol.transactions.CommitmentTerms;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.SecretStore;

/** A {@link SignedChannel} that a decision changes. Each change of an HTLC changes its account with it. */
final class ChannelDraft {
    final ChannelParams params;
    final List<SignedFunding> fundings;
    final List<TrackedHtlc> endedOnChain;
    SecretStore secrets;
    int approvedFeeratePerKw;
    Closes closes;
    Optional<Spend> spend;
    boolean forgotten;
    private final Draft draft;
    private final int addedAtHeight;
    private final List<Version> local;
    private final List<Version> remote;
    private final Map<TrackedHtlc.Key, TrackedHtlc> htlcs = new LinkedHashMap<>();

    ChannelDraft(SignedChannel row, Draft draft) {
        this.draft = draft;
        this.params = row.params();
        this.addedAtHeight = row.addedAtHeight();
        this.fundings = new ArrayList<>(row.fundings());
        this.local = new ArrayList<>(row.local());
        this.remote = new ArrayList<>(row.remote());
        this.endedOnChain = new ArrayList<>(row.endedOnChain());
        this.secrets = row.secrets();
        this.approvedFeeratePerKw = row.approvedFeeratePerKw();
        this.closes = row.closes();
        this.spend = row.spend();
        row.htlcs().forEach(htlc -> htlcs.put(htlc.key(), htlc));
    }

    Row finish() {
        return forgotten ? new Row.Forgotten(params.ref())
                : new SignedChannel(params, addedAtHeight, List.copyOf(fundings), List.copyOf(local),
                        List.copyOf(remote), secrets, htlcs(), List.copyOf(endedOnChain), approvedFeeratePerKw,
                        exposedMsat(), closes, spend);
    }

    // --- fundings ---

    /** See {@link SignedChannel#funding}. */
    SignedFunding funding() {
        return SignedChannel.current(fundings);
    }

    SignedFunding funding(OutPoint outPoint) {
        return fundings.stream().filter(known -> known.outPoint().equals(outPoint)).findFirst().orElseThrow(() ->
                new Draft.Refusal(Rule.KNOWN_CHANNEL, "the channel has no funding " + outPoint.txid().reversed()));
    }

    /** The funding, and the splices of it that we have signed. */
    List<SignedFunding> confirmable() {
        SignedFunding current = funding();
        return fundings.stream().filter(each -> each == current
                || each.spends(current) && each.stage() == SignedFunding.Stage.SIGNED).toList();
    }

    void put(SignedFunding changed) {
        fundings.replaceAll(known -> known.outPoint().equals(changed.outPoint()) ? changed : known);
    }

    // --- commitments ---

    /** Those that are not revoked, oldest first. */
    List<Version> versions(Side side) {
        return side == Side.LOCAL ? local : remote;
    }

    Optional<Version> version(Side side, long number) {
        return versions(side).stream().filter(version -> version.number() == number).findFirst();
    }

    /** The most that any commitment gives us on this funding, without HTLCs. */
    long balanceSat(SignedFunding funding) {
        return Stream.concat(local.stream(), remote.stream()).mapToLong(Version::balanceMsat).max().orElseThrow() / 1000
                + funding.splicedSat();
    }

    FundedChannel on(SignedFunding funding) {
        return new FundedChannel(params.localCommitment(funding.output()), params.remoteCommitment(funding.output()),
                params.local().basepoints(), params.remote().basepoints());
    }

    /** That commitment as the signer has it. @throws IllegalArgumentException if a balance would be negative */
    CommitmentTerms terms(Side side, Version version, SignedFunding funding) {
        List<CommitmentHtlc> carried = Stream.concat(htlcs.values().stream(), endedOnChain.stream())
                .filter(htlc -> htlc.span(side).has(version.number())).map(htlc -> htlc.in(side)).toList();
        long ourMsat = Math.addExact(version.balanceMsat(), Math.multiplyExact(funding.splicedSat(), 1000));
        long peerMsat = 1000 * funding.output().capacitySat()
                - carried.stream().mapToLong(CommitmentHtlc::amountMsat).reduce(ourMsat, Math::addExact);
        FundedChannel shape = on(funding);
        return side == Side.LOCAL
                ? new CommitmentTerms(shape.local(), shape.ours(), shape.theirs(), version.number(),
                        new CommitmentSpec(ourMsat, peerMsat, version.feeratePerKw(), carried))
                : new CommitmentTerms(shape.remote(), shape.theirs(), shape.ours(), version.number(),
                        new CommitmentSpec(peerMsat, ourMsat, version.feeratePerKw(), carried));
    }

    /** A penalty takes all outputs of a revoked commitment, but these may be less than our balance is by then. */
    private long exposedMsat() {
        if (spend.isPresent() || !draft.enforces(Rule.REVOKED_DUST)) {
            return 0;
        }
        long mostSat = 0;
        SignedFunding current = funding();
        for (SignedFunding funding : fundings) {
            // Also a splice that is not signed yet, since signing it is never refused for a budget.
            if (funding == current || funding.spends(current)) {
                long peerSat = funding.output().capacitySat() - funding.splicedSat()
                        - remote.getLast().balanceMsat() / 1000;
                mostSat = Math.max(mostSat, Math.min(funding.mostBurntSat(), funding.output().capacitySat())
                        - Math.max(0, peerSat) - draft.policy.maxDustExposureSat());
            }
        }
        return mostSat * 1000;
    }

    // --- HTLCs ---

    List<TrackedHtlc> htlcs() {
        return List.copyOf(htlcs.values());
    }

    Optional<TrackedHtlc> htlc(boolean offered, long id) {
        return Optional.ofNullable(htlcs.get(new TrackedHtlc.Key(offered, id)));
    }

    /** In place of the one with the same direction and id, if there is one. */
    void put(TrackedHtlc htlc) {
        TrackedHtlc before = htlcs.put(htlc.key(), htlc);
        if (before != null) {
            draft.change(before.paymentHash(), account -> account.counting(before, -1));
        }
        draft.change(htlc.paymentHash(), account -> account.counting(htlc, 1));
    }

    /** @param paid whether its amount has left the side that offered it. We collect only what is cover */
    void end(TrackedHtlc htlc, boolean paid) {
        htlcs.remove(htlc.key());
        long msat = !paid ? 0 : htlc.offered() ? htlc.amountMsat() : htlc.covers() ? -htlc.amountMsat() : 0;
        draft.change(htlc.paymentHash(), account -> account.counting(htlc, -1).paying(msat));
    }

    void endOnChain(TrackedHtlc htlc, boolean paid) {
        end(htlc, paid);
        endedOnChain.add(htlc);
    }

    /** What the accounts lose if these are lost. Cover beyond what has gone out is worth nothing. */
    long stakeMsat(List<TrackedHtlc> lost) {
        return lost.stream().filter(htlc -> htlc.offered() && !htlc.isReserved() || htlc.covers())
                .collect(Collectors.toMap(TrackedHtlc::paymentHash, TrackedHtlc::amountMsat, Long::sum))
                .entrySet().stream()
                .mapToLong(sum -> Math.min(sum.getValue(), draft.account(sum.getKey()).atRiskMsat())).sum();
    }

    /** After a change of commitments or funding: finds the HTLCs that cover, and ends those that are over. */
    void settle() {
        // Whoever holds a signed mutual close can publish it, whatever is signed afterwards.
        boolean open = !closes.mutual() && spend.isEmpty() || !draft.enforces(Rule.FINAL_CLOSE);
        boolean real = open && funding().isBuried();
        long ours = local.getFirst().number();
        long theirs = remote.getFirst().number();
        List<RevokedHtlc> revoked = new ArrayList<>();
        for (TrackedHtlc known : htlcs()) {
            boolean committed = known.covers() || !draft.enforces(Rule.COVER)
                    || real && known.local().from() <= ours && known.remote().from() <= theirs;
            boolean covers = !known.offered() && committed && (known.fulfilled() || !known.isRemoved());
            TrackedHtlc htlc = covers == known.covers() ? known : known.covering(covers);
            if (htlc != known) {
                put(htlc);
            }
            if (open && htlc.local().until() <= ours && htlc.remote().until() <= theirs) {
                end(htlc, htlc.fulfilled());
                revoked(htlc).ifPresent(revoked::add);
            }
        }
        if (!revoked.isEmpty()) {
            draft.add(new Row.RevokedHtlcs(params.ref(), revoked));
        }
    }

    /** What a penalty needs of it; empty if no commitment of the peer's had an output for it. */
    Optional<RevokedHtlc> revoked(TrackedHtlc htlc) {
        long last = Math.min(htlc.remote().until() - 1, remote.getLast().number());
        return htlc.remote().from() > last || htlc.amountMsat() / 1000 < params.remote().dustLimitSat()
                ? Optional.empty() : Optional.of(RevokedHtlc.of(htlc.in(Side.REMOTE), htlc.remote().from(), last));
    }
}
