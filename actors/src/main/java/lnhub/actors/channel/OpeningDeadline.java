package lnhub.actors.channel;

import akka.actor.typed.javadsl.TimerScheduler;
import java.time.Duration;
import java.util.Optional;
import lnhub.actors.messages.ChannelCommand;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.crypto.PublicKey;

/** With whom a channel is being opened, and when an opening of ours is given up. */
final class OpeningDeadline {
    /** Whoever makes the funding may have to ask a person. An lnd at the other end forgets the channel then, too. */
    private static final Duration FUNDED_WITHIN = Duration.ofMinutes(10);

    private final TimerScheduler<ChannelCommand> timers;
    private final Duration openWithin;
    private Optional<PublicKey> peer = Optional.empty();

    OpeningDeadline(TimerScheduler<ChannelCommand> timers, Duration openWithin) {
        this.timers = timers;
        this.openWithin = openWithin;
    }

    void notice(Command command) {
        switch (command) {
            case Command.Open open -> giveUpAfter(openWithin, open);
            case Command.OpenFrom chosen -> giveUpAfter(openWithin, chosen.open());
            case Command.OpenUnfunded(Command.Open open) -> giveUpAfter(FUNDED_WITHIN, open);
            case Command.Accept accept -> peer = Optional.of(accept.remoteNodeId());
            default -> { }
        }
    }

    private void giveUpAfter(Duration within, Command.Open open) {
        peer = Optional.of(open.remoteNodeId());
        timers.startSingleTimer("opening", new ChannelCommand.Tell(new Command.GiveUpOpening(
                "the peer has not agreed within " + within.toSeconds() + " seconds")), within);
    }

    /** Empty where nothing is recorded, unless this incarnation was asked to open the channel. */
    Optional<PublicKey> peer(ChannelState state) {
        return switch (state) {
            case Live live -> Optional.of(live.funded().params().remoteNodeId());
            case Closed closed -> Optional.of(closed.params().remoteNodeId());
            case Unfunded unfunded -> peer;
        };
    }
}
