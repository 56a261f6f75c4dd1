package lnhub.actors.funding;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.ChosenFeerate;
import lnhub.actors.services.Errand;
import lnhub.actors.services.Refusals;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Opens channels: singly from the wallet, in a batch, or funded by a client's PSBT. */
public final class FundingCalls {
    private static final int MOST_IN_BATCH = 50;
    private static final int MOST_AT_A_TIME = 20;

    private final ApiServices services;
    private final SharedFunding funding;
    private final FundingSteps steps;
    private final FundingAddresses addresses;
    private final AtomicInteger underWay = new AtomicInteger();

    /**
     * @param channels without feerates of their own
     * @param feeratePerKw empty: as the chain estimates
     * @param leastConfirmations of the UTXOs that pay
     * @param label of the transaction; may be empty
     */
    public record Batch(List<OpenOrder> channels, OptionalInt feeratePerKw, int leastConfirmations, String label) {
    }

    /**
     * @param id by which the client names the channel
     * @param begun a PSBT that pays for more than this channel
     * @param publish whether the node publishes the transaction. If not, the client may do so once the channel is
     *     pending: earlier, what it pays to the channel could be lost
     */
    public record Outside(Bytes32 id, Optional<Bytes> begun, boolean publish) {
    }

    public FundingCalls(ApiServices services, PsbtCalls psbts, FundingAddresses addresses) {
        this.addresses = addresses;
        this.services = services;
        this.funding = new SharedFunding(services, psbts);
        this.steps = new FundingSteps(services.system());
    }

    /** Cancelling gives the channel up until the peer has signed; after that it goes on opening. */
    public Subscription open(OpenOrder order, Updates<OpenUpdate> updates) {
        return start(OpenStream.create(services, order, Optional.empty(), updates));
    }

    /**
     * Opens channels with one transaction of the wallet, all or none: it is published once every peer's signature is
     * recorded. Cancelling the stage gives them up, until the last peer is asked to sign.
     *
     * @return the channels in the order of the request, once the transaction is published
     */
    public CompletionStage<List<OutPoint>> openBatch(Batch request) {
        List<OpenOrder> channels = request.channels();
        Refusals.within("the number of channels", channels.size(), 1, MOST_IN_BATCH);
        channels.forEach(channel -> channel.checkShared(services));
        ChosenFeerate.check(request.feeratePerKw(), services.chain().view());
        ChosenFeerate.checkKnown(request.feeratePerKw(), services.chain().view());
        Refusals.within("the length of the label", request.label().length(), 0, Refusals.MAX_LABEL);
        if (underWay.incrementAndGet() > MOST_AT_A_TIME) {
            underWay.decrementAndGet();
            throw new Refused(Refused.Code.RESOURCE_EXHAUSTED, MOST_AT_A_TIME + " batches are being opened already");
        }
        return Errand.of(errand -> {
            CompletableFuture<List<OutPoint>> answer = new CompletableFuture<>();
            services.spawn("batch-opening", BatchOpening.create(services, request, funding, errand, answer));
            return answer.whenComplete((opened, failure) -> underWay.decrementAndGet());
        });
    }

    /**
     * Opens a channel whose funding transaction a client makes. It gets {@link OpenUpdate.FundingWanted} when the peer
     * has accepted, and then has ten minutes for its {@link #step}s.
     */
    public Subscription openUnfunded(OpenOrder order, Outside outside, Updates<OpenUpdate> updates) {
        Refusals.check(!outside.id().equals(Bytes32.ZEROES), "pending_chan_id must be 32 random bytes");
        outside.begun().ifPresent(PsbtTemplate::parse);
        order.checkShared(services);
        steps.requireRoom(outside.id());
        return start(Behaviors.setup(context -> {
            ActorRef<OpenStream.Message> self = context.getSelf();
            steps.add(outside.id(), self);
            return OpenStream.create(services, order, Optional.of(new OutsideFunding(funding, outside, addresses,
                    () -> steps.remove(outside.id(), self))), updates);
        }));
    }

    /** Reaches the opening in whichever process has it. Refuses with NOT_FOUND when none waits under that id. */
    public CompletionStage<Void> step(Bytes32 id, FundingStep step) {
        return steps.tell(id, step);
    }

    private Subscription start(Behavior<OpenStream.Message> opening) {
        ActorRef<OpenStream.Message> stream = services.spawn("open-stream", opening);
        return () -> stream.tell(new OpenStream.Cancel());
    }
}
