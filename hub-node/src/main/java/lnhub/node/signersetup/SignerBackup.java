package lnhub.node.signersetup;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import lnhub.actors.backup.ChannelSeal;
import lnhub.actors.backup.SavedChannel;
import lnhub.actors.node.NodeRegistry;
import lnhub.node.config.SignerProcessConfig;
import lnhub.node.seed.HubKeysFile;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.signer.HubKeys;
import lnhub.protocol.signer.rules.SignedChannel;
import lnhub.protocol.signer.rules.SignedFunding;
import lnhub.protocol.units.Bytes;

/** A backup of channels from the signer's state, for when the hub's own are lost or cannot be trusted. */
public record SignerBackup(List<SavedChannel> channels) {

    public static SignerBackup of(List<SignedChannel> known) {
        return new SignerBackup(known.stream().filter(SignerBackup::mayHaveFunds).map(SignerBackup::saved)
                .sorted(Comparator.comparing(SavedChannel::ref)).toList());
    }

    private static boolean mayHaveFunds(SignedChannel channel) {
        return channel.funding().isBuried()
                || channel.funding().validated() >= 0 && (channel.params().funder() || channel.params().zeroConf());
    }

    /** The signer knows no short channel ids: the hub looks for the funding from this height on. */
    private static SavedChannel saved(SignedChannel channel) {
        SignedFunding funding = channel.funding();
        return new SavedChannel(channel.params(), funding.output(), Optional.empty(),
                funding.isBuried() ? funding.height() : channel.addedAtHeight(), List.of(),
                channel.fundings().stream().filter(splice -> splice.stage() == SignedFunding.Stage.SIGNED
                        && splice.parent().equals(Optional.of(funding.outPoint())))
                        .map(SignedFunding::output).toList());
    }

    /** Under the hub's secret, so that the seed's passphrase is not needed. */
    public Bytes sealed(SignerProcessConfig config) throws IOException {
        HubKeys keys = HubKeysFile.read(new SignerFolder(config.folder()).forHub(), config.network().isMainnet());
        return new ChannelSeal(new KryoCodec(NodeRegistry.create()),
                keys.secret(ChannelSeal.purpose(config.network().chainHash()))).seal(channels);
    }
}
