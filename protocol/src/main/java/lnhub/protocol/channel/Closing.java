package lnhub.protocol.channel;

import java.util.Optional;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;

/**
 * A mutual close is signed by both and published; it waits to be confirmed, and is then {@link OnChain}.
 *
 * @param transaction of all versions that both sides have signed, the one that pays most
 * @param lost whether the database has lost its whole negotiation, and so perhaps commitments before that
 */
public record Closing(Funded funded, Bytes transaction, boolean lost) implements Live {
    public Closing(Funded funded, Bytes transaction) {
        this(funded, transaction, false);
    }

    @Override
    public Live with(Funded funded) {
        return new Closing(funded, transaction, lost);
    }

    public boolean paysMore(Bytes other) {
        return feeSat(ChainTransaction.parse(other)) > feeSat(ChainTransaction.parse(transaction));
    }

    public long feeSat(ChainTransaction close) {
        return funded.funding().capacitySat()
                - close.outputs().stream().mapToLong(TransactionOutput::amountSat).sum();
    }

    /** Whether it has an output to the script that the channel was opened with, which a child could spend. */
    public boolean paysCloseScript() {
        return ChainTransaction.parse(transaction).outputs().stream()
                .anyMatch(output -> output.scriptPubkey().equals(funded.params().closeScript()));
    }

    @Override
    public ChannelState applyHere(Event event) {
        return switch (event) {
            case Event.ClosingSignedSent sent -> this;
            case Event.ShutdownDecided raised -> with(funded.shutdownDecided(raised));
            case Event.ShutdownReceived again -> with(funded.shutdownReceived(again.script()));
            // Any close that both have signed will do, but mempools keep the one that pays most.
            case Event.ClosingAgreed agreed ->
                    paysMore(agreed.transaction()) ? new Closing(funded, agreed.transaction(), lost) : this;
            case Event.FundingSpent spent -> OnChain.spent(this, Optional.of(transaction), lost, spent);
            default -> Live.impossible(this, event);
        };
    }
}
