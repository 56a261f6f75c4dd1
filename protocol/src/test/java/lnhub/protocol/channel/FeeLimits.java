package lnhub.protocol.channel;

import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.transactions.Trimming;
import lnhub.protocol.wire.ClosingSigned;

/** The fee rates that an honest node of a {@link ChainSimulation} may sign: neither too high, nor too low. */
final class FeeLimits {
    /** Of a mutual close with one output; none is lighter. */
    private static final int LIGHTEST_CLOSE = 540;

    private final long dustMsat;
    private final Troubles troubles;

    /** @param dustMsat how much may be in HTLCs that have no output */
    FeeLimits(long dustMsat, Troubles troubles) {
        this.dustMsat = dustMsat;
        this.troubles = troubles;
    }

    void check(Entity entity) {
        if (entity.state instanceof Normal open) {
            Commitments commitments = open.funded().commitments();
            long trimmedMsat = Stream.<Htlc>concat(commitments.offered().htlcs().stream(),
                            commitments.received().htlcs().stream()).mapToLong(Htlc::amountMsat)
                    .filter(amountMsat -> Trimming.isTrimmed(commitments.params().format(), true, amountMsat,
                            commitments.feeratePerKw(), commitments.params().local().dustLimitSat())).sum();
            if (trimmedMsat > dustMsat) {
                Invariants.fail("HTLCs do not become fees", entity.ref() + " has " + trimmedMsat + " msat in dust at "
                        + commitments.feeratePerKw() + " sat/kw");
            }
        }
    }

    /** What was agreed before the mempool filled is said again as it was. */
    void check(Entity entity, ClosingSigned proposal) {
        if (entity.state instanceof NegotiatingClose
                && proposal.feeSat() * 1000 < (long) troubles.minimumPerKw * LIGHTEST_CLOSE) {
            Invariants.fail("a close can relay", entity.ref() + " proposes " + proposal.feeSat()
                    + " sat while the mempool asks for " + troubles.minimumPerKw + " sat/kw");
        }
    }
}
