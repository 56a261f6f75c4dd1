package lnhub.node;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.ChainException;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Live;

/**
 * Checks bitcoind's relay policy when a process whose setting is off gets its first zero-fee channel. It only warns: a
 * process that refused to run would enforce none of its other channels either.
 */
final class ZeroFeeRelayWarning {
    private final Supplier<CompletionStage<Void>> check;
    private final Consumer<String> log;
    private final AtomicBoolean asked = new AtomicBoolean();

    ZeroFeeRelayWarning(Supplier<CompletionStage<Void>> check, Consumer<String> log) {
        this.check = check;
        this.log = log;
    }

    /** A channel has woken up or changed. */
    void seen(ChannelState state) {
        if (state instanceof Live live && !live.funded().params().format().funderPaysFee()
                && asked.compareAndSet(false, true)) {
            check.get().exceptionally(this::failed);
        }
    }

    private Void failed(Throwable failure) {
        if (StageFailure.cause(failure) instanceof ChainException refusal
                && refusal.kind() == ChainException.Kind.REFUSED) {
            log.accept("this node has zero-fee channels, and cannot force close them: " + refusal.getMessage());
        } else {
            asked.set(false); // bitcoind did not answer
        }
        return null;
    }
}
