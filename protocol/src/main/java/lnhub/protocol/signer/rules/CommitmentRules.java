package lnhub.protocol.signer.rules;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.signer.rules.SignedChannel.Version;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.CommitmentScripts;
import lnhub.protocol.transactions.CommitmentSpec;
import lnhub.protocol.transactions.CommitmentTerms;
import lnhub.protocol.transactions.Op;
import lnhub.protocol.transactions.PerCommitment;
import lnhub.protocol.transactions.Trimming;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Which commitments of a channel are signed and revoked (BOLT 2, "Committing Updates So Far"). */
record CommitmentRules(Draft draft, ChannelDraft channel) {
    /** Those of four full commitments, and as many reserved as one side can have. */
    private static final int MAX_HTLCS = 4 * CommitmentSpec.MAX_HTLCS + ChannelPolicy.MAX_ACCEPTED_HTLCS;
    private static final int MIN_FEERATE_PER_KW = 250;

    void reserve(SignerRequest.ReserveHtlcs request) {
        long signed = channel.versions(Side.REMOTE).getLast().number();
        if (request.htlcs().isEmpty() && request.signedNumber() != signed) {
            return;
        }
        requireCurrent(request.signedNumber(), signed);
        draft.require(Rule.NEXT_COMMITMENT, request.signedNumber() == signed,
                "the peer's commitment %d was signed last, not %d", signed, request.signedNumber());
        Set<CommitmentHtlc> added = new HashSet<>(request.htlcs());
        for (TrackedHtlc htlc : channel.htlcs()) {
            if (htlc.isReserved() && !added.remove(htlc.in(Side.LOCAL))) {
                channel.end(htlc, false);
            }
        }
        for (CommitmentHtlc htlc : added) {
            if (!htlc.offeredByHolder() || channel.htlc(true, htlc.id()).isPresent()) {
                throw new IllegalArgumentException("HTLC " + htlc.id() + " is not a new one of ours");
            }
            channel.put(TrackedHtlc.of(htlc, Side.LOCAL));
        }
        if (!added.isEmpty()) {
            requireOpen();
            requireBounded();
            draft.requireRoomForHtlcs();
        }
    }

    void approveFeerate(int feeratePerKw) {
        channel.approvedFeeratePerKw = draft.requireFeerate(feeratePerKw);
    }

    // --- the peer's commitments ---

    void signRemote(SignerRequest.SignRemoteCommitment request) {
        requireCurrent(request.terms().number(), channel.versions(Side.REMOTE).getFirst().number());
        requireOpen();
        CommitmentTerms terms = request.terms();
        SignedFunding funding = follow(Side.REMOTE, terms, request.fulfilled(), request.perCommitmentPoint());
        channel.put(funding.committed(burntSat(terms)));
    }

    /** What miners get of it and of its HTLC transactions. A fee that we pay is bounded by its feerate instead. */
    private long burntSat(CommitmentTerms terms) {
        CommitmentFormat format = terms.params().format();
        int feeratePerKw = terms.spec().feeratePerKw();
        long sat = 0;
        int outputs = 0;
        for (CommitmentHtlc htlc : terms.spec().htlcs()) {
            boolean trimmed = Trimming.isTrimmed(format, htlc.offeredByHolder(), htlc.amountMsat(), feeratePerKw,
                    terms.params().dustLimitSat());
            sat += trimmed ? Math.ceilDiv(htlc.amountMsat(), 1000)
                    : Trimming.htlcTxFeeSat(format, htlc.offeredByHolder(), feeratePerKw);
            outputs += trimmed ? 0 : 1;
        }
        return sat + (channel.params.funder() ? 0 : Trimming.commitmentFeeSat(format, feeratePerKw, outputs));
    }

    void revokeRemote(long number, Bytes32 secret) {
        List<Version> versions = channel.versions(Side.REMOTE);
        if (number < versions.getFirst().number() || channel.spend.isPresent() && draft.enforces(Rule.FINAL_CLOSE)) {
            return;
        }
        requireSuccessor(versions, number);
        draft.require(Rule.PEER_SECRET, PerCommitment.pointOf(secret).equals(versions.getFirst().point()),
                "the secret is not that of the peer's commitment %d", number);
        try {
            channel.secrets = channel.secrets.add(number, secret);
        } catch (IllegalArgumentException unrelated) {
            draft.require(Rule.PEER_SECRET, false, "%s", unrelated.getMessage());
        }
        versions.removeFirst();
        channel.settle();
    }

    // --- ours ---

