package lnhub.protocol.signer.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.claims.PenaltyClaims;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.signer.rules.SignedChannel.HtlcOutput;
import lnhub.protocol.signer.rules.SignedChannel.Spend;
import lnhub.protocol.signer.rules.SignedChannel.Version;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentNumber;
import lnhub.protocol.transactions.CommitmentParams;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** What a buried block means for the channels and the accounts (BOLT 5). */
final class ChainRules {
    /** An HTLC output that nobody takes for so long after its expiry counts as lost. */
    private static final int UNCLAIMED_BLOCKS = 2016;
    /** Longer than the hub waits for a funding. A closed channel is kept as long, for its backup. */
    private static final int FORGOTTEN_AFTER_BLOCKS = 3 * 2016;
    private static final long PREPAID_MS = 30 * 24 * 3_600_000L;

    private final Draft draft;
    private final int height;
    /** Those that this block has changed: their new txids are not in the state's index yet. */
    private final Map<Bytes32, ChannelDraft> changed = new HashMap<>();

    ChainRules(Draft draft, int height) {
        this.draft = draft;
        this.height = height;
    }

    void connect(List<ChainTransaction> transactions) {
        for (ChainTransaction transaction : transactions) {
            channelsOf(transaction.txid()).forEach(channel -> confirm(channel, transaction));
            for (int index = 0; index < transaction.inputs().size(); index++) {
                for (ChannelDraft channel : channelsOf(transaction.inputs().get(index).outPoint().txid())) {
                    spent(channel, transaction, index);
                }
            }
        }
        draft.state.channels().forEach(this::age);
        draft.state.all(Row.Prepaid.class).stream().filter(old -> draft.context.nowMs() - old.atMs() > PREPAID_MS)
                .forEach(old -> draft.add(new Row.Prepaid(old.input(), 0, 0)));
    }

    private List<ChannelDraft> channelsOf(Bytes32 txid) {
        List<SignedChannel> known = draft.state.channelsOf(txid);
        return known.isEmpty() && !changed.containsKey(txid) ? List.of()
                : Stream.concat(known.stream().map(draft::edit), Stream.ofNullable(changed.get(txid))).distinct()
                        .toList();
    }

    /** The parent and the rivals of a splice stay: the hub signs on them until both sides have locked it. */
    private void confirm(ChannelDraft channel, ChainTransaction transaction) {
        channel.fundings.stream().filter(funding -> funding.outPoint().txid().equals(transaction.txid())
                && funding.isAmong(transaction.outputs())).findFirst().ifPresent(funding -> {
                    channel.put(funding.signed().at(height));
                    // After a deep reorganisation it may have splices of its own already.
                    funding.parent().ifPresent(parent -> channel.fundings.removeIf(other -> !other.spends(funding)
                            && !other.outPoint().equals(parent) && !other.parent().equals(funding.parent())));
                    channel.settle();
                });
    }

    private void spent(ChannelDraft channel, ChainTransaction transaction, int index) {
        ChainTransaction.Input input = transaction.inputs().get(index);
        if (channel.spend.isPresent()) {
            Spend spend = channel.spend.get();
            spend.htlcs().stream().filter(htlc -> input.outPoint().equals(new OutPoint(spend.txid(), htlc.index())))
                    .forEach(htlc -> taken(channel, htlc, input));
            spend.penalties().stream().filter(claim -> claim.outPoint().equals(input.outPoint()))
                    .forEach(claim -> taken(channel, claim, transaction, index));
        } else if (channel.funding().isBuried() && channel.funding().outPoint().equals(input.outPoint())) {
            channel.spend = Optional.of(close(channel, transaction));
            changed.put(transaction.txid(), channel);
        }
    }

    // --- the close ---

    private Spend close(ChannelDraft channel, ChainTransaction transaction) {
        SignedFunding funding = channel.funding();
        CommitmentParams shape = channel.on(funding).local();
        long number = CommitmentNumber.read(transaction.inputs().getFirst().sequence(), transaction.lockTime(),
                shape.funderPaymentBasepoint(), shape.fundeePaymentBasepoint()).orElse(-1);
        for (Side side : Side.values()) {
            Optional<Commitment> commitment = channel.version(side, number)
                    .flatMap(version -> build(channel, side, version))
                    .filter(built -> built.txid().equals(transaction.txid()));
            if (commitment.isPresent()) {
                return current(channel, side, number, commitment.get());
            }
        }
        Optional<Bytes32> secret = channel.secrets.get(number);
        if (secret.isPresent()) {
            return breach(channel, transaction, new FundingSpend.Revoked(number, secret.get()));
        }
        channel.htlcs().forEach(htlc -> channel.endOnChain(htlc, htlc.offered() && !htlc.isReserved()));
        if (!channel.closes.mutual()) {
            draft.lose(1000 * channel.balanceSat(funding));
        }
        return new Spend(transaction.txid(), height, List.of(), Optional.empty(), List.of());
    }

    /** Empty if it cannot exist on this funding, and so was never signed there. */
    private static Optional<Commitment> build(ChannelDraft channel, Side side, Version version) {
        try {
            return Optional.of(channel.terms(side, version, channel.funding()).build(version.point()));
        } catch (IllegalArgumentException unpayable) {
            return Optional.empty();
        }
    }

