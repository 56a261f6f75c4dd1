package lnhub.protocol.channel.limits;

import java.util.List;
import java.util.function.IntUnaryOperator;
import lnhub.protocol.units.ChannelRef;

/** What the limits on HTLCs need to know of the node. Feerates are in satoshi per 1,000 weight units. */
public interface LimitContext {
    ChannelPolicy policy();

    int heightForDeadlines();

    /** What a commitment should pay now. */
    int feeratePerKw();

    /** The estimate for a target in blocks. */
    IntUnaryOperator feerateWithin();

    int mempoolMinimum();

    /** The channel's share of the wallet, or 0 if that is not known. @param ownWeight see {@link ClaimWeight} */
    long claimSat(long ownWeight);

    boolean haveSamePeer(ChannelRef one, ChannelRef other);

    /** Whether a forward that also uses the other channel may take so much of this one. */
    boolean admits(ChannelRef other, List<Usage> usages);
}
