package lnhub.actors.forward;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import lnhub.actors.forward.ForwardCounts.Carried;
import lnhub.actors.forward.ForwardCounts.Sum;
import lnhub.protocol.channel.ForwardRecord;

/** What has gone through a channel, or through several. For all threads. */
final class CarriedCount {
    private final LongAdder forwardsIn = new LongAdder();
    private final LongAdder inMsat = new LongAdder();
    private final LongAdder forwardsOut = new LongAdder();
    private final LongAdder outMsat = new LongAdder();
    private final LongAdder feesMsat = new LongAdder();
    private final Map<Fault, LongAdder> failures = new EnumMap<>(Fault.class);

    CarriedCount() {
        for (Fault fault : Fault.values()) {
            failures.put(fault, new LongAdder());
        }
    }

    void came(ForwardRecord forward) {
        forwardsIn.increment();
        inMsat.add(forward.amountInMsat());
    }

    void went(ForwardRecord forward) {
        forwardsOut.increment();
        outMsat.add(forward.amountOutMsat());
        feesMsat.add(forward.feeMsat());
    }

    void failed(Fault fault) {
        failures.get(fault).increment();
    }

    Carried now() {
        Map<Fault, Long> failed = new EnumMap<>(Fault.class);
        failures.forEach((fault, count) -> failed.put(fault, count.sum()));
        return new Carried(new Sum(forwardsIn.sum(), inMsat.sum()), new Sum(forwardsOut.sum(), outMsat.sum()),
                feesMsat.sum(), failed);
    }
}
