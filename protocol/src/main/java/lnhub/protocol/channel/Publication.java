package lnhub.protocol.channel;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;

/**
 * What is needed to publish a claim.
 *
 * @param parent the commitment that it pays for, to be published together with it
 * @param coins whether coins of the wallet are among its inputs, which the wallet signs
 */
public record Publication(Bytes transaction, Optional<Bytes> parent, boolean coins) {

    /** The inputs that the wallet has to sign. */
    public List<OutPoint> walletInputs() {
        return ChainTransaction.parse(transaction).inputs().stream().filter(input -> input.witness().isEmpty())
                .map(ChainTransaction.Input::outPoint).toList();
    }
}
