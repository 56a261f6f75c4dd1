package lnhub.node.lnd.records;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.node.lnd.store.Bucket;
import lnhub.protocol.crypto.PublicKey;

/** lnd's summaries of channels whose close has confirmed. Only lnd can sweep what is left of them. */
final class ClosedChannels {
    /** Outpoint, short channel id, chain, closing transaction, height, peer, three amounts, and the kind of close. */
    private static final int BEFORE_PENDING = Fields.OUT_POINT_SIZE + 8 + 32 + 32 + 4 + PublicKey.SIZE + 3 * 8 + 1;

    private ClosedChannels() {
    }

    static List<Obstacle> unswept(Bucket root) throws IOException {
        List<Obstacle> obstacles = new ArrayList<>();
        Fields.forEach(root.bucket("closed-chan-bucket"), (key, summary) -> {
            String channel = LndChannel.channelPoint(
                    Fields.decode("key in closed-chan-bucket", Optional.of(key), Fields::outPoint));
            if (Fields.decode("in closed-chan-bucket of channel " + channel, Optional.of(summary), in -> {
                in.skip(BEFORE_PENDING, "summary");
                return Fields.bool(in, "pending");
            })) {
                obstacles.add(new Obstacle("the outputs of closed channel " + channel + " are not all swept",
                        ChannelObstacles.WAIT_FOR_CLOSE + "; \"lncli abandonchannel\" gives up those that are not worth"
                                + " sweeping"));
            }
        });
        return obstacles;
    }
}
