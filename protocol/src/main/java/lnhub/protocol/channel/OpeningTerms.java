package lnhub.protocol.channel;

import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * What has been said of a channel whose funding does not exist yet. It is lost with the connection, as BOLT 2 wants.
 *
 * @param remote what the peer announced; for the funder empty until accept_channel has come
 * @param minimumDepth for a fundee our own, for a funder what the peer asks for
 * @param fundingFeeratePerKw what the operator has chosen for the funding transaction that we make
 * @param coins that pay for it; empty: we make none, though we may be the funder: it comes from outside
 * @param aliasOnly as in {@link ChannelParams}, and so is {@code zeroConf}
 * @param maxToSelfDelay the longest to_self_delay that the peer may ask for
 */
public record OpeningTerms(ChannelRef ref, PublicKey remoteNodeId, Bytes32 temporaryChannelId, boolean funder,
        boolean announce, CommitmentFormat format, long fundingSat, long pushMsat, int feeratePerKw,
        SideParams local, Optional<Remote> remote, int minimumDepth, Bytes closeScript,
        OptionalInt fundingFeeratePerKw, Optional<CoinChoice> coins, boolean aliasOnly, boolean zeroConf,
        int maxToSelfDelay) {
    /** What the peer's open_channel or accept_channel says of the peer. */
    public record Remote(SideParams params, PublicKey fundingKey, PublicKey firstPoint) {
    }

    public OpeningTerms accepted(Remote remote, int minimumDepth) {
        return new OpeningTerms(ref, remoteNodeId, temporaryChannelId, funder, announce, format, fundingSat, pushMsat,
                feeratePerKw, local, Optional.of(remote), minimumDepth, closeScript,
                fundingFeeratePerKw, coins, aliasOnly, zeroConf, maxToSelfDelay);
    }

    public long localMsat() {
        return funder ? fundingSat * 1000 - pushMsat : pushMsat;
    }

    public long remoteMsat() {
        return fundingSat * 1000 - localMsat();
    }

    public ChannelParams params(OutPoint funding, PublicKey localNodeId, boolean anySegwit) {
        return new ChannelParams(ref, ChannelParams.channelId(funding), localNodeId, remoteNodeId, funder, announce,
                format, local, remote.orElseThrow().params(), minimumDepth, anySegwit, closeScript,
                aliasOnly, zeroConf);
    }

    public FundingOutput funding(OutPoint outPoint, PublicKey localKey) {
        return new FundingOutput(outPoint, fundingSat, localKey, remote.orElseThrow().fundingKey());
    }

    public Event.Opened opened(int height) {
        return new Event.Opened(localMsat(), remoteMsat(), feeratePerKw, remote.orElseThrow().firstPoint(), height);
    }
}
