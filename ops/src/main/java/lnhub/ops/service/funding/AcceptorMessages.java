package lnhub.ops.service.funding;

import java.util.Optional;
import lnhub.actors.acceptor.AcceptorRequest;
import lnhub.actors.acceptor.AcceptorResponse;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.lnrpc.ChannelAcceptRequest;
import lnhub.ops.lnrpc.ChannelAcceptResponse;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.protocol.channel.FundeeTerms;
import lnhub.protocol.units.Bytes32;

/** Channels that peers want to open, and what programs say of them, in lnd's messages. */
final class AcceptorMessages {
    private AcceptorMessages() {
    }

    static ChannelAcceptRequest request(AcceptorRequest request) {
        return ChannelAcceptRequest.newBuilder()
                .setNodePubkey(Messages.bytes(request.nodeId())).setChainHash(Messages.bytes(request.chainHash()))
                .setPendingChanId(Messages.bytes(request.id())).setFundingAmt(request.fundingSat())
                .setPushAmt(request.pushMsat()).setDustLimit(request.dustLimitSat())
                .setMaxValueInFlight(request.maxInFlightMsat()).setChannelReserve(request.reserveSat())
                .setMinHtlc(request.minHtlcMsat()).setFeePerKw(Integer.toUnsignedLong(request.feeratePerKw()))
                .setCsvDelay(request.csvDelay()).setMaxAcceptedHtlcs(request.maxAcceptedHtlcs())
                .setChannelFlags(request.flags())
                .setCommitmentType(commitmentType(request))
                .setWantsZeroConf(request.zeroConf()).setWantsScidAlias(request.scidAlias()).build();
    }

    private static CommitmentType commitmentType(AcceptorRequest request) {
        if (request.zeroFee()) {
            return CommitmentType.ZERO_FEE_COMMITMENTS;
        }
        return request.anchors() ? CommitmentType.ANCHORS : CommitmentType.UNKNOWN_COMMITMENT_TYPE;
    }

    /** Empty when it names no channel: lnd ignores that, too. */
    static Optional<AcceptorResponse> answer(ChannelAcceptResponse response) {
        if (response.getPendingChanId().size() != Bytes32.SIZE) {
            return Optional.empty();
        }
        FundeeTerms terms = new FundeeTerms(number(response.getCsvDelay()), number(response.getReserveSat()),
                number(response.getInFlightMaxMsat()), number(response.getMaxHtlcCount()),
                number(response.getMinHtlcIn()), number(response.getMinAcceptDepth()), response.getZeroConf());
        return Optional.of(new AcceptorResponse(Requests.bytes32("pending_chan_id", response.getPendingChanId()),
                response.getAccept(), response.getError(), Requests.optional(response.getUpfrontShutdown()), terms));
    }

    /** Those that are too large for us stay larger than what is allowed. */
    private static int number(int unsigned) {
        return unsigned < 0 ? Integer.MAX_VALUE : unsigned;
    }

    private static long number(long unsigned) {
        return unsigned < 0 ? Long.MAX_VALUE : unsigned;
    }
}
