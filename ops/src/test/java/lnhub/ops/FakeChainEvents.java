package lnhub.ops;

import java.util.List;
import java.util.Optional;
import lnhub.actors.api.ChainEventApi;
import lnhub.actors.api.NodeApi.Subscription;
import lnhub.actors.api.NodeApi.Updates;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Finds one transaction for whoever asks, and loses it again. */
record FakeChainEvents(FakeNode node) implements ChainEventApi {
    private static final ChainTransaction SPEND = new ChainTransaction(FakeNode.HASH, 2,
            List.of(new ChainTransaction.Input(new OutPoint(FakeNode.SECRET, 0), 0, List.of()),
                    new ChainTransaction.Input(FakeNode.FUNDING, 0, List.of())), List.of(), 0, Bytes.fromHex("0200"));

    @Override
    public Subscription confirmed(Optional<Bytes32> txid, Bytes script, int confirmations, int from,
            Updates<Optional<Place>> updates) {
        return answer("confirmed " + txid.map(Bytes32::toHex) + " " + script.toHex() + " " + confirmations + " " + from,
                updates);
    }

    @Override
    public Subscription spent(Optional<OutPoint> outPoint, Bytes script, int from, Updates<Optional<Place>> updates) {
        return answer("spent " + outPoint.isPresent() + " " + script.toHex() + " " + from, updates);
    }

    private Subscription answer(String question, Updates<Optional<Place>> updates) {
        node.asked.add(question);
        updates.next(Optional.of(new Place(SPEND, 1, 105, FakeNode.SECRET, 3)));
        updates.next(Optional.empty());
        updates.completed();
        return () -> { };
    }
}
