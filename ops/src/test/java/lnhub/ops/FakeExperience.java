package lnhub.ops;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.ExperienceApi;
import lnhub.protocol.crypto.PublicKey;

/** What a {@link FakeNode} has learned: that 2,000 sat did not get from it to its peer. */
record FakeExperience(FakeNode node) implements ExperienceApi {
    private static final Known FAILED = new Known(FakeNode.ID, FakeNode.PEER, Optional.of(FakeNode.TIME), 2_000_500,
            Optional.empty(), 0);

    @Override
    public CompletionStage<List<Known>> pairs() {
        return CompletableFuture.completedFuture(List.of(FAILED));
    }

    @Override
    public CompletionStage<Void> forget() {
        node.asked.add("forget");
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Chance> chance(PublicKey from, PublicKey to, long amountMsat) {
        node.asked.add(from + " " + to + " " + amountMsat);
        return CompletableFuture.completedFuture(new Chance(0.25, FAILED));
    }

    @Override
    public CompletionStage<Void> learn(List<Known> pairs, boolean force) {
        node.asked.addAll(pairs);
        node.asked.add("force " + force);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public Parameters parameters() {
        return new Parameters(Duration.ofHours(1), 0.6, 5_000, Duration.ofMinutes(1));
    }
}
