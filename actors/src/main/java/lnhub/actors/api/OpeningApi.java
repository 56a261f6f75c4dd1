package lnhub.actors.api;

import java.util.OptionalLong;
import lnhub.protocol.transactions.CoinChoice;

/** Channels that an operator opens with wishes beyond their size. */
public interface OpeningApi {

    /** As {@code openChannel}. @param request its capacity is 0 when {@code wishes} has all of the wallet */
    Subscription open(OpenChannel request, Wishes wishes, Updates<OpenUpdate> updates);

    /**
     * @param all                       whether all that the wallet can spend is to go into the channel, as far as it
     *                                  may be that large
     * @param feeBaseMsat               asked for forwarding through it from its beginning; empty: as for others
     * @param feeProportionalMillionths the same
     * @param memo                      at most {@link TransactionApi#MAX_LABEL} characters, or empty
     * @param coins                     that pay for it
     */
    record Wishes(boolean all, OptionalLong feeBaseMsat, OptionalLong feeProportionalMillionths, String memo,
            CoinChoice coins) {
        public static final Wishes NONE = new Wishes(false, OptionalLong.empty(), OptionalLong.empty(), "");

        public Wishes(boolean all, OptionalLong feeBaseMsat, OptionalLong feeProportionalMillionths, String memo) {
            this(all, feeBaseMsat, feeProportionalMillionths, memo, CoinChoice.ANY);
        }

        public boolean hasFees() {
            return feeBaseMsat.isPresent() || feeProportionalMillionths.isPresent();
        }
    }
}
