package lnhub.actors.rpc;

import akka.actor.typed.javadsl.AskPattern;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.NodeApi.Refused;
import lnhub.actors.api.NodeApi.Subscription;
import lnhub.actors.api.NodeApi.Updates;
import lnhub.actors.api.PeerMessage;
import lnhub.actors.api.PluginApi;
import lnhub.actors.forward.HoldingRelay;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.protocol.channel.HeldForward;

/** What programs beside the node can do. Refusals are in lnd's words. */
final class PluginCalls implements PluginApi {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);

    private final ApiServices services;
    private final ProgramNote note;

    PluginCalls(ApiServices services) {
        this.services = services;
        this.note = new ProgramNote(services);
        forgetAbsentLater();
    }

    private void forgetAbsentLater() {
        services.system().scheduler().scheduleOnce(HoldingRelay.BACK_WITHIN, this::forgetAbsent,
                services.system().executionContext());
    }

    /**
     * Who has not come back by now was taken away, perhaps: the next start need not wait for it. One that was there a
     * moment ago is still waited for, and must be by whichever process starts next.
     */
    void forgetAbsent() {
        if (!services.news().plugins().lately().getAsBoolean()) {
            note.write(false);
        } else if (!services.news().plugins().decided().getAsBoolean()) {
            forgetAbsentLater();
        }
    }

    @Override
    public Decider decideForwards(Updates<HeldForward> forwards) {
        if (services.news().plugins().decided().getAsBoolean()) {
            throw new Refused(Refused.Code.ALREADY_EXISTS, "interceptor already exists");
        }
        note.write(true);
        ForwardDecider program = ForwardDecider.start(services, forwards, () -> note.write(false));
        note.repeatWhile(program::isConnected);
        return program;
    }

    @Override
    public CompletionStage<Void> send(PeerMessage message) {
        Refusals.within("type", message.type(), PeerMessage.FIRST_TYPE, 0xFFFF);
        Refusals.within("the number of bytes in data", message.data().length(), 0, PeerMessage.MAX_BYTES);
        return AskPattern.ask(services.channels().peers().apply(message.peer()), PeerCommand.Query::new,
                ANSWER_WITHIN, services.system().scheduler()).thenApply(status -> {
                    if (!status.connected()) {
                        throw Refusals.notFound("peer is not connected");
                    }
                    services.news().plugins().say().accept(message);
                    return null;
                });
    }

    @Override
    public Subscription messages(Updates<PeerMessage> messages) {
        return services.news().plugins().heard().listen(new HeardMessages(messages)::heard)::run;
    }

    @Override
    public List<Alias> aliases() {
        return services.channels().all().all().stream()
                .filter(channel -> !channel.params().announced() || channel.params().zeroConf())
                .map(channel -> new Alias(channel.shortChannelId(), channel.params().alias())).toList();
    }
}
