package lnhub.actors.news;

import java.util.Optional;
import lnhub.actors.forward.HtlcEvent;
import lnhub.protocol.channel.commitment.Origin;

/** What one channel knows of HTLCs. Of one that is forwarded the other channel may be in another process. */
public sealed interface HtlcNews {

    /** A peer's HTLC is to go on. Told before anything happens to it. */
    record Admitted(Origin.Forwarded place, HtlcEvent.Htlc incoming) implements HtlcNews {
    }

    /** @param from the incoming HTLC, where the event has nothing of it yet */
    record Happened(Optional<Origin.Forwarded> from, HtlcEvent event) implements HtlcNews {
    }
}
