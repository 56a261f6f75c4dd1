package lnhub.actors.signer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.SignerStatus;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.units.ChannelRef;

/** Signs at once and validates nothing, unless it is away or refuses a channel. */
public final class FakeRemoteSigner implements RemoteSigner {
    public static final SignerAnswer.Refused REFUSAL = new SignerAnswer.Refused(Rule.FEERATE, "it is too high");
    private static final SignerStatus.Usage UNUSED = new SignerStatus.Usage(0, 0);

    /** The requests of each call. */
    public final List<List<SignerRequest>> asked = new ArrayList<>();
    public final Set<ChannelRef> refused = new HashSet<>();
    public boolean away;

    @Override
    public CompletableFuture<List<SignerAnswer>> ask(ChannelRef channel, List<SignerRequest> requests) {
        asked.add(requests);
        if (away) {
            return new CompletableFuture<>();
        }
        return CompletableFuture.completedFuture(refused.contains(channel)
                ? Collections.nCopies(requests.size(), REFUSAL) : TestStates.SIGNERS.channel(channel).answer(requests));
    }

    @Override
    public CompletableFuture<SignerAnswer> ask(WalletRequest request) {
        throw new UnsupportedOperationException("it has no wallet");
    }

    @Override
    public Optional<SignerStatus> status() {
        return away ? Optional.empty() : Optional.of(new SignerStatus(
                new SignerStatus.Accounts(0, 0, UNUSED, UNUSED, UNUSED), Optional.empty(), Map.of(), Optional.empty()));
    }
}
