package lnhub.ops;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.NodeApi.Policy;
import lnhub.actors.api.PeerAddress;
import lnhub.actors.api.TowerApi;
import lnhub.actors.services.Refusals;
import lnhub.ops.wtclientrpc.Tower;
import lnhub.protocol.crypto.PublicKey;

/** A watchtower client with nothing to complain of. Changes are tested with a real node. */
public record FakeTowers() implements TowerApi {
    @Override
    public CompletionStage<Stats> stats() {
        return CompletableFuture.completedFuture(new Stats(40, 2, Duration.ofSeconds(1), 0, Optional.empty(), 1, 0));
    }

    @Override
    public CompletionStage<List<Tower>> towers(boolean withSessions, boolean onlyOpenSessions) {
        return CompletableFuture.completedFuture(List.of());
    }

    @Override
    public Policy policy() {
        return new Policy(1_024, 2_500);
    }

    @Override
    public CompletionStage<Void> add(PeerAddress tower) {
        return unknown();
    }

    @Override
    public CompletionStage<Void> remove(PublicKey tower) {
        return unknown();
    }

    @Override
    public CompletionStage<Void> removeAddress(PeerAddress tower) {
        return unknown();
    }

    @Override
    public CompletionStage<Void> deactivate(PublicKey tower) {
        return unknown();
    }

    @Override
    public CompletionStage<Void> terminate(PublicKey session) {
        return unknown();
    }

    private static CompletionStage<Void> unknown() {
        return CompletableFuture.failedFuture(Refusals.notFound("tower not found"));
    }
}
