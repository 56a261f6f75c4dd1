package lnhub.actors.api;

import java.util.Optional;
import lnhub.protocol.units.ShortChannelId;

/**
 * @param ours by which payers may name the channel
 * @param peers by which our invoices name it
 * @param confirmed the short channel id of a zero-conf channel whose funding has confirmed
 */
public record Aliases(Optional<ShortChannelId> ours, Optional<ShortChannelId> peers, boolean zeroConf,
        Optional<ShortChannelId> confirmed) {
    public static final Aliases NONE = new Aliases(Optional.empty(), Optional.empty(), false, Optional.empty());
}
