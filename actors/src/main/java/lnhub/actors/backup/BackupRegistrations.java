package lnhub.actors.backup;

import java.util.List;
import java.util.Optional;
import lnhub.actors.messages.PeerCommand;
import lnhub.persistence.kryo.KryoRegistry;
import lnhub.persistence.kryo.SingleFundingForms.ParamsV2;
import lnhub.protocol.channel.Command;
import lnhub.protocol.units.ShortChannelId;

/** 821 to 829: channels as backups have them, and what is told when they are made and restored. */
public final class BackupRegistrations {
    private record SavedChannelV1(ParamsV2 params, Optional<ShortChannelId> place, int openedAtHeight,
            List<PeerCommand.Address> addresses) {
        SavedChannel now() {
            return new SavedChannel(params.now(), params.output(), place, openedAtHeight, addresses);
        }
    }

    private BackupRegistrations() {
    }

    public static void register(KryoRegistry.Builder table) {
        table.message(821, Command.Restore.class, 2);
        table.register(822, PeerCommand.Locate.class, 1);
        table.register(823, PeerCommand.Located.class, 1);
        table.register(824, PeerCommand.Recall.class, 1);
        table.register(825, SavedChannel.class, 2)
                .former(SavedChannel.class, 1, SavedChannelV1.class, SavedChannelV1::now);
    }
}
