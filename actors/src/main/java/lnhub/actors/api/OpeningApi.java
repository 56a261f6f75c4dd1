package lnhub.actors.api;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.NodeApi.OpenChannel;
import lnhub.actors.api.NodeApi.OpenUpdate;
import lnhub.actors.api.NodeApi.Subscription;
import lnhub.actors.api.NodeApi.Updates;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.units.Bytes32;

/** Channels that an operator opens with wishes beyond their size. Refusals are as {@link NodeApi} has them. */
public interface OpeningApi {

    /** As {@link NodeApi#openChannel}. @param request its capacity is 0 when {@code wishes} has all of the wallet */
    Subscription open(OpenChannel request, Wishes wishes, Updates<OpenUpdate> updates);

    /**
     * What is written beside channels, by the ids of their funding transactions: their labels, which the wallet's list
     * of transactions shows, too.
     */
    CompletionStage<Map<Bytes32, String>> memos(List<Bytes32> fundingTxids);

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
