package lnhub.actors.signer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import lnhub.actors.api.Refused;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.units.ChannelRef;

/**
 * The public keys of channels for queries and the books, asked of the signer when one is used and then kept. They use
 * only the per-commitment point of a closing channel's own commitment, so open channels cost nothing.
 */
public final class RemotePublicKeys {
    /** One for each channel, even if all of a large node's close at once. */
    private static final int MAX_KEPT = 20_000;
    private static final long ANSWER_WITHIN_SECONDS = 5;

    private final RemoteSigner signer;
    private final SequencedMap<Asked, SignerAnswer> kept = new LinkedHashMap<>();

    private record Asked(ChannelRef channel, SignerRequest request) {
    }

    public RemotePublicKeys(RemoteSigner signer) {
        this.signer = signer;
    }

    /** Its methods may block, and throw {@link Refused} with UNAVAILABLE while the signer is away. */
    public ChannelPublicKeys of(ChannelRef channel) {
        return new ChannelPublicKeys() {
            @Override
            public PublicKey fundingKey() {
                return answer(channel, new SignerRequest.GetKeys(), SignerAnswer.Keys.class).fundingKey();
            }

            @Override
            public Basepoints basepoints() {
                return answer(channel, new SignerRequest.GetKeys(), SignerAnswer.Keys.class).basepoints();
            }

            @Override
            public PublicKey commitmentPoint(long number) {
                return answer(channel, new SignerRequest.GetPoint(number), SignerAnswer.Point.class).point();
            }
        };
    }

    private <A extends SignerAnswer> A answer(ChannelRef channel, SignerRequest request, Class<A> type) {
        Asked asked = new Asked(channel, request);
        return type.cast(known(asked).orElseGet(() -> keep(asked, ask(asked))));
    }

    private SignerAnswer ask(Asked asked) {
        String away = "the signer is away, and a public key of channel " + asked.channel()
                + " is needed: ask again when it is back";
        if (signer.status().isEmpty()) {
            throw new Refused(Refused.Code.UNAVAILABLE, away);
        }
        SignerAnswer answer = signer.ask(asked.channel(), List.of(asked.request()))
                .orTimeout(ANSWER_WITHIN_SECONDS, TimeUnit.SECONDS).exceptionally(_ -> List.of()).join().stream()
                .findFirst().orElseThrow(() -> new Refused(Refused.Code.UNAVAILABLE, away));
        if (answer instanceof SignerAnswer.Refused refused) {
            throw new Refused(Refused.Code.UNAVAILABLE, refused.text());
        }
        return answer;
    }

    private synchronized Optional<SignerAnswer> known(Asked asked) {
        return Optional.ofNullable(kept.get(asked));
    }

    private synchronized SignerAnswer keep(Asked asked, SignerAnswer answer) {
        kept.put(asked, answer);
        if (kept.size() > MAX_KEPT) {
            kept.pollFirstEntry();
        }
        return answer;
    }
}