    /** The signatures of HTLCs are not checked: a dishonest hub can leave any HTLC unclaimed anyway. */
    void validateLocal(SignerRequest.ValidateLocalCommitment request) {
        CommitmentTerms terms = request.terms();
        long number = terms.number();
        if (number < channel.versions(Side.LOCAL).getFirst().number()
                || channel.spend.isPresent() && draft.enforces(Rule.FINAL_CLOSE)) {
            return;
        }
        PublicKey point = channel.version(Side.LOCAL, number).map(Version::point)
                .orElseGet(() -> draft.context.keys(channel.params.ref()).commitmentPoint(number));
        SignedFunding funding = follow(Side.LOCAL, terms, request.fulfilled(), point);
        if (funding.validated() < number) {
            draft.require(Rule.PEER_SIGNATURE, draft.context.isSignedByPeer(channel.params.ref(), request),
                    "the peer's signature of our commitment %d is invalid", number);
            channel.put(funding.validated(number, request.signature()));
        }
    }

    void revokeLocal(long number) {
        List<Version> versions = channel.versions(Side.LOCAL);
        if (number < versions.getFirst().number()) {
            return;
        }
        requireOpen();
        requireSuccessor(versions, number);
        for (SignedFunding funding : channel.confirmable()) {
            draft.require(Rule.SIGNED_SUCCESSOR, funding.validated() > number, "the peer has not signed our"
                    + " commitment %d on funding %s", number + 1, funding.outPoint().txid().reversed());
        }
        draft.require(Rule.REVOKED_OR_PUBLISHED,
                channel.closes.published().stream().allMatch(commitment -> commitment.number() > number),
                "our commitment %d was signed to be published", number);
        versions.removeFirst();
        channel.settle();
    }

    void signLocal(CommitmentTerms terms) {
        Optional<Version> version = channel.version(Side.LOCAL, terms.number());
        draft.require(Rule.REVOKED_OR_PUBLISHED, version.isPresent(), "our commitment %d is revoked or unknown;"
                + " the latest is %d", terms.number(), channel.versions(Side.LOCAL).getLast().number());
        SignedFunding funding = channel.funding(terms.params().funding());
        version.ifPresent(known -> {
            requireSame(terms, channel.terms(Side.LOCAL, known, funding));
            channel.put(funding.committed(0));
            publish(known, funding);
        });
    }

    /** The latest that the peer has signed on the funding. */
    Optional<Unsigned.LocalCommitment> latestLocal() {
        SignedFunding funding = channel.funding();
        return channel.version(Side.LOCAL, funding.validated()).filter(_ -> channel.spend.isEmpty())
                .flatMap(version -> funding.signature().map(signature -> new Unsigned.LocalCommitment(
                        new SignerRequest.ValidateLocalCommitment(channel.terms(Side.LOCAL, version, funding),
                                List.of(), signature, List.of()), version.point())));
    }

    void publish(Version version, SignedFunding funding) {
        Bytes delayed = new CommitmentScripts(channel.params.format(), channel.on(funding).ourKeys(version.point()),
                channel.params.remote().toSelfDelay()).toHolder();
        SignedChannel.Published commitment = new SignedChannel.Published(version.number(),
                channel.terms(Side.LOCAL, version, funding).build(version.point()).txid(), Op.p2wsh(delayed));
        SignedChannel.Closes closes = channel.closes;
        channel.closes = new SignedChannel.Closes(closes.mutual(),
                Stream.concat(closes.published().stream(), Stream.of(commitment)).distinct().toList(),
                closes.overdraftSat());
    }

    // --- either side's ---

    private void requireOpen() {
        draft.require(Rule.FINAL_CLOSE, channel.spend.isEmpty(), "the channel is closed on chain");
    }

    private static void requireCurrent(long number, long oldest) {
        if (number < oldest) {
            throw new Draft.Refusal(new SignerAnswer.Refused(Rule.NEXT_COMMITMENT,
                    "the peer's commitment " + number + " has been replaced by " + oldest, true));
        }
    }

    private void requireBounded() {
        if (channel.htlcs().size() > MAX_HTLCS) {
            throw new IllegalArgumentException("the channel has more than " + MAX_HTLCS + " HTLCs");
        }
    }

    private static void requireSuccessor(List<Version> versions, long number) {
        if (versions.getFirst().number() != number || versions.size() < 2) {
            throw new Draft.Refusal(Rule.SIGNED_SUCCESSOR, "commitment " + number + " has no successor");
        }
    }

