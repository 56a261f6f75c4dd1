package lnhub.ops;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.Refused;
import lnhub.actors.directory.NodeMember;
import lnhub.ops.api.Upgrades;

/** An upgrade that is half done: the process that answers has the next release, and the others do not. */
public final class FakeUpgrades implements Upgrades {
    private final int committed;

    public FakeUpgrades() {
        this(1);
    }

    public FakeUpgrades(int committed) {
        this.committed = committed;
    }

    @Override
    public int committed() {
        return committed;
    }

    @Override
    public boolean allowsMacaroonRotation() {
        return committed > 1;
    }

    @Override
    public Optional<Running> running(NodeMember member) {
        return Optional.of(member.answers() ? new Running("0.3.0 (b)", 2) : new Running("0.2.0 (a)", 1));
    }

    @Override
    public CompletionStage<Commit> commit() {
        return CompletableFuture.failedFuture(new Refused(Refused.Code.FAILED_PRECONDITION, "an older release runs"));
    }
}
