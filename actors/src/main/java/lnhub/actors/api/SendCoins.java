package lnhub.actors.api;

import java.util.OptionalInt;
import lnhub.protocol.transactions.CoinChoice;

/**
 * @param feeratePerKw empty: as the chain estimates. @param amountSat ignored when {@code all}
 * @param requestId    the caller's name for this payment, so that repeating it finds the first; may be empty
 */
public record SendCoins(String address, long amountSat, boolean all, OptionalInt feeratePerKw, String requestId,
        CoinChoice coins) {
}
