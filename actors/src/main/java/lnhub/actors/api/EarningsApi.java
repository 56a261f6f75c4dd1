package lnhub.actors.api;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.units.ShortChannelId;

/** What forwarding has brought, by channel. */
public interface EarningsApi {

    /**
     * What each channel has carried in a span of time; those that carried nothing are missing.
     *
     * @param from inclusive
     * @param to   exclusive
     */
    CompletionStage<List<Flow>> flows(Instant from, Instant to);

    /**
     * One way of a channel.
     *
     * @param channel  0 when it is not known any more
     * @param incoming whether the forwards came by it; else they went by it, for the fee that it asks for
     * @param feeMsat  that these forwards have brought
     */
    record Flow(ShortChannelId channel, boolean incoming, long forwards, long amountMsat, long feeMsat) {
    }
}
