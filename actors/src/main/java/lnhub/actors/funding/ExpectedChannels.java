package lnhub.actors.funding;

import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;
import lnhub.actors.Stages;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.services.ApiServices;
import lnhub.protocol.units.ChannelRef;

/**
 * Channels that the wallet is about to pay for. The reserve for fees grows with the channels: these are counted
 * already, so that what they may need to end on chain is not spent on opening them.
 */
final class ExpectedChannels {
    private static final SecretSource RANDOM = SecretSource.of(new SecureRandom());

    private ExpectedChannels() {
    }

    /** @param task what the wallet is asked for: begun when it has heard of so many channels more */
    static <T> CompletionStage<T> count(ApiServices services, int channels, Supplier<CompletionStage<T>> task) {
        NodeChannels all = services.channels().all();
        List<ChannelRef> expected = Stream.generate(RANDOM::next).map(ChannelRef::new).limit(channels).toList();
        return Stages.all(expected.stream().map(ref -> all.funding(ref, true))).thenCompose(heard -> task.get())
                .whenComplete((done, failure) -> expected.forEach(all::notFunding));
    }
}
