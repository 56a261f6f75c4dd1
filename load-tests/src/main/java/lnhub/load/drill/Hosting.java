package lnhub.load.drill;

import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Supplier;
import lnhub.ops.hubrpc.Member;

/** Whether every channel has a process that hosts it, as the hub says. While a process is silent it takes seconds. */
final class Hosting {
    private final Supplier<List<Member>> members;
    private final int channels;
    private final LastAnswer complete = new LastAnswer(true, this::ask);

    /** @param members asks the hub. @param channels that it has */
    Hosting(Supplier<List<Member>> members, int channels) {
        this.members = members;
        this.channels = channels;
    }

    /** As the last answer had it: nobody waits for the next one. */
    boolean isComplete() {
        return complete.isYes();
    }

    private boolean ask() {
        try {
            List<Member> all = members.get();
            return all.stream().allMatch(member -> member.hasHosted() && member.getHosted().getMoving() == 0)
                    && all.stream().mapToInt(member -> member.getHosted().getChannels()).sum() == channels;
        } catch (StatusRuntimeException | NoSuchElementException notNow) {
            return false;
        }
    }
}
