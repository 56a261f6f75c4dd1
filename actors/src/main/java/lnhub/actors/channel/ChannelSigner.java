package lnhub.actors.channel;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.signer.RemoteSigner;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.units.ChannelRef;

/** Holds the keys of one channel. It may answer late, on any thread, or not at all. */
public interface ChannelSigner {

    /** @return one answer for each request, in their order. A channel asks again only when it has these, or restarts */
    CompletableFuture<List<SignerAnswer>> ask(List<SignerRequest> requests);

    /** Whether it may refuse, so that the channel must ask before it commits itself. */
    default boolean validates() {
        return false;
    }

    static ChannelSigner of(RemoteSigner signer, ChannelRef channel) {
        return new ChannelSigner() {
            @Override
            public CompletableFuture<List<SignerAnswer>> ask(List<SignerRequest> requests) {
                return signer.ask(channel, requests);
            }

            @Override
            public boolean validates() {
                return true;
            }
        };
    }

    static ChannelSigner of(LocalChannelSigner keys) {
        return requests -> CompletableFuture.completedFuture(keys.answer(requests));
    }
}
