package lnhub.ops;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.NodeApi.Refused;
import lnhub.actors.api.TransactionApi;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Takes what a {@link FakeNode} is to publish, and knows one transaction. */
public record FakeTransactions(FakeNode node) implements TransactionApi {

    public static final Bytes SENT = Bytes.fromHex("0200000001" + "11".repeat(32) + "0100000000ffffffff"
            + "01e803000000000000160014" + "22".repeat(20) + "00000000");

    @Override
    public CompletionStage<Void> publish(Bytes transaction, String label) {
        node.asked.add("publish " + transaction.toHex() + " " + label);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Void> label(Bytes32 txid, String label, boolean overwrite) {
        if (!txid.equals(FakeNode.FUNDING.txid())) {
            throw new Refused(Refused.Code.NOT_FOUND, "cannot label transaction not known to wallet");
        }
        node.asked.add("label " + label + " " + overwrite);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Bytes32> sendMany(SendMany request) {
        node.asked.add(request);
        return CompletableFuture.completedFuture(FakeNode.FUNDING.txid());
    }

    /** @return a transaction with one input and one output */
    @Override
    public CompletionStage<Bytes> sendOutputs(SendOutputs request) {
        node.asked.add(request);
        return CompletableFuture.completedFuture(SENT);
    }

    @Override
    public CompletionStage<Void> hastenClose(OutPoint channel, int feeratePerKw, long mostSat) {
        node.asked.add("hasten " + channel.index() + " " + feeratePerKw + " " + mostSat);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Bytes32> raiseFee(RaiseFee request) {
        node.asked.add(request);
        return CompletableFuture.completedFuture(FakeNode.FUNDING.txid());
    }
}
