package lnhub.routing.fees;

import java.util.List;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;

/** A new policy for one channel. Its outbound fee is the margin plus the premium. */
public record FeeDecision(ChannelRef channel, PublicKey peer, List<Rule> rules, Inputs inputs, long marginPpm,
        long premiumPpm, RelayPolicy before, RelayPolicy after) {
}