    /** Our balance is safe: nobody else can spend it. A trimmed HTLC is lost to whoever would have got it. */
    private Spend current(ChannelDraft channel, Side side, long number, Commitment commitment) {
        List<HtlcOutput> outputs = commitment.htlcTransactions().stream()
                .map(each -> new HtlcOutput(each.outputIndex(), side.isOffered(each.htlc()), each.htlc().id()))
                .toList();
        Set<TrackedHtlc.Key> open = outputs.stream().map(output -> new TrackedHtlc.Key(output.offered(), output.id()))
                .collect(Collectors.toSet());
        for (TrackedHtlc htlc : channel.htlcs()) {
            if (!open.contains(htlc.key())) {
                channel.endOnChain(htlc, htlc.span(side).has(number) ? htlc.offered() : htlc.isPaidIn(side, number));
            }
        }
        return new Spend(commitment.txid(), height, outputs, Optional.empty(), List.of());
    }

    /** Whoever shows the preimage is the HTLC's recipient. */
    private static void taken(ChannelDraft channel, HtlcOutput output, ChainTransaction.Input input) {
        channel.htlc(output.offered(), output.id()).ifPresent(htlc -> channel.endOnChain(htlc, input.witness().stream()
                .anyMatch(item -> Hashes.sha256(item.unsafeArray()).equals(htlc.paymentHash())
                        && item.length() == Bytes32.SIZE)));
        Spend spend = channel.spend.orElseThrow();
        channel.spend = Optional.of(new Spend(spend.txid(), spend.height(),
                spend.htlcs().stream().filter(other -> !other.equals(output)).toList(), spend.breach(),
                spend.penalties()));
    }

    /** All of its outputs count as ours, until the peer takes one. They must pay our balance and every HTLC. */
    private Spend breach(ChannelDraft channel, ChainTransaction transaction, FundingSpend.Revoked revoked) {
        List<RevokedHtlc> records = new ArrayList<>(draft.context.revokedHtlcs(channel.params.ref(), revoked.number()));
        Version latest = channel.versions(Side.REMOTE).getLast();
        long owedMsat = latest.balanceMsat() + 1000 * channel.funding().splicedSat();
        for (TrackedHtlc htlc : channel.htlcs()) {
            boolean carried = htlc.remote().has(latest.number());
            owedMsat += !carried ? 0 : htlc.offered() ? htlc.amountMsat() : channel.stakeMsat(List.of(htlc));
            channel.endOnChain(htlc, carried ? !htlc.offered() : htlc.isPaidIn(Side.REMOTE, latest.number()));
        }
        channel.endedOnChain.forEach(htlc -> channel.revoked(htlc).ifPresent(records::add));
        List<Claim> claims = new PenaltyClaims(channel.on(channel.funding()), revoked)
                .of(transaction, revoked.number(), records, height).claims();
        draft.lose(owedMsat - 1000 * claims.stream().mapToLong(Claim::amountSat).sum());
        return new Spend(transaction.txid(), height, List.of(), Optional.of(revoked),
                claims.stream().filter(claim -> claim.kind() != Claim.Kind.TO_REMOTE).toList());
    }

    /** The peer takes an HTLC only to an output that the revocation key opens too, and a delayed one for good. */
    private void taken(ChannelDraft channel, Claim claim, ChainTransaction transaction, int index) {
        Spend spend = channel.spend.orElseThrow();
        List<Claim> open = new ArrayList<>(spend.penalties());
        open.remove(claim);
        if (claim.kind() == Claim.Kind.PENALTY_HTLC && index < transaction.outputs().size()) {
            new PenaltyClaims(channel.on(channel.funding()), spend.breach().orElseThrow())
                    .secondStage(transaction.outPoint(index), transaction.outputs().get(index), height)
                    .ifPresent(open::add);
            changed.put(transaction.txid(), channel);
        } else if (claim.kind() == Claim.Kind.PENALTY_DELAYED && height >= claim.deadline()
                && !transaction.inputs().get(index).witness().contains(Bytes.wrap(new byte[] {1}))) {
            draft.lose(1000 * claim.amountSat());
        }
        channel.spend = Optional.of(new Spend(spend.txid(), spend.height(), spend.htlcs(), spend.breach(),
                List.copyOf(open)));
    }

    // --- time ---

    /** A channel that we may have funded is never given up: its funding can confirm at any time. */
    private void age(SignedChannel known) {
        // This very block may have the funding.
        SignedFunding funding = known.funding().isBuried() ? known.funding() : draft.edit(known).funding();
        boolean neverFunded = !funding.isBuried() && !(known.params().funder() && funding.validated() >= 0)
                && height - known.addedAtHeight() > FORGOTTEN_AFTER_BLOCKS;
        if (!neverFunded && known.spend().isEmpty()) {
            return;
        }
        ChannelDraft channel = draft.edit(known);
        for (TrackedHtlc htlc : channel.htlcs()) {
            if (neverFunded || height > htlc.cltvExpiry() + UNCLAIMED_BLOCKS) {
                channel.endOnChain(htlc, htlc.offered() && !htlc.isReserved());
            }
        }
        channel.forgotten = neverFunded || channel.htlcs().isEmpty() && known.spend()
                .filter(spend -> height - spend.height() > FORGOTTEN_AFTER_BLOCKS).isPresent();
    }

    /** Blocks that were taken as buried are gone, from this one on. What they have booked stays booked. */
    void disconnect() {
        for (SignedChannel known : draft.state.channels()) {
            ChannelDraft channel = draft.edit(known);
            channel.fundings.replaceAll(funding -> funding.height() >= height ? funding.at(0) : funding);
            channel.spend = channel.spend.filter(spend -> spend.height() < height);
        }
        draft.stop("a reorganisation has undone block " + height + ", which it had taken as buried");
    }
}
