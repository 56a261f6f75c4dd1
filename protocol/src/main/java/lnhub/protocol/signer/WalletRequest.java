package lnhub.protocol.signer;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;

/** What the wallet asks of its signer. A request may be repeated, and is charged once. */
public sealed interface WalletRequest {

    /** @param branch and {@code index} are the last two levels of BIP 84, or of BIP 86 for taproot */
    record KeyPath(int branch, int index, boolean taproot) {
    }

    /** An input that the wallet's key signs. */
    record OwnInput(int index, long amountSat, KeyPath key) {
    }

    /**
     * Answered with {@link SignerAnswer.Witnesses}, one for each of {@code own}.
     *
     * @param spent the outputs of all inputs if one of ours is taproot, else empty
     * @param parent an unconfirmed transaction that it spends, which the signer's mempool may lack
     */
    record SignTransaction(UnsignedTransaction transaction, List<OwnInput> own, List<TransactionOutput> spent,
            Optional<Bytes> parent) implements WalletRequest {
    }

    /**
     * Charges in advance what a transaction will cost, so that signing it later cannot fail for want of budget. A
     * channel's funding needs this: it is signed only after the peer has signed our first commitment.
     *
     * @param input one that the transaction spends
     * @param payments its outputs, without the fundings of our channels
     */
    record Reserve(OutPoint input, long feeSat, List<TransactionOutput> payments) implements WalletRequest {
    }

    /** Answered with a {@link SignerAnswer.SignedMessage}. */
    record SignMessage(KeyPath key, Bytes message) implements WalletRequest {
    }
}
