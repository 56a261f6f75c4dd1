package lnhub.protocol.channel.scenarios;

import java.util.Optional;
import java.util.function.IntUnaryOperator;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.Estimates;
import lnhub.protocol.sweep.SweepPromise;
import lnhub.protocol.sweep.SweepRequest;

/** A mistake between a channel and the planner, which the checks of the promise must notice. */
public enum SweepFault {
    NONE,
    /** Nothing is in a hurry. */
    NO_DEADLINES,
    /** Deadlines are taken to be a few blocks later than they are. */
    LATE_DEADLINES,
    /** A commitment gets no CPFP child. */
    NO_CPFP,
    /** Every estimate is taken for three times what it is. */
    OVERESTIMATES,
    /** The sweeper is not told when a channel needs no more UTXOs. */
    KEEPS_LIST;

    /** What the planner gets instead, if anything. */
    Optional<ChannelSweeps> heard(ChannelSweeps list) {
        return switch (this) {
            case NONE -> Optional.of(list);
            case NO_DEADLINES -> withDeadlines(list, _ -> SweepRequest.NO_DEADLINE);
            case LATE_DEADLINES -> withDeadlines(list, deadline -> deadline + 2 * SweepPromise.LEAD_BLOCKS);
            case NO_CPFP -> Optional.of(list)
                    .filter(_ -> list.requests().stream().allMatch(request -> request.parent().isEmpty()));
            case OVERESTIMATES -> Optional.of(Records.with(list, "estimates",
                    Estimates.of(_ -> 3 * list.estimates().nextBlock(), list.estimates().minimum())));
            case KEEPS_LIST -> Optional.of(list).filter(_ -> !list.requests().isEmpty());
        };
    }

    private static Optional<ChannelSweeps> withDeadlines(ChannelSweeps list, IntUnaryOperator change) {
        return Optional.of(Records.with(list, "requests", list.requests().stream().map(request -> request.hasDeadline()
                ? Records.with(request, "deadline", change.applyAsInt(request.deadline())) : request).toList()));
    }
}
