package lnhub.protocol.channel;

import java.util.Optional;
import lnhub.protocol.units.Bytes;

/**
 * The peer has proved that we forgot a later state, or our database was found to be an older one. Our commitment may be
 * revoked, so publishing it could lose everything: we only ask the peer to close, and wait
 * (BOLT 2, "Message Retransmission"). We ask again until it answers: Core Lightning ends the process that is to read
 * the request when it hears of our old numbers.
 *
 * @param close a mutual close that was agreed, or one that the mempool has had, or the peer's commitment from there:
 *     should it be dropped, and the peer be gone, nothing else could end the channel
 */
public record DataLost(Funded funded, String reason, Optional<Bytes> close) implements Live {
    public DataLost(Funded funded, String reason) {
        this(funded, reason, Optional.empty());
    }

    @Override
    public Live with(Funded funded) {
        return new DataLost(funded, reason, close);
    }

    @Override
    public ChannelState applyHere(Event event) {
        return switch (event) {
            case Event.ChannelReadyReceived ready -> with(funded.remoteReady(ready));
            case Event.ClosingAgreed seen -> new DataLost(funded, reason, Optional.of(seen.transaction()));
            case Event.Restored backup -> new DataLost(new LaterBackup(funded).applied(backup), reason);
            case Event.FundingSpent spent -> OnChain.spent(this, close, true, spent);
            default -> Live.impossible(this, event);
        };
    }
}
