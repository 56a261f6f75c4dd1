package lnhub.ops;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.NodeApi.Refused;
import lnhub.actors.api.PsbtApi;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Says of every transaction that it is done, and remembers what it was asked. */
public record FakePsbts(FakeNode node) implements PsbtApi {
    public static final Bytes DONE = Bytes.fromHex("70736274ff");
    public static final LeasedCoin COIN = new LeasedCoin(FakeNode.HASH, FakeNode.FUNDING, 5_000,
            Bytes.fromHex("0014" + "ab".repeat(20)), 1_700_000_600);

    private <T> CompletionStage<T> answer(Object question, T answer) {
        node.asked.add(question);
        return CompletableFuture.completedFuture(answer);
    }

    @Override
    public CompletionStage<Funded> fund(Fund request) {
        return answer(request, new Funded(DONE, 1, List.of(COIN)));
    }

    @Override
    public CompletionStage<Signed> sign(Bytes psbt) {
        return answer("sign " + psbt, new Signed(DONE, List.of(0, 2)));
    }

    @Override
    public CompletionStage<Finalised> finalise(Bytes psbt) {
        return answer("finalise " + psbt, new Finalised(DONE, Bytes.fromHex("0200")));
    }

    @Override
    public CompletionStage<Long> lease(Bytes32 name, OutPoint coin, long seconds) {
        return answer("lease " + name + " " + coin.index() + " " + seconds, COIN.untilS());
    }

    @Override
    public CompletionStage<Void> endLease(Bytes32 name, OutPoint coin) {
        if (!name.equals(FakeNode.HASH)) {
            throw new Refused(Refused.Code.FAILED_PRECONDITION, "output unlock not allowed");
        }
        return answer("end " + name, null);
    }

    @Override
    public CompletionStage<List<LeasedCoin>> leases() {
        return answer("leases", List.of(COIN));
    }
}
