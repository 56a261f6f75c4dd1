package lnhub.actors.api;

import java.util.List;
import java.util.Map;
import lnhub.protocol.units.ShortChannelId;

/** @param closedAliases of the peers of its closed channels, which the graph may have forgotten */
public record ForwardingPage(List<Forward> forwards, Map<ShortChannelId, String> closedAliases) {
}