    /** Takes the commitment as the next one, or as one that it has, on whichever funding. */
    private SignedFunding follow(Side side, CommitmentTerms terms, List<Long> fulfilled, PublicKey point) {
        SignedFunding funding = channel.funding(terms.params().funding());
        List<Version> versions = channel.versions(side);
        if (versions.size() == 1 && terms.number() == versions.getLast().number() + 1) {
            advance(side, terms.spec(), Set.copyOf(fulfilled), point);
        }
        Version version = channel.version(side, terms.number()).orElseThrow(() -> new Draft.Refusal(
                Rule.NEXT_COMMITMENT, "commitment " + terms.number() + " is revoked, or too early: the oldest that"
                        + " is not revoked is " + versions.getFirst().number()));
        draft.require(Rule.NEXT_COMMITMENT, version.point().equals(point),
                "commitment %d has another per-commitment point", terms.number());
        requireSame(terms, channel.terms(side, version, funding));
        return funding;
    }

    private void requireSame(CommitmentTerms asked, CommitmentTerms known) {
        draft.require(Rule.KNOWN_CHANNEL, asked.params().equals(known.params())
                && asked.holder().equals(known.holder()) && asked.other().equals(known.other()),
                "commitment %d does not have the channel's keys and parameters", asked.number());
        CommitmentSpec one = asked.spec();
        CommitmentSpec other = known.spec();
        draft.require(Rule.NEXT_COMMITMENT, one.toHolderMsat() == other.toHolderMsat()
                && one.toOtherMsat() == other.toOtherMsat() && one.feeratePerKw() == other.feeratePerKw()
                && one.htlcs().size() == other.htlcs().size() && new HashSet<>(one.htlcs()).containsAll(other.htlcs()),
                "the balances, HTLCs or feerate of commitment %d do not follow from its predecessor", asked.number());
    }

    /** Our balance is computed here, from the HTLCs that come and go. The request's is only compared with it. */
    private void advance(Side side, CommitmentSpec spec, Set<Long> fulfilled, PublicKey point) {
        Version last = channel.versions(side).getLast();
        long number = last.number() + 1;
        long balanceMsat = last.balanceMsat();
        Set<CommitmentHtlc> added = new LinkedHashSet<>(spec.htlcs());
        for (TrackedHtlc htlc : channel.htlcs()) {
            CommitmentHtlc worded = htlc.in(side);
            if (htlc.span(side).has(last.number()) && !added.remove(worded)) {
                boolean paid = htlc.isRemoved() ? htlc.fulfilled()
                        : worded.offeredByHolder() && fulfilled.contains(htlc.id());
                balanceMsat += paid == htlc.offered() ? 0 : htlc.amountMsat();
                channel.put(htlc.with(side, new TrackedHtlc.Span(htlc.span(side).from(), number), paid));
            } else if (htlc.isReserved() && side == Side.REMOTE && !added.contains(worded)) {
                channel.end(htlc, false);
            }
        }
        boolean unreserved = false;
        for (CommitmentHtlc worded : added) {
            Optional<TrackedHtlc> known = channel.htlc(side.isOffered(worded), worded.id());
            if (known.filter(htlc -> htlc.span(side).isAdded() || !htlc.in(side).equals(worded)).isPresent()) {
                throw new Draft.Refusal(Rule.NEXT_COMMITMENT, "another HTLC has the id " + worded.id());
            }
            TrackedHtlc htlc = known.orElseGet(() -> TrackedHtlc.of(worded, side));
            unreserved |= known.isEmpty() && htlc.offered();
            balanceMsat -= htlc.offered() ? htlc.amountMsat() : 0;
            channel.put(htlc.with(side, new TrackedHtlc.Span(number, TrackedHtlc.Span.NEVER), htlc.fulfilled()));
        }
        requireBounded();
        if (unreserved) {
            draft.requireRoomForHtlcs();
        }
        checkFeerate(spec.feeratePerKw());
        channel.versions(side).add(new Version(number, balanceMsat, spec.feeratePerKw(), point));
        channel.settle();
    }

    /** The peer's HTLCs raise the fee too, and cannot be refused: so it is the feerate that has a limit. */
    private void checkFeerate(int feeratePerKw) {
        boolean isKnown = Stream.of(Side.values()).flatMap(side -> channel.versions(side).stream())
                .anyMatch(version -> feeratePerKw <= version.feeratePerKw());
        if (channel.params.funder() && !isKnown && feeratePerKw > channel.approvedFeeratePerKw) {
            draft.requireFeerate(feeratePerKw);
        }
        requireRelayed(draft, channel.params.format(), feeratePerKw);
    }

    /** Else only a miner would take our commitment, and a peer that never closes could ask for a ransom. */
    static void requireRelayed(Draft draft, CommitmentFormat format, int feeratePerKw) {
        draft.require(Rule.FEERATE, !format.funderPaysFee() || feeratePerKw >= MIN_FEERATE_PER_KW,
                "a commitment at %d sat/kw would not be relayed", feeratePerKw);
    }
}
