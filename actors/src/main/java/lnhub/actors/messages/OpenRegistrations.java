package lnhub.actors.messages;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.persistence.kryo.KryoRegistry;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OpenLimits;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** The messages that open a channel of ours. Before cluster version 3 they carry the request's fields one by one. */
final class OpenRegistrations {
    private OpenRegistrations() {
    }

    static void register(KryoRegistry.Builder table) {
        table.register(1250, OpenRequest.class, 1).since(3, OpenRequest.class);
        table.register(1251, OpenLimits.class, 1).since(3, OpenLimits.class);
        table.message(615, Command.Open.class, 4).former(Command.Open.class, 3, ToChannelV3.class, ToChannelV3::now)
                .since(3, Command.Open.class, ToChannelV3::of);
        table.message(668, PeerCommand.Open.class, 4).former(PeerCommand.Open.class, 3, ToPeerV3.class, ToPeerV3::now)
                .since(3, PeerCommand.Open.class, ToPeerV3::of);
    }

    private record ToChannelV3(ChannelRef ref, PublicKey remoteNodeId, Bytes32 temporaryChannelId, long fundingSat,
            long pushMsat, boolean announce, CommitmentFormat format, Bytes closeScript, OptionalInt feeratePerKw,
            boolean aliasOnly, boolean zeroConf) {
        static ToChannelV3 of(Command.Open open) {
            OpenRequest request = open.request();
            return new ToChannelV3(open.ref(), open.remoteNodeId(), open.temporaryChannelId(), request.fundingSat(),
                    request.pushMsat(), request.announce(), open.format(), open.closeScript(), request.feeratePerKw(),
                    request.aliasOnly(), request.zeroConf());
        }

        Command.Open now() {
            return new Command.Open(ref, remoteNodeId, temporaryChannelId, new OpenRequest(fundingSat, pushMsat,
                    announce, feeratePerKw, aliasOnly, zeroConf, OpenLimits.NONE), format, closeScript);
        }
    }

    private record ToPeerV3(long fundingSat, long pushMsat, boolean announce, boolean anchors,
            Optional<String> closeAddress, ActorRef<Effect.Outcome> replyTo, OptionalInt feeratePerKw,
            boolean aliasOnly, boolean zeroConf, boolean zeroFee) {
        static ToPeerV3 of(PeerCommand.Open open) {
            OpenRequest request = open.request();
            return new ToPeerV3(request.fundingSat(), request.pushMsat(), request.announce(), open.anchors(),
                    open.closeAddress(), open.replyTo(), request.feeratePerKw(), request.aliasOnly(),
                    request.zeroConf(), open.zeroFee());
        }

        PeerCommand.Open now() {
            return new PeerCommand.Open(new OpenRequest(fundingSat, pushMsat, announce, feeratePerKw, aliasOnly,
                    zeroConf, OpenLimits.NONE), anchors, zeroFee, closeAddress, replyTo);
        }
    }
}
