package lnhub.actors.rpc;

import java.util.HashMap;
import java.util.Map;
import lnhub.actors.api.FeeRates;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.services.ApiServices;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;

/** The fee rates of both sides of every open channel. */
public final class FeeRateQueries {
    private final ApiServices services;

    public FeeRateQueries(ApiServices services) {
        this.services = services;
    }

    public Map<ShortChannelId, FeeRates> feeRates() {
        NodeChannels all = services.channels().all();
        Map<ShortChannelId, FeeRates> rates = new HashMap<>();
        all.all().forEach(channel -> rates.put(channel.shortChannelId(), new FeeRates(
                channel.policy().feeProportionalMillionths(),
                services.network().peerUpdates().apply(channel.shortChannelId()).stream()
                        .mapToLong(ChannelUpdate::feeProportionalMillionths).findFirst(),
                all.isPinned(channel.ref()))));
        return rates;
    }
}
