package lnhub.ops.page;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.signer.RemoteSigner;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.SignerStatus;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.units.ChannelRef;

/** A signer that only has a status. */
public record SampleSigner(Optional<SignerStatus> status) implements RemoteSigner {
    public static final SampleSigner AWAY = new SampleSigner(Optional.empty());

    /** @param refused once, at {@link SampleNode#TIME} */
    public static SampleSigner of(long budgetSat, long feesSat, long inFlightSat, Optional<String> stopped,
            Optional<Rule> refused) {
        var accounts = new SignerStatus.Accounts(244, 3, new SignerStatus.Usage(budgetSat, 1_000),
                new SignerStatus.Usage(feesSat, 100), new SignerStatus.Usage(inFlightSat, 10_000));
        return new SampleSigner(Optional.of(new SignerStatus(accounts, stopped,
                refused.map(rule -> Map.of(rule.label(), 1L)).orElse(Map.of()),
                refused.map(rule -> new SignerStatus.Refusal(SampleNode.TIME.toEpochMilli(),
                        new SignerAnswer.Refused(rule, "too much"))))));
    }

    @Override
    public CompletableFuture<List<SignerAnswer>> ask(ChannelRef channel, List<SignerRequest> requests) {
        throw new UnsupportedOperationException("a sample signs nothing");
    }

    @Override
    public CompletableFuture<SignerAnswer> ask(WalletRequest request) {
        throw new UnsupportedOperationException("a sample signs nothing");
    }
}
