package lnhub.load.peer;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/** A channel that has just been opened, half of it on each side, as both have it. */
public record TwoEnds(LocalChannelSigner funderKeys, LocalChannelSigner fundeeKeys) {
    public static final long CAPACITY_SAT = 10_000_000;
    private static final int PER_KW = 253;
    private static final Signature NONE = Signature.wrap(new byte[Signature.SIZE]);

    public static TwoEnds open() {
        return open(0);
    }

    /** @param number another one gives another channel */
    static TwoEnds open(int number) {
        return new TwoEnds(signer(2 * number + 1), signer(2 * number + 2));
    }

    private static LocalChannelSigner signer(int number) {
        NodeSeed seed = NodeSeed.of(Hashes.sha256(new byte[] {(byte) number}).toBytes());
        return new LocalChannelSigner(ChannelKeys.derive(seed, Bytes.wrap(new byte[ChannelKeys.PATH_SIZE])));
    }

    public Commitments funder() {
        return commitments(true, funderKeys, fundeeKeys);
    }

    public Commitments fundee() {
        return commitments(false, fundeeKeys, funderKeys);
    }

    private Commitments commitments(boolean funder, LocalChannelSigner local, LocalChannelSigner remote) {
        ChannelRef ref = new ChannelRef(Hashes.sha256(funderKeys.basepoints().payment().toArray()));
        OutPoint funding = new OutPoint(ref.value(), 0);
        PublicKey node = local.basepoints().payment();
        ChannelParams params = new ChannelParams(ref, ChannelParams.channelId(funding), node,
                remote.basepoints().payment(), funder, false, CommitmentFormat.ANCHORS,
                side(local), side(remote), 3, true, Bytes.EMPTY);
        FundingOutput output = new FundingOutput(funding, CAPACITY_SAT, local.fundingKey(), remote.fundingKey());
        long halfMsat = CAPACITY_SAT * 1000 / 2;
        return Commitments.initial(params, new Funding(output, NONE, List.of()), halfMsat, halfMsat, PER_KW,
                remote.commitmentPoint(0))
                .withRemoteNextPoint(remote.commitmentPoint(1));
    }

    private static SideParams side(LocalChannelSigner signer) {
        return new SideParams(signer.basepoints(), 354, CAPACITY_SAT * 1000, CAPACITY_SAT / 100, 1, 144,
                SyntheticChannel.SLOTS, Optional.empty());
    }
}
