package lnhub.actors.signer;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.SignerStatus;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.units.ChannelRef;

/**
 * A validating signer. While it is away a request waits, and is sent when it is back; a caller that gives up completes
 * or cancels the future. A refusal is an answer, {@link SignerAnswer.Refused}, and no failure.
 */
public interface RemoteSigner {

    /** @return one answer for each request, in their order */
    CompletableFuture<List<SignerAnswer>> ask(ChannelRef channel, List<SignerRequest> requests);

    CompletableFuture<SignerAnswer> ask(WalletRequest request);

    /** At most a few seconds old; empty while the signer is away. Does not block. */
    Optional<SignerStatus> status();
}
