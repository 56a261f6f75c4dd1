package lnhub.protocol.channel;

import java.util.Optional;
import lnhub.protocol.wire.AnnouncementSignatures;

/**
 * How far the exchange of announcement_signatures is on this connection (BOLT 7).
 *
 * @param early the peer's, where they came before they could be checked
 */
public record AnnouncementExchange(Optional<AnnouncementSignatures> early, Ours ours) {
    static final AnnouncementExchange NONE = new AnnouncementExchange(Optional.empty(), Ours.NOT_DUE);

    /** DUE: they are sent as soon as they may be. */
    public enum Ours { NOT_DUE, DUE, SENT }
}
