package lnhub.actors.acceptor;

import java.util.Optional;
import lnhub.protocol.channel.FundeeTerms;
import lnhub.protocol.units.Bytes;

/** Whether a peer may open a channel. */
public sealed interface Verdict {
    /** What lnd says for whoever gives no reason, or no answer. */
    Verdict REJECTED = new Refused("channel rejected");
    Verdict ACCEPTED = new Accepted(FundeeTerms.AS_ALWAYS, Optional.empty());

    /**
     * @param closeScript where a mutual close pays us; empty: where the wallet says
     * @param upfront whether we bind ourselves to it, as we do to an address that a program names
     */
    record Accepted(FundeeTerms terms, Optional<Bytes> closeScript, boolean upfront) implements Verdict {
        public Accepted(FundeeTerms terms, Optional<Bytes> closeScript) {
            this(terms, closeScript, closeScript.isPresent());
        }

        /** @param script of the wallet */
        public Verdict paying(Bytes script) {
            return new Accepted(terms, Optional.of(script), false);
        }
    }

    /** @param reason told to the peer */
    record Refused(String reason) implements Verdict {
    }

    /** Of two that were asked. Where they contradict each other the channel is refused, as with lnd. */
    static Verdict both(Verdict one, Verdict other) {
        if (!(one instanceof Accepted mine)) {
            return one;
        }
        if (!(other instanceof Accepted theirs)) {
            return other;
        }
        boolean oneAddress = mine.closeScript.isEmpty() || theirs.closeScript.isEmpty()
                || mine.closeScript.equals(theirs.closeScript);
        return mine.terms.and(theirs.terms).filter(agreed -> oneAddress).<Verdict>map(agreed ->
                new Accepted(agreed, mine.closeScript.or(theirs::closeScript))).orElse(REJECTED);
    }
}
