package lnhub.ops.service.forwarding;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.forward.HtlcEvent;
import lnhub.actors.forward.HtlcEvent.Htlc;
import lnhub.actors.forward.HtlcEvent.What;
import lnhub.actors.rpc.HistoryQueries;
import lnhub.ops.api.Messages;
import lnhub.ops.lnrpc.Failure.FailureCode;
import lnhub.ops.lnrpc.ForwardingEvent;
import lnhub.ops.routerrpc.FailureDetail;
import lnhub.ops.routerrpc.FinalHtlcEvent;
import lnhub.ops.routerrpc.ForwardEvent;
import lnhub.ops.routerrpc.ForwardFailEvent;
import lnhub.ops.routerrpc.HtlcEvent.EventType;
import lnhub.ops.routerrpc.HtlcInfo;
import lnhub.ops.routerrpc.LinkFailEvent;
import lnhub.ops.routerrpc.SettleEvent;
import lnhub.ops.routerrpc.SubscribedEvent;
import lnhub.ops.service.router.PaymentMessages;
import lnhub.persistence.tables.ForwardingHistory;
import lnhub.protocol.units.ShortChannelId;

/** Forwards and HTLC events in lnd's messages. Sides that an HTLC does not have are zero there. */
final class ForwardingMessages {
    private static final long NANOS_PER_MS = 1_000_000;

    private ForwardingMessages() {
    }

    static ForwardingEvent forward(HistoryQueries.Forward forward, Map<ShortChannelId, String> aliases) {
        ForwardingHistory.Forward row = forward.row();
        ForwardingEvent.Builder event = ForwardingEvent.newBuilder();
        // A forward from lnd's history may have none.
        if (row.incomingHtlc() >= 0) {
            event.setIncomingHtlcId(row.incomingHtlc());
        }
        return event.setTimestamp(row.resolvedMs() / 1000).setTimestampNs(row.resolvedMs() * NANOS_PER_MS)
                .setChanIdIn(forward.incoming().value()).setChanIdOut(forward.outgoing().value())
                .setPeerAliasIn(aliases.getOrDefault(forward.incoming(), ""))
                .setPeerAliasOut(aliases.getOrDefault(forward.outgoing(), ""))
                .setAmtIn(row.amountInMsat() / 1000).setAmtOut(row.amountOutMsat() / 1000)
                .setAmtInMsat(row.amountInMsat()).setAmtOutMsat(row.amountOutMsat())
                .setFee(row.feeMsat() / 1000).setFeeMsat(row.feeMsat()).build();
    }

    static lnhub.ops.routerrpc.HtlcEvent event(HtlcEvent event) {
        var message = lnhub.ops.routerrpc.HtlcEvent.newBuilder().setTimestampNs(event.atMs() * NANOS_PER_MS)
                .setEventType(type(event));
        event.incoming().ifPresent(htlc -> message.setIncomingChannelId(htlc.channel().value())
                .setIncomingHtlcId(htlc.id()));
        event.outgoing().ifPresent(htlc -> message.setOutgoingChannelId(htlc.channel().value())
                .setOutgoingHtlcId(htlc.id()));
        switch (event.what()) {
            case What.Subscribed subscribed -> message.setSubscribedEvent(SubscribedEvent.getDefaultInstance());
            case What.Offered offered -> message.setForwardEvent(ForwardEvent.newBuilder().setInfo(info(event)));
            case What.Failed failed -> message.setForwardFailEvent(ForwardFailEvent.getDefaultInstance());
            case What.Settled settled -> message.setSettleEvent(SettleEvent.newBuilder()
                    .setPreimage(Messages.bytes(settled.preimage())));
            case What.Refused refused -> message.setLinkFailEvent(refusal(refused).setInfo(info(event)));
            case What.Ended ended -> message.setFinalHtlcEvent(FinalHtlcEvent.newBuilder()
                    .setSettled(ended.settled()).setOffchain(!ended.onChain()));
        }
        return message.build();
    }

    /** Of the end of an HTLC lnd does not say what it was. */
    private static EventType type(HtlcEvent event) {
        if (event.what() instanceof What.Subscribed || event.what() instanceof What.Ended) {
            return EventType.UNKNOWN;
        }
        if (event.incoming().isEmpty()) {
            return EventType.SEND;
        }
        return event.outgoing().isEmpty() ? EventType.RECEIVE : EventType.FORWARD;
    }

    private static HtlcInfo info(HtlcEvent event) {
        Optional<Htlc> in = event.incoming();
        Optional<Htlc> out = event.outgoing();
        return HtlcInfo.newBuilder().setIncomingAmtMsat(in.map(Htlc::amountMsat).orElse(0L))
                .setIncomingTimelock(in.map(Htlc::cltvExpiry).orElse(0L).intValue())
                .setOutgoingAmtMsat(out.map(Htlc::amountMsat).orElse(0L))
                .setOutgoingTimelock(out.map(Htlc::cltvExpiry).orElse(0L).intValue()).build();
    }

    /** By the detail LNDg knows what a channel has lost for lack of balance. It looks at the balance itself, too. */
    private static LinkFailEvent.Builder refusal(What.Refused refused) {
        FailureCode code = PaymentMessages.code(refused.failureCode());
        return LinkFailEvent.newBuilder().setWireFailure(code).setFailureDetail(switch (refused.cause()) {
            case OTHER -> FailureDetail.NO_DETAIL;
            case PEER_OFFLINE -> FailureDetail.LINK_NOT_ELIGIBLE;
            case ABOVE_MAXIMUM -> FailureDetail.HTLC_EXCEEDS_MAX;
            case NO_SLOT -> FailureDetail.HTLC_ADD_FAILED;
            case INSUFFICIENT_BALANCE -> FailureDetail.INSUFFICIENT_BALANCE;
        }).setFailureString(code.name().toLowerCase(Locale.ROOT));
    }
}
