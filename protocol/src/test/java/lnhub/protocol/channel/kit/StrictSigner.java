package lnhub.protocol.channel.kit;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.transactions.CommitmentTerms;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * The signer of one channel, with a memory of its own that outlives the channel's crashes. It fails the test for a
 * request that the journal does not explain yet, and for one that could cost the channel's funds. Where the node has a
 * {@link ValidatingSigner}, that decides next.
 */
public final class StrictSigner {
    private final Journal journal;
    private final Set<Version> validated = new HashSet<>();
    private final Map<Version, SignerRequest.SignRemoteCommitment> signed = new HashMap<>();
    private long revoked = -1;
    private long revokedByPeer = -1;
    private long published = Long.MAX_VALUE;

    private record Version(OutPoint funding, long number) {
        Version(CommitmentTerms terms) {
            this(terms.params().funding(), terms.number());
        }
    }

    public StrictSigner(Journal journal) {
        this.journal = journal;
    }

    public List<SignerAnswer> answer(List<SignerRequest> requests) {
        return answer(requests, false);
    }

    /** @param replaced whether another incarnation has the channel by now */
    public List<SignerAnswer> answer(List<SignerRequest> requests, boolean replaced) {
        requests.forEach(this::check);
        return requests.stream().map(request -> journal.node.validator
                .<SignerAnswer>flatMap(validator -> validator.decide(journal, request, replaced))
                .orElseGet(() -> journal.node.signer(journal.ref).answer(List.of(request)).getFirst())).toList();
    }

    private void check(SignerRequest request) {
        switch (request) {
            case SignerRequest.ValidateLocalCommitment ours -> {
                Optional<String> fault = CommitmentTransactions.faultIn(ours, journal.node.signer(journal.ref));
                if (fault.isEmpty()) {
                    validated.add(new Version(ours.terms()));
                }
            }
            case SignerRequest.ValidateRevocation(long number, Bytes32 _) ->
                    revokedByPeer = Math.max(revokedByPeer, number);
            case SignerRequest.RevokeLocalCommitment(long number) -> revoke(number);
            case SignerRequest.SignRemoteCommitment theirs -> signRemote(theirs);
            case SignerRequest.SignLocalCommitment(CommitmentTerms terms) -> {
                require(terms.number() > revoked, "never sign a revoked commitment", terms.number());
                require(validated.contains(new Version(terms)), "sign only what the peer has", terms.number());
                require(journal.durable() instanceof OnChain || journal.durable() instanceof Closed,
                        "durable before binding", terms.number());
                published = Math.min(published, terms.number());
            }
            default -> { }
        }
    }

    private void revoke(long number) {
        if (number <= revoked) {
            return;
        }
        require(stored().filter(state -> number < state.localNumber()).isPresent(), "durable before binding", number);
        // A former host may still ask for an earlier one, whose successor it had stored before it was replaced.
        require(number < published, "never revoke what was signed to be published", number);
        require(stored().orElseThrow().fundings().stream()
                        .allMatch(funding -> validated.stream().anyMatch(version -> version.number > number
                                && version.funding.equals(funding.outPoint()))),
                "revoke only with a valid successor", number);
        revoked = number;
    }

    private void signRemote(SignerRequest.SignRemoteCommitment request) {
        long number = request.terms().number();
        SignerRequest.SignRemoteCommitment first = signed.putIfAbsent(new Version(request.terms()), request);
        require(first == null || first.terms().equals(request.terms())
                && first.perCommitmentPoint().equals(request.perCommitmentPoint()),
                "one version of each commitment", number);
        require(stored().map(state -> number <= state.remote().signedNumber()).orElse(journal.size() > 0),
                "durable before binding", number);
        require(number <= revokedByPeer + 2, "the signer learns each revocation", number);
    }

    private Optional<Commitments> stored() {
        return journal.durable() instanceof Live live ? Optional.of(live.funded().commitments()) : Optional.empty();
    }

    private void require(boolean holds, String rule, long number) {
        if (!holds) {
            throw new AssertionError(rule + ": the signer of " + journal.ref + " is asked for commitment " + number);
        }
    }
}
