package lnhub.actors.api;

import java.util.List;

/** Our fees, and what they have earned. */
public record FeeReport(List<ChannelFee> channels, long dayFeesMsat, long weekFeesMsat, long monthFeesMsat) {
}
