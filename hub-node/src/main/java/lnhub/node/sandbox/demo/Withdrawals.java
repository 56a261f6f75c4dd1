package lnhub.node.sandbox.demo;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import lnhub.node.sandbox.processes.Await;
import lnhub.node.sandbox.processes.SignerProcesses;
import lnhub.ops.lnrpc.NewAddressRequest;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerStatus;

/** The signer's chapter: one withdrawal within its budget, and one above it. */
final class Withdrawals {
    private final Story story;
    private final DemoNode hub;
    private final DemoNode bob;
    private final SignerProcesses signer;
    private final Await await;

    /**
     * What the signer has done. The names are those of the JSON.
     *
     * @param refusal the error of the withdrawal above the budget; empty if that was signed
     * @param refusals of the whole demo, by rule
     */
    record Result(long budgetSat, long signedSat, long refusedSat, String refusal, Map<String, Long> refusals,
            boolean stopped) {
        List<String> wrong() {
            String rule = Rule.DAILY_BUDGET.label();
            List<String> wrong = new ArrayList<>();
            if (!refusal.contains("(" + rule + ")")) {
                wrong.add("a withdrawal above the budget was not refused by " + rule + ": "
                        + (refusal.isEmpty() ? "it was signed" : refusal));
            }
            if (!Set.of(rule).containsAll(refusals.keySet())) {
                wrong.add("the signer has refused an honest hub: " + refusals);
            }
            if (stopped) {
                wrong.add("the signer has stopped");
            }
            return wrong;
        }
    }

    Withdrawals(Story story, DemoNetwork network, SignerProcesses signer, Await await) {
        this.story = story;
        this.hub = network.node("hub");
        this.bob = network.node("bob");
        this.signer = signer;
        this.await = await;
    }

    Result tell() throws IOException, InterruptedException {
        long budgetSat = signer.await().accounts().budget().limitSat();
        story.chapter("The hub withdraws to bob's wallet; its signer allows " + budgetSat + " sat a day");
        long signedSat = budgetSat / 5;
        story.tell(signedSat + " sat: signed, transaction " + withdraw(signedSat));
        long refusedSat = budgetSat + 1;
        String refusal = refusal(refusedSat);
        story.tell(refusedSat + " sat: " + (refusal.isEmpty() ? "SIGNED" : refusal));
        if (!refusal.isEmpty()) {
            await.holds("the signer's status to have the refusal", () -> signer.status()
                    .filter(status -> status.lastRefusal().isPresent()).isPresent());
        }
        SignerStatus status = signer.await();
        return new Result(budgetSat, signedSat, refusedSat, refusal, status.refusals(), status.stopped().isPresent());
    }

    private String refusal(long sat) {
        try {
            withdraw(sat);
            return "";
        } catch (StatusRuntimeException refused) {
            return String.valueOf(refused.getStatus().getDescription());
        }
    }

    private String withdraw(long sat) {
        String address = bob.client().lightning().newAddress(NewAddressRequest.getDefaultInstance()).getAddress();
        return hub.client().lightning().sendCoins(SendCoinsRequest.newBuilder().setAddr(address).setAmount(sat).build())
                .getTxid();
    }
}
