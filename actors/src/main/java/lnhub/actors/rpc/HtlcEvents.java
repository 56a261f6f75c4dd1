package lnhub.actors.rpc;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import lnhub.actors.forward.HtlcEvent;
import lnhub.actors.forward.HtlcEvent.Htlc;
import lnhub.actors.forward.HtlcEvent.What;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.news.HtlcNews;
import lnhub.actors.news.Source;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.units.ShortChannelId;

/**
 * Puts together what two channels tell of an HTLC that is forwarded. Whatever is told comes on one thread, to each
 * listener in turn; so all share what is remembered.
 */
final class HtlcEvents {
    /** As many as a busy node has on their way. */
    private static final int MOST = 20_000;

    private final NodeChannels channels;
    private final Source<HtlcNews> news;
    private final Map<Origin.Forwarded, Htlc> admitted = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Origin.Forwarded, Htlc> eldest) {
            return size() > MOST;
        }
    };

    HtlcEvents(NodeChannels channels, Source<HtlcNews> news) {
        this.channels = channels;
        this.news = news;
    }

    Runnable listen(Consumer<HtlcEvent> listener) {
        return news.listen(told -> {
            switch (told) {
                case HtlcNews.Admitted next -> admitted.put(next.place(), next.incoming());
                case HtlcNews.Happened happened -> complete(happened).ifPresent(listener);
            }
        });
    }

    /** Without its incoming amount an offer would seem to cost what it earns: then it is not told. */
    private Optional<HtlcEvent> complete(HtlcNews.Happened happened) {
        HtlcEvent event = happened.event();
        if (happened.from().isEmpty()) {
            return Optional.of(event);
        }
        Origin.Forwarded from = happened.from().get();
        Optional<Htlc> incoming = Optional.ofNullable(admitted.get(from)).or(() -> seen(from));
        if (incoming.isEmpty() && event.what() instanceof What.Offered) {
            return Optional.empty();
        }
        return Optional.of(new HtlcEvent(incoming.or(() -> Optional.of(named(from))), event.outgoing(), event.what(),
                event.atMs()));
    }

    /** One that came before anybody listened. */
    private Optional<Htlc> seen(Origin.Forwarded from) {
        return channels.seen(from.incoming()).map(NodeChannels.Seen::state)
                .flatMap(state -> state instanceof Live live ? Optional.of(live.funded()) : Optional.empty())
                .flatMap(funded -> funded.commitments().received().get(from.htlcId()).map(htlc ->
                        new Htlc(funded.routingId().orElseThrow(), htlc.id(), htlc.amountMsat(),
                                htlc.cltvExpiry())));
    }

    private Htlc named(Origin.Forwarded from) {
        return new Htlc(channels.get(from.incoming()).map(NodeChannel::shortChannelId)
                .orElse(new ShortChannelId(0)), from.htlcId(), 0, 0);
    }
}
