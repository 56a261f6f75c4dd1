package lnhub.actors.funding;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import lnhub.actors.api.FundingApi;
import lnhub.actors.api.OpenChannel;
import lnhub.actors.api.OpenUpdate;
import lnhub.actors.api.OpeningApi.Wishes;
import lnhub.actors.api.PsbtApi;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.TransactionApi;
import lnhub.actors.api.Updates;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.ChosenFeerate;
import lnhub.actors.services.Errand;
import lnhub.actors.services.Refusals;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/** Channels that do not have a funding transaction of their own. */
public final class FundingCalls implements FundingApi {
    private static final int MOST_AT_A_TIME = 20;

    private final ApiServices services;
    private final SharedFunding funding;
    private final FundingSteps steps;
    private final FundingAddresses addresses;
    private final AtomicLong batches = new AtomicLong();
    private final AtomicInteger underWay = new AtomicInteger();

    public FundingCalls(ApiServices services, PsbtApi psbts, FundingAddresses addresses) {
        this.addresses = addresses;
        this.services = services;
        this.funding = new SharedFunding(services, psbts);
        this.steps = new FundingSteps(services.system());
    }

    @Override
    public CompletionStage<List<OutPoint>> openBatch(Batch request) {
        List<OpenChannel> channels = request.channels();
        Refusals.within("the number of channels", channels.size(), 1, MOST_IN_BATCH);
        channels.forEach(channel -> OpenStream.check(services, channel, Wishes.NONE));
        ChosenFeerate.check(request.feeratePerKw(), services.chain().view());
        ChosenFeerate.checkKnown(request.feeratePerKw(), services.chain().view());
        Refusals.within("the length of the label", request.label().length(), 0, TransactionApi.MAX_LABEL);
        if (underWay.incrementAndGet() > MOST_AT_A_TIME) {
            underWay.decrementAndGet();
            throw new Refused(Refused.Code.RESOURCE_EXHAUSTED, MOST_AT_A_TIME + " batches are being opened already");
        }
        return Errand.of(errand -> {
            CompletableFuture<List<OutPoint>> answer = new CompletableFuture<>();
            services.system().systemActorOf(BatchOpening.create(services, request, funding, errand, answer),
                    "batch-opening-" + batches.incrementAndGet(), Props.empty());
            return answer.whenComplete((opened, failure) -> underWay.decrementAndGet());
        });
    }

    @Override
    public Subscription openUnfunded(OpenChannel channel, Outside outside, Updates<OpenUpdate> updates) {
        Refusals.check(!outside.id().equals(Bytes32.ZEROES), "pending_chan_id must be 32 random bytes");
        outside.begun().ifPresent(PsbtTemplate::parse);
        OpenStream.check(services, channel, Wishes.NONE);
        steps.requireRoom(outside.id());
        ActorRef<OpenStream.Message> stream = services.system().systemActorOf(
                Behaviors.<OpenStream.Message>setup(context -> {
                    ActorRef<OpenStream.Message> self = context.getSelf();
                    steps.add(outside.id(), self);
                    return OpenStream.create(services, channel, new OutsideFunding(services, outside, addresses,
                            () -> steps.remove(outside.id(), self)), updates);
                }), "unfunded-stream-" + batches.incrementAndGet(), Props.empty());
        return () -> stream.tell(new OpenStream.Cancel());
    }

    @Override
    public CompletionStage<Void> step(Bytes32 id, Step step) {
        return steps.tell(id, step);
    }
}
