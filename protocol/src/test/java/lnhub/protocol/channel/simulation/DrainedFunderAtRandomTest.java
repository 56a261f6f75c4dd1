package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.limits.Limits;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.UpdateAddHtlc;
import lnhub.protocol.wire.UpdateFee;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The funder spends all it can and changes its rate, bursts cross that, and connections break. A hub is lenient with
 * what comes of it; here each message is judged when it arrives, as other implementations do, which close for it.
 */
@Tag("proof")
class DrainedFunderAtRandomTest {
    private static final int SCHEDULES = Integer.getInteger("drained.schedules", 200);
    private static final int STEPS = 42;
    /** Three steps of four follow this, or hardly anything would cross. */
    private static final List<String> CROSSING = List.of("Alice changes the rate", "Alice pays", "Bob pays",
            "Bob signs", "Bob pays", "Bob is heard", "Alice settles", "Alice signs", "Alice is cut off",
            "Alice is heard", "Bob settles", "Bob signs", "Bob is cut off", "Bob is heard");

    @Test
    void nothingArrivesThatTheFunderCannotPayFor() {
        assertThat(Seeds.run(0, SCHEDULES, seed -> new Storm(seed).run())).as("how often updates were taken back")
                .anyMatch(takenBack -> takenBack > 0);
    }

    private static final class Storm {
        private final SplittableRandom chance;
        private final Pair pair;
        private final StringBuilder story;
        private long payments;
        private int takenBack;

        Storm(long seed) {
            chance = new SplittableRandom(seed);
            story = new StringBuilder("seed " + seed);
            pair = Pair.drainable().opened(
                    seed % 4 == 0 ? CommitmentFormat.STATIC_REMOTE_KEY : CommitmentFormat.ANCHORS,
                    Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 700);
        }

        int run() {
            for (int step = 0; step < STEPS; step++) {
                step(CROSSING.get(chance.nextInt(4) == 0 ? chance.nextInt(CROSSING.size()) : step % CROSSING.size()));
                if (wantsDisconnect()) {
                    takenBack++;
                    cut();
                }
            }
            assertThat(List.of(pair.alice.state(), pair.bob.state())).as("%s", story)
                    .allMatch(Normal.class::isInstance);
            return takenBack;
        }

        private void step(String step) {
            story.append(", ").append(step);
            End end = step.startsWith("Alice") ? pair.alice : pair.bob;
            switch (step.substring(step.indexOf(' ') + 1)) {
                case "pays" -> pay(end);
                case "changes the rate" -> end.tell(new Command.ChangeFeerate(chance.nextInt(400, 1_800)));
                case "signs" -> end.sign();
                case "settles" -> pair.settle(end);
                case "is cut off" -> cut();
                default -> {
                    while (!end.wire.isEmpty() && !wantsDisconnect()) {
                        deliver(end);
                    }
                }
            }
        }

        private void pay(End end) {
            if (end == pair.alice) {
                Tally next = Tally.of(end.commitments(), View.REMOTE_NEXT, end.entity.link.proposed());
                long spendableMsat = next.toOtherMsat() - next.feesMsat(2, chance.nextInt(2, 6))
                        - end.commitments().params().remote().channelReserveSat() * 1000;
                pair.pay(end, ++payments, Math.max(400_000, spendableMsat));
            } else {
                for (int parts = chance.nextInt(1, 20); parts > 0; parts--) {
                    pair.pay(end, ++payments, 1_500_000);
                }
            }
        }

        private boolean wantsDisconnect() {
            return pair.alice.wantsDisconnect || pair.bob.wantsDisconnect;
        }

        private void cut() {
            pair.disconnect();
            pair.alice.wantsDisconnect = false;
            pair.bob.wantsDisconnect = false;
            pair.connect();
            pair.deliver(pair.alice);
            pair.deliver(pair.bob);
        }

        private void deliver(End from) {
            End to = pair.peerOf(from);
            Message message = End.decode(from.wire.peek());
            if (message instanceof CommitmentSigned
                    && !to.entity.link.received().stream().allMatch(Update.Remove.class::isInstance)) {
                judge(message, to.commitments(), to.entity.link.received());
            }
            pair.deliver(from);
            List<Update> heard = to.entity.link.received();
            if (message instanceof UpdateAddHtlc || message instanceof UpdateFee) {
                judge(message, to.commitments(), heard);
            }
            if (message instanceof UpdateAddHtlc && from == pair.alice) {
                judge(message, to.commitments(), heard.stream().filter(Update.Add.class::isInstance).toList());
            }
        }

        private void judge(Message message, Commitments commitments, List<Update> counted) {
            assertThat(Limits.funderCanPay(commitments, View.LOCAL_NEXT, counted, 0))
                    .as("%s at %s", message.getClass().getSimpleName(), story).isTrue();
        }
    }
}
