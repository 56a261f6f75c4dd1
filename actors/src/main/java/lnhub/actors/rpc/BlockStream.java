package lnhub.actors.rpc;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.chain.Tip;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.actors.services.UpdateStream;
import lnhub.protocol.units.Bytes32;

/** The blocks as they come, after those that the listener has missed. */
final class BlockStream {
    /** Two weeks. */
    private static final int MOST_MISSED = 2_016;
    /** Where the last known block was abandoned, its last relative in the chain is not known: so many come again. */
    private static final int REPEATED = 6;

    private final ApiServices services;
    private final UpdateStream<Tip> updates;
    /** What came while the missed ones were looked up; empty once those were told. */
    private Optional<List<Tip>> early = Optional.of(new ArrayList<>());
    private Optional<Tip> last = Optional.empty();

    private BlockStream(ApiServices services, Updates<Tip> updates) {
        this.services = services;
        this.updates = new UpdateStream<>(updates);
    }

    static Subscription start(ApiServices services, Optional<Tip> known, Updates<Tip> updates) {
        BlockStream stream = new BlockStream(services, updates);
        Tip tip = services.chain().view().tip();
        known.ifPresent(block -> Refusals.check(tip.height() - block.height() <= MOST_MISSED, "block " + block.height()
                + " is more than " + MOST_MISSED + " blocks ago: leave height and hash out to begin with the best"));
        stream.updates.listen(services.news().blocks(), stream::next);
        CompletionStage<List<Tip>> missed = known.map(block -> stream.after(block, tip))
                .orElseGet(() -> CompletableFuture.completedFuture(List.of(tip)));
        missed.whenComplete((blocks, failure) -> {
            if (failure == null) {
                stream.begin(blocks);
            } else {
                stream.updates.failed(Refusals.ofWallet(StageFailure.cause(failure)));
            }
        });
        return stream.updates;
    }

    private CompletionStage<List<Tip>> after(Tip known, Tip tip) {
        return hash(known.height()).thenCompose(hash -> {
            boolean isThere = hash.filter(known.hash()::equals).isPresent();
            return upTo(tip, isThere ? known.height() + 1 : Math.max(0, known.height() + 1 - REPEATED),
                    new ArrayList<>());
        });
    }

    private CompletionStage<Optional<Bytes32>> hash(int height) {
        return services.chain().blocks().blockHash(height);
    }

    private CompletionStage<List<Tip>> upTo(Tip tip, int height, List<Tip> found) {
        if (height >= tip.height()) {
            if (height == tip.height()) {
                found.add(tip);
            }
            return CompletableFuture.completedFuture(found);
        }
        return hash(height).thenCompose(hash -> {
            hash.ifPresent(there -> found.add(new Tip(height, there)));
            return upTo(tip, height + 1, found);
        });
    }

    private synchronized void begin(List<Tip> missed) {
        List<Tip> since = early.orElseThrow();
        early = Optional.empty();
        missed.forEach(this::next);
        since.forEach(this::next);
    }

    private synchronized void next(Tip block) {
        if (last.equals(Optional.of(block))) {
            return;
        }
        if (early.isPresent()) {
            early.get().add(block);
            return;
        }
        last = Optional.of(block);
        updates.next(block);
    }
}
