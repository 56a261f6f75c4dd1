package lnhub.ops;

import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import lnhub.actors.api.NodeApi.Refused;
import lnhub.actors.api.NodeApi.Subscription;
import lnhub.actors.api.NodeApi.Updates;
import lnhub.actors.api.PeerMessage;
import lnhub.actors.api.PluginApi;
import lnhub.protocol.channel.HeldForward;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** One forward waits for each program that decides; what it says is written down. */
public final class FakePlugins implements PluginApi {
    public static final HeldForward FORWARD = new HeldForward(
            new Origin.Forwarded(new ChannelRef(FakeNode.SECRET), 7), FakeNode.SCID, 1_001_000, 900, FakeNode.HASH,
            ShortChannelId.of(104, 1, 0), 1_000_000, 860, Map.of(65_537L, Bytes.fromHex("0102")),
            Bytes.fromHex("00ff"), 880);

    private final FakeNode node;
    /** What the programs have said, in order; "gone" when they have left. */
    public final BlockingQueue<String> said = new LinkedBlockingQueue<>();

    FakePlugins(FakeNode node) {
        this.node = node;
    }

    @Override
    public Decider decideForwards(Updates<HeldForward> forwards) {
        forwards.next(FORWARD);
        return new Decider() {
            private void say(Place place, String word) {
                if (!place.equals(new Place(FakeNode.SCID, 7))) {
                    throw new Refused(Refused.Code.NOT_FOUND, "forward does not exist");
                }
                said.add(word);
            }

            @Override
            public void resume(Place place, long amountMsat) {
                say(place, "resume " + amountMsat);
            }

            @Override
            public void settle(Place place, Bytes32 preimage) {
                say(place, "settle " + preimage.toHex());
            }

            @Override
            public void fail(Place place, int code) {
                say(place, "fail " + Integer.toHexString(code));
            }

            @Override
            public void fail(Place place, Bytes reason) {
                say(place, "fail with " + reason.length());
            }

            @Override
            public void leave() {
                said.add("left");
            }

            @Override
            public void cancel() {
                said.add("gone");
            }
        };
    }

    @Override
    public CompletionStage<Void> send(PeerMessage message) {
        node.asked.add(message);
        return message.peer().equals(FakeNode.PEER) ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(new Refused(Refused.Code.NOT_FOUND, "peer is not connected"));
    }

    @Override
    public Subscription messages(Updates<PeerMessage> messages) {
        messages.next(new PeerMessage(FakeNode.PEER, 40_001, Bytes.fromHex("beef")));
        messages.completed();
        return () -> { };
    }

    @Override
    public List<Alias> aliases() {
        return List.of(new Alias(FakeNode.SCID, ShortChannelId.of(16_000_000, 0, 1)));
    }
}
