package lnhub.actors.rpc;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import lnhub.actors.api.Updates;
import lnhub.actors.chain.Block;
import lnhub.actors.rpc.ChainNotifier.Place;
import lnhub.actors.services.UpdateStream;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes32;

/** One transaction that a program waits for. Blocks that it has missed may come between those that follow. */
final class ChainWatch {
    private final Function<ChainTransaction, OptionalInt> wanted;
    private final int confirmations;
    private final UpdateStream<Optional<Place>> updates;
    private int height;
    private Optional<Place> place = Optional.empty();
    private boolean told;
    /** Blocks that were abandoned while missed ones are read: one of these may still be on its way. */
    private Optional<Set<Bytes32>> abandoned = Optional.of(new HashSet<>());

    /** @param wanted which input of a transaction is meant, if it is the one */
    ChainWatch(Function<ChainTransaction, OptionalInt> wanted, int confirmations, Updates<Optional<Place>> updates) {
        this.wanted = wanted;
        this.confirmations = confirmations;
        this.updates = new UpdateStream<>(updates);
    }

    /** @param tip height of the last block that is not told here */
    synchronized void begin(int tip) {
        height = tip;
    }

    synchronized void connected(Block block) {
        height = block.height();
        look(block);
        tell();
    }

    synchronized void disconnected(Block block) {
        height = block.height() - 1;
        abandoned.ifPresent(blocks -> blocks.add(block.hash()));
        if (place.filter(known -> known.blockHash().equals(block.hash())).isPresent()) {
            place = Optional.empty();
            if (told) {
                updates.next(Optional.empty());
            }
            told = false;
        }
    }

    synchronized void missed(Block block) {
        if (abandoned.filter(blocks -> blocks.contains(block.hash())).isEmpty()) {
            look(block);
            tell();
        }
    }

    /** Whether another block could matter that it has missed. */
    synchronized boolean isLooking() {
        return !updates.hasEnded() && place.isEmpty();
    }

    /** No missed block comes any more. */
    synchronized void caughtUp() {
        abandoned = Optional.empty();
    }

    private void look(Block block) {
        List<ChainTransaction> transactions = block.transactions();
        for (int i = 0; i < transactions.size() && place.isEmpty(); i++) {
            OptionalInt input = wanted.apply(transactions.get(i));
            if (input.isPresent()) {
                place = Optional.of(new Place(transactions.get(i), input.getAsInt(), block.height(), block.hash(), i));
            }
        }
    }

    private void tell() {
        int depth = place.map(known -> height - known.height() + 1).orElse(0);
        if (!told && depth >= confirmations) {
            told = true;
            updates.next(place);
        }
        if (told && depth >= ChainNotifier.FINAL_DEPTH) {
            updates.completed();
        }
    }

    UpdateStream<Optional<Place>> stream() {
        return updates;
    }
}
