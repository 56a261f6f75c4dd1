package lnhub.protocol.channel;

import java.util.List;

/**
 * We are the funder: funding_created was sent, funding_signed has not come. Nothing is published yet, so a lost
 * connection ends the channel (BOLT 2, "Message Retransmission").
 */
public record AwaitingSignature(Funded funded) implements Live {
    @Override
    public Live with(Funded funded) {
        return new AwaitingSignature(funded);
    }

    @Override
    public ChannelState applyHere(Event event) {
        return switch (event) {
            case Event.FundingSignedReceived signed ->
                    new AwaitingReady(funded.with(funded.commitments().with(
                            funded.funding().signed(signed.signature(), List.of()))));
            default -> Live.impossible(this, event);
        };
    }
}
