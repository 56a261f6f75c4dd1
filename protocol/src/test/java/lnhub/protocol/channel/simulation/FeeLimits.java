package lnhub.protocol.channel.simulation;

import java.util.stream.Stream;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.kit.Entity;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.CommitmentSpec;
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

    /** Each commitment that can be published, at its own rate: an HTLC may have come together with a lower one. */
    void check(Entity entity) {
        if (entity.state instanceof Normal open) {
            Stream.of(View.LOCAL, View.REMOTE, View.REMOTE_SIGNED)
                    .forEach(view -> check(entity, open.funded().params(), open.funded().commitments().spec(view)));
        }
    }

    private void check(Entity entity, ChannelParams params, CommitmentSpec commitment) {
        long trimmedMsat = commitment.htlcs().stream().mapToLong(CommitmentHtlc::amountMsat)
                .filter(amountMsat -> Trimming.isTrimmed(params.format(), true, amountMsat,
                        commitment.feeratePerKw(), params.local().dustLimitSat())).sum();
        if (trimmedMsat > dustMsat) {
            Invariants.fail("HTLCs do not become fees", entity.ref() + " has " + trimmedMsat + " msat in dust at "
                    + commitment.feeratePerKw() + " sat/kw");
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
