package lnhub.ops;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.FiguresApi;
import lnhub.ops.page.DatabaseCheck;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;

/** Every figure that there can be; each of some channels has the same ones. */
public final class FakeFigures implements FiguresApi {
    public static final int HEIGHT = 250;
    public static final List<DatabaseCheck> DATABASE = List.of(
            new DatabaseCheck("fsync", false, "It does not flush.", "Turn fsync on."),
            new DatabaseCheck("standby", true, "A standby is asynchronous.", "Wait for it."));
    private static final Sum SUM = new Sum(3, 4_500);
    private static final Durations DURATIONS = new Durations(List.of(0.001, 0.002, Double.POSITIVE_INFINITY),
            List.of(5L, 6L, 7L), 1.5);

    public volatile int named = 1;

    @Override
    public Figures now() {
        List<ChannelFigures> channels = new ArrayList<>();
        for (int n = 0; n < named; n++) {
            channels.add(channel(Optional.of(new Name(ShortChannelId.of(103, 1 + n, 1), FakeNode.PEER))));
        }
        channels.add(channel(Optional.empty()));
        return new Figures(every(ChannelState.class, 2), channels,
                Map.of(new Failure(Fault.BEYOND, "unread"), 8L, new Failure(Fault.PAYER, "fee_insufficient"), 9L),
                DURATIONS, new JournalFigures(10, 11, 12, DURATIONS, 13), new ChainFigures(HEIGHT, FakeNode.TIME,
                        FakeNode.TIME, 2));
    }

    private static ChannelFigures channel(Optional<Name> name) {
        return new ChannelFigures(name, Optional.of(new Held(1, 40_000_500, 10_000_000, 7_000, 14, 15)),
                new Carried(SUM, SUM, 1_500, every(Fault.class, 16L)));
    }

    private static <E extends Enum<E>, T> Map<E, T> every(Class<E> type, T value) {
        Map<E, T> all = new EnumMap<>(type);
        for (E each : type.getEnumConstants()) {
            all.put(each, value);
        }
        return Collections.unmodifiableMap(all);
    }

    /** One that is not ripe, one that lacks a fee, and one that waits for its block. */
    @Override
    public CompletionStage<List<PendingClaim>> claims() {
        return CompletableFuture.completedFuture(List.of(
                new PendingClaim(FakeNode.FUNDING, 5_000, 260, Optional.empty(), Optional.empty(), false),
                new PendingClaim(FakeNode.FUNDING, 6_000, 100, Optional.of(270), Optional.empty(), false),
                new PendingClaim(FakeNode.FUNDING, 7_000, 200, Optional.of(280), Optional.of(new PublishedClaim(
                        FakeNode.FUNDING.txid(), Bytes.EMPTY, List.of(FakeNode.FUNDING), List.of(), 900, 253, 199)),
                        false)));
    }
}
