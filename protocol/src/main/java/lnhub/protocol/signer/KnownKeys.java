package lnhub.protocol.signer;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.transactions.CommitmentNumber;

/**
 * The public keys that have come with the signer's answers. Each revocation brings the next per-commitment point, so
 * a decision lacks one only after a start, and at a number that the peer or the chain names.
 */
public final class KnownKeys implements ChannelPublicKeys {
    /** A decision needs at most three, and each is fetched with its successor. */
    private static final int MAX_POINTS = 6;

    private final SequencedMap<Long, PublicKey> points = new LinkedHashMap<>(MAX_POINTS, 1, true);
    private final Map<SignerRequest, Optional<String>> objections = new HashMap<>();
    private final Predicate<SignerRequest.Approval> mustAsk;
    private Optional<SignerAnswer.Keys> keys = Optional.empty();

    /** Ends a decision, which is made again once the signer has answered these. */
    public static final class Missing extends RuntimeException {
        private static final long serialVersionUID = 1;

        public final transient List<SignerRequest> requests;

        Missing(SignerRequest... requests) {
            super(null, null, false, false);
            this.requests = List.of(requests);
        }
    }

    /** @param mustAsk whether the signer may object to it */
    public KnownKeys(Predicate<SignerRequest.Approval> mustAsk) {
        this.mustAsk = mustAsk;
    }

    public void learn(SignerRequest request, SignerAnswer answer) {
        if (request instanceof SignerRequest.Approval) {
            objections.put(request,
                    answer instanceof SignerAnswer.Refused refused ? Optional.of(refused.text()) : Optional.empty());
        }
        learn(answer);
    }

    public boolean isAnswered(SignerRequest.Approval request) {
        return objections.containsKey(request);
    }

    /** An approval holds for the decision that has asked for it. */
    public void decided() {
        objections.clear();
    }

    private void learn(SignerAnswer answer) {
        switch (answer) {
            case SignerAnswer.Keys known -> keys = Optional.of(known);
            case SignerAnswer.Point point -> points.put(point.number(), point.point());
            case SignerAnswer.Revocation revocation -> learn(revocation.next());
            default -> { }
        }
        if (points.size() > MAX_POINTS) {
            points.pollFirstEntry();
        }
    }

    @Override
    public PublicKey fundingKey() {
        return keys.orElseThrow(() -> new Missing(new SignerRequest.GetKeys())).fundingKey();
    }

    @Override
    public Basepoints basepoints() {
        return keys.orElseThrow(() -> new Missing(new SignerRequest.GetKeys())).basepoints();
    }

    @Override
    public PublicKey commitmentPoint(long number) {
        return Optional.ofNullable(points.get(number)).orElseThrow(() -> new Missing(new SignerRequest.GetPoint(number),
                new SignerRequest.GetPoint(Math.min(number + 1, CommitmentNumber.MAX))));
    }

    @Override
    public Optional<String> objection(SignerRequest.Approval request) {
        if (!isAnswered(request) && mustAsk.test(request)) {
            throw new Missing(request);
        }
        return objections.getOrDefault(request, Optional.empty());
    }
}
