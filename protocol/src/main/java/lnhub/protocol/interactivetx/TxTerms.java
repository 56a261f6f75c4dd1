package lnhub.protocol.interactivetx;

import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * What both sides have agreed on before the first input is added.
 *
 * @param initiator whether we began, and so add the shared input and output and pay for the common fields
 * @param sharedInput the funding output that the transaction spends
 * @param sharedScript of the funding output that it creates
 * @param localSat what we add to that output; negative when we take out
 * @param remoteSat the same of the peer
 */
public record TxTerms(Bytes32 channelId, boolean initiator, int feeratePerKw, long lockTime, long dustLimitSat,
        FundingOutput sharedInput, Bytes sharedScript, long localSat, long remoteSat) {
    public TransactionOutput sharedOutput() {
        return new TransactionOutput(sharedInput.capacitySat() + localSat + remoteSat, sharedScript);
    }
}
