package lnhub.ops.service.forwarding;

import io.grpc.stub.StreamObserver;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import lnhub.actors.api.ForwardingQuery;
import lnhub.actors.rpc.AliasQueries;
import lnhub.actors.rpc.HistoryQueries;
import lnhub.actors.rpc.InterceptorCalls;
import lnhub.ops.api.Answers;
import lnhub.ops.api.OpenStreams;
import lnhub.ops.api.PeerAliases;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.ForwardingHistoryRequest;
import lnhub.ops.lnrpc.ForwardingHistoryResponse;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.routerrpc.ForwardHtlcInterceptRequest;
import lnhub.ops.routerrpc.ForwardHtlcInterceptResponse;
import lnhub.ops.routerrpc.HtlcEvent;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.routerrpc.SubscribeHtlcEventsRequest;
import lnhub.protocol.units.ShortChannelId;

/** The forwarding history, HTLC events and the interceptor. */
public final class ForwardingService implements RpcService {
    private static final int DEFAULT_PAGE = 100;
    private static final int MAX_PAGE = 50_000;

    private final AliasQueries aliases;
    private final HistoryQueries history;
    private final InterceptorCalls interceptor;
    private final OpenStreams streams;

    public ForwardingService(AliasQueries aliases, HistoryQueries history, InterceptorCalls interceptor,
            OpenStreams streams) {
        this.aliases = aliases;
        this.history = history;
        this.interceptor = interceptor;
        this.streams = streams;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(LightningGrpc.getForwardingHistoryMethod(), this::forwardingHistory);
        rpcs.streaming(RouterGrpc.getSubscribeHtlcEventsMethod(), this::subscribeHtlcEvents);
        rpcs.bidirectional(RouterGrpc.getHtlcInterceptorMethod(), this::htlcInterceptor);
    }

    /** Who asks for more than a page gets a page, and goes on from its last offset. */
    private void forwardingHistory(ForwardingHistoryRequest request,
            StreamObserver<ForwardingHistoryResponse> caller) {
        long offset = Integer.toUnsignedLong(request.getIndexOffset());
        Answers.one(caller, () -> {
            Requests.refuse(request);
            long limit = request.getNumMaxEvents() == 0 ? DEFAULT_PAGE
                    : Math.min(Integer.toUnsignedLong(request.getNumMaxEvents()), MAX_PAGE);
            Instant end = request.getEndTime() == 0 ? Instant.now() : instant("end_time", request.getEndTime());
            return history.page(new ForwardingQuery(instant("start_time", request.getStartTime()), end,
                    offset, (int) limit, channels(request.getIncomingChanIdsList()),
                    channels(request.getOutgoingChanIdsList())));
        }, page -> {
            ForwardingHistoryResponse history = ForwardingMessages.history(page.forwards(), offset);
            return request.getPeerAliasLookup() ? PeerAliases.in(history, page.closedAliases(), aliases)
                    : history;
        });
    }

    private static Set<ShortChannelId> channels(List<Long> ids) {
        return ids.stream().map(ShortChannelId::new).collect(Collectors.toSet());
    }

    private static Instant instant(String name, long seconds) {
        if (seconds < 0 || seconds > 0xFFFF_FFFFL) {
            throw Requests.invalid(name + " must be seconds since 1970, got " + Long.toUnsignedString(seconds));
        }
        return Instant.ofEpochSecond(seconds);
    }

    private void subscribeHtlcEvents(SubscribeHtlcEventsRequest request, StreamObserver<HtlcEvent> caller) {
        streams.<lnhub.actors.api.HtlcEvent, HtlcEvent>open(caller, updates -> {
            Requests.refuse(request);
            return history.htlcs(updates);
        }, event -> Optional.of(HtlcMessages.event(event)));
    }

    private StreamObserver<ForwardHtlcInterceptResponse> htlcInterceptor(
            StreamObserver<ForwardHtlcInterceptRequest> caller) {
        return Interception.begin(interceptor, streams, caller);
    }
}
