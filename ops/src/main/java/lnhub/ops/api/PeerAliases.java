package lnhub.ops.api;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.rpc.AliasQueries;
import lnhub.ops.lnrpc.ForwardingEvent;
import lnhub.ops.lnrpc.ForwardingHistoryResponse;
import lnhub.protocol.units.ShortChannelId;

/** What peers call themselves, put into answers about channels for those who ask for it. Unknown: nothing. */
public final class PeerAliases {
    private PeerAliases() {
    }

    public static ForwardingHistoryResponse in(ForwardingHistoryResponse response, Map<ShortChannelId, String> closed,
            AliasQueries network) {
        Map<ShortChannelId, String> aliases = new HashMap<>(closed);
        aliases.putAll(of(response.getForwardingEventsList().stream()
                .flatMap(event -> Stream.of(event.getChanIdIn(), event.getChanIdOut())), network));
        List<ForwardingEvent> named = response.getForwardingEventsList().stream().map(event -> event.toBuilder()
                .setPeerAliasIn(alias(aliases, event.getChanIdIn()))
                .setPeerAliasOut(alias(aliases, event.getChanIdOut())).build()).toList();
        return response.toBuilder().clearForwardingEvents().addAllForwardingEvents(named).build();
    }

    private static Map<ShortChannelId, String> of(Stream<Long> channels, AliasQueries network) {
        return network.peerAliases(channels.map(ShortChannelId::new).collect(Collectors.toSet()));
    }

    private static String alias(Map<ShortChannelId, String> aliases, long channel) {
        return aliases.getOrDefault(new ShortChannelId(channel), "");
    }
}
