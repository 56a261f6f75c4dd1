package lnhub.protocol.channel.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.driver.ChannelDriver.Action;
import lnhub.protocol.channel.fsm.Channel;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.MessageCodec;

/** One end of a {@link Pair}, recovered and run by a {@link ChannelDriver}. It notes what the driver has it do. */
final class DrivenEnd {
    /** Each action so far: "store" and its events, "ask" and its requests, "send" and its message. */
    final List<String> log = new ArrayList<>();
    final List<SignerRequest> requests = new ArrayList<>();
    /** Those that are not in {@link #output}. */
    final List<Effect> effects = new ArrayList<>();
    /** What connections are told, in order: each message by its type, pings, and what becomes of the new one. */
    final List<String> output = new ArrayList<>();
    long wallClockAheadMs;
    boolean signerIsAway;
    /** What the signer refuses, whatever its rules say. */
    Predicate<SignerRequest> refused = _ -> false;
    boolean busy;
    ChannelDriver driver;
    private final Pair pair;
    private final End end;

    DrivenEnd(Pair pair, End end) {
        this.pair = pair;
        this.end = end;
        crash();
    }

    ChannelState state() {
        return end.state();
    }

    void crash() {
        end.crash();
        driver = new ChannelDriver(end.state(), Channel::decide, this::context, new LocalNodeSigner(end.node.key),
                end.node.validator.isPresent());
    }

    private Context context(ChannelPublicKeys keys) {
        return Records.with(end.node.context(end.ref, keys), "nowMs", end.node.nowMs + wallClockAheadMs);
    }

    /** From a recovery to a connection over which both sides have resumed. */
    void reconnect() {
        End peer = pair.peerOf(end);
        peer.wire.clear();
        end.wire.clear();
        peer.tell(new Command.Connected(pair.features));
        tell(new Command.CaughtUp(end.node.height));
        submit(new Input.Opened(pair.features));
        submit(new Input.Pong(true));
        receive();
    }

    void tell(Command command) {
        submit(new Input.Tell(command));
    }

    /** The peer's next message arrives. */
    void receive() {
        tell(new Command.FromPeer((ChannelMessage) End.decode(pair.peerOf(end).wire.remove())));
    }

    /** Until neither end has anything to send or sign. */
    void exchange() {
        End peer = pair.peerOf(end);
        do {
            while (!end.wire.isEmpty()) {
                pair.deliver(end);
            }
            peer.sign();
            while (!peer.wire.isEmpty()) {
                receive();
            }
            tell(new Command.Sign());
        } while (!end.wire.isEmpty());
    }

    void submit(Input input) {
        driver.submit(input);
        run();
    }

    void run() {
        while (true) {
            switch (driver.next(end.state(), busy)) {
                case Action.Store store -> {
                    log.add("store " + names(store.record().events()));
                    assertThat(end.entity.append(store.record())).isTrue();
                }
                case Action.AskSigner _ when signerIsAway -> {
                    return;
                }
                case Action.AskSigner(List<SignerRequest> asked) -> {
                    log.add("ask " + names(asked));
                    requests.addAll(asked);
                    driver.answered(end.state(), asked.stream().map(this::answer).toList());
                }
                case Action.Run(List<Effect> due) -> due.forEach(this::perform);
                case Action.Idle _ -> {
                    return;
                }
            }
        }
    }

    private SignerAnswer answer(SignerRequest request) {
        return refused.test(request) ? new SignerAnswer.Refused(Rule.KNOWN_CHANNEL, "no")
                : end.journal.signer().answer(List.of(request)).getFirst();
    }

    private void perform(Effect effect) {
        switch (effect) {
            case Effect.Send(Message message) -> send(message);
            case Effect.SendBinding(Message message) -> send(message);
            case Effect.Ping ping -> output.add(ping.overNewConnection() ? "ping the new connection" : "ping");
            case Effect.UseNewConnection _ -> output.add("use the new connection");
            case Effect.CloseNewConnection _ -> output.add("close the new connection");
            default -> effects.add(effect);
        }
    }

    private void send(Message message) {
        log.add("send " + message.getClass().getSimpleName());
        output.add(message.getClass().getSimpleName());
        end.wire.add(MessageCodec.encode(message));
    }

    private static String names(List<?> things) {
        return things.stream().map(thing -> thing.getClass().getSimpleName()).collect(Collectors.joining(" "));
    }
}
