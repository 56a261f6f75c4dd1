package lnhub.actors.channel;

import java.util.List;
import java.util.stream.Stream;
import lnhub.actors.forward.ChannelRecords.Step;
import lnhub.protocol.channel.fsm.Channel;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;

/** Decisions of a channel that are written as one record, and done when that is durable. */
record Steps(List<Step> each) {

    /** See {@link Channel#signatureBehind}. Those who are told of a step look its HTLCs up in the state before it. */
    Steps withSignature(Context context) {
        Step last = each.getLast();
        return Channel.signatureBehind(last.before(), last.cause(), last.decision(), context)
                .map(signed -> new Step(last.decision().appliedTo(last.before()), new Command.Sign(), signed,
                        last.nodeKey(), last.atMs()))
                .map(this::and).orElse(this);
    }

    Steps and(Step next) {
        return new Steps(Stream.concat(each.stream(), Stream.of(next)).toList());
    }

    Decision together() {
        return each.stream().<Decision>map(Step::decision).reduce(Decision::and).orElseThrow();
    }
}
