package lnhub.ops.service.forwarding;

import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import lnhub.actors.rpc.HistoryQueries;
import lnhub.actors.rpc.InterceptorCalls;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.OpenStreams;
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
public record ForwardingService(HistoryQueries history, InterceptorCalls interceptor, OpenStreams streams)
        implements RpcService {
    private static final int DEFAULT_PAGE = 100;

    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(LightningGrpc.getForwardingHistoryMethod(), this::forwardingHistory);
        rpcs.streaming(RouterGrpc.getSubscribeHtlcEventsMethod(), this::subscribeHtlcEvents);
        rpcs.bidirectional(RouterGrpc.getHtlcInterceptorMethod(), this::htlcInterceptor);
    }

    /** A client that asks for more than a page gets a page, and goes on from its last offset. */
    private CompletionStage<ForwardingHistoryResponse> forwardingHistory(ForwardingHistoryRequest request) {
        Requests.refuse(request);
        long offset = Integer.toUnsignedLong(request.getIndexOffset());
        long limit = request.getNumMaxEvents() == 0 ? DEFAULT_PAGE
                : Math.min(Integer.toUnsignedLong(request.getNumMaxEvents()), HistoryQueries.MAX_PAGE);
        long toMs = request.getEndTime() == 0 ? System.currentTimeMillis() : millis("end_time", request.getEndTime());
        var query = new HistoryQueries.Query(millis("start_time", request.getStartTime()), toMs, offset, (int) limit,
                channels(request.getIncomingChanIdsList()), channels(request.getOutgoingChanIdsList()),
                request.getPeerAliasLookup());
        return history.page(query).thenApply(page -> ForwardingHistoryResponse.newBuilder()
                .addAllForwardingEvents(page.forwards().stream()
                        .map(forward -> ForwardingMessages.forward(forward, page.aliases())).toList())
                .setLastOffsetIndex((int) (offset + page.forwards().size())).build());
    }

    private static Set<ShortChannelId> channels(List<Long> ids) {
        return ids.stream().map(ShortChannelId::new).collect(Collectors.toSet());
    }

    private static long millis(String name, long seconds) {
        if (seconds < 0 || seconds > 0xFFFF_FFFFL) {
            throw Refusals.invalid(name + " must be seconds since 1970, got " + Long.toUnsignedString(seconds));
        }
        return seconds * 1000;
    }

    private void subscribeHtlcEvents(SubscribeHtlcEventsRequest request, StreamObserver<HtlcEvent> caller) {
        streams.<lnhub.actors.forward.HtlcEvent, HtlcEvent>open(caller, updates -> {
            Requests.refuse(request);
            return history.htlcs(updates);
        }, event -> Optional.of(ForwardingMessages.event(event)));
    }

    private StreamObserver<ForwardHtlcInterceptResponse> htlcInterceptor(
            StreamObserver<ForwardHtlcInterceptRequest> caller) {
        return InterceptorStream.begin(interceptor, streams, caller);
    }
}
