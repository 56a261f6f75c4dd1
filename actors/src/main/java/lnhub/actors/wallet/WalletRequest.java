package lnhub.actors.wallet;

import java.util.List;
import java.util.Optional;
import lnhub.actors.chain.Wallet;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** What {@link Wallet} can be asked, one record for each of its methods. */
sealed interface WalletRequest {
    /** @param closing whether it is for a channel's closing output */
    record NewAddress(boolean closing) implements WalletRequest {
    }

    record NewTaprootAddress() implements WalletRequest {
    }

    record GetBalance() implements WalletRequest {
    }

    record GetCoins() implements WalletRequest {
    }

    record Fund(Bytes scriptPubkey, long amountSat, int feeratePerKw) implements WalletRequest {
    }

    /** The same, from coins that the operator has chosen. */
    record FundFrom(Fund payment, CoinChoice coins) implements WalletRequest {
    }

    record Release(Bytes32 txid) implements WalletRequest {
    }

    record Adopt(Bytes32 txid) implements WalletRequest {
    }

    record GetUnseen() implements WalletRequest {
    }

    record Send(Bytes32 request, Bytes scriptPubkey, long amountSat, int feeratePerKw) implements WalletRequest {
    }

    record GetSent(Bytes32 request, Bytes scriptPubkey) implements WalletRequest {
    }

    record SendFrom(Send payment, CoinChoice coins) implements WalletRequest {
    }

    record Sweep(ChannelSweeps sweeps) implements WalletRequest {
    }

    record SignFeeInputs(Bytes transaction, Optional<Bytes> parent) implements WalletRequest {
    }

    record Lease(Bytes32 name, List<OutPoint> coins, long untilS) implements WalletRequest {
    }

    record EndLease(Bytes32 name, List<OutPoint> coins) implements WalletRequest {
    }

    record GetLeases() implements WalletRequest {
    }

    record Keep(Bytes32 name, Wallet.FundedTransaction transaction) implements WalletRequest {
    }

    record Pay(Bytes32 name, Wallet.FundedTransaction transaction) implements WalletRequest {
    }

    record Remove(Bytes32 txid) implements WalletRequest {
    }

    record SignMessage(Bytes scriptPubkey, Bytes message) implements WalletRequest {
    }

    record GetRecovery() implements WalletRequest {
    }

    /** Whether coins are locked for a transaction that only the asker can publish, or give back. */
    default boolean isFunding() {
        return this instanceof Fund || this instanceof FundFrom;
    }

    /** Whether the wallet publishes it by itself. */
    default boolean isPayment() {
        return this instanceof Send || this instanceof SendFrom || this instanceof Pay;
    }

    /** Whether asking once more does no harm when nobody knows whether it was done: at worst a key is skipped. */
    default boolean isRepeatable() {
        return switch (this) {
            case Fund fund -> false;
            case FundFrom fund -> false;
            case Send send -> !send.request().equals(Wallet.UNNAMED);
            case SendFrom from -> from.payment.isRepeatable();
            case NewAddress n -> true;
            case NewTaprootAddress n -> true;
            case GetBalance get -> true;
            case GetCoins get -> true;
            case GetUnseen get -> true;
            case Release release -> true;
            case Adopt adopt -> true;
            case GetSent get -> true;
            case Sweep sweep -> true;
            case SignFeeInputs sign -> true;
            case Lease lease -> true;
            case EndLease end -> true;
            case GetLeases get -> true;
            case Keep keep -> true;
            case Pay pay -> true;
            case Remove _, SignMessage _, GetRecovery _ -> true;
        };
    }
}
