package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/** The table at the head of {@link ChannelState} is what the states do: every event is applied to every state. */
class TransitionsTest {
    private static final Path SOURCE = Path.of("src/main/java/lnhub/protocol/channel/ChannelState.java");
    private static final Pattern ROW = Pattern.compile(" \\* (\\w+) {2,}(\\w+) {2,}(\\w+)");
    private static final List<String> LIVE = List.of("AwaitingSignature", "AwaitingReady", "Normal",
            "NegotiatingClose", "Closing", "OnChain", "DataLost");

    /** One of each, from the life of a channel as far as it goes there, with an HTLC that is never settled. */
    private final Map<Class<?>, Event> events = new LinkedHashMap<>();
    private final Set<String> transitions = new TreeSet<>();

    @Test
    void theTableIsWhatTheStatesDo() throws IOException {
        live();
        onChain();
        assertThat(events.keySet()).as("a sample of every event: a new one needs one here")
                .containsExactlyInAnyOrderElementsOf(Stream.of(Event.class.getPermittedSubclasses())
                        .filter(type -> type != Event.OfSplice.class).toList());
        // A splice's events leave each state as it is: they change what it holds, see SpliceTransitions.
        explore();
        assertThat(table(Files.readString(SOURCE))).isEqualTo(transitions);
    }

    @Test
    void aRowOfTheTableIsReadForEachStateItSpeaksOf() {
        assertThat(table(" * state  event  next state\n * Normal   FundingSpent   OnChain\n * told in words\n"))
                .containsExactly("Normal FundingSpent OnChain");
        assertThat(table(" * Live   DataLost   DataLost\n")).hasSize(LIVE.size() - 1)
                .contains("Closing DataLost DataLost").doesNotContain("DataLost DataLost DataLost");
    }

    private static Set<String> table(String source) {
        Set<String> rows = new TreeSet<>();
        Matcher row = ROW.matcher(source);
        while (row.find()) {
            List<String> from = row.group(1).equals("Live") ? LIVE : List.of(row.group(1));
            from.stream().filter(state -> !state.equals("state") && !state.equals(row.group(3)))
                    .forEach(state -> rows.add(state + " " + row.group(2) + " " + row.group(3)));
        }
        return rows;
    }

    /** From the state of a new channel on, until no event leads to anything new. */
    private void explore() {
        Map<String, ChannelState> seen = new HashMap<>(Map.of(kind(ChannelState.NEW), ChannelState.NEW));
        Deque<ChannelState> left = new ArrayDeque<>(seen.values());
        while (!left.isEmpty()) {
            ChannelState from = left.remove();
            for (Event event : events.values()) {
                apply(from, event).ifPresent(to -> {
                    if (from.getClass() != to.getClass()) {
                        transitions.add(name(from) + " " + name(event) + " " + name(to));
                    }
                    if (seen.putIfAbsent(kind(to), to) == null) {
                        left.add(to);
                    }
                });
            }
        }
    }

    private static Optional<ChannelState> apply(ChannelState state, Event event) {
        try {
            return Optional.of(state.apply(event));
        } catch (IllegalStateException | IllegalArgumentException impossible) {
            // The one sample of a revocation fits once: a second secret must derive the first (BOLT 3).
            assertThat(impossible.getMessage()).containsAnyOf("cannot happen", "no HTLC", "does not derive");
            return Optional.empty();
        }
    }

    /** A channel that waits for channel_ready waits for two things. */
    private static String kind(ChannelState state) {
        return name(state) + (state instanceof Live live && live.funded().untrustedImport() ? " imported" : "")
                + (state instanceof AwaitingReady ready
                ? ready.funded().remoteReady() + " " + ready.funded().shortChannelId() : "");
    }

    private static String name(Object value) {
        return value.getClass().getSimpleName();
    }

    private void live() {
        Pair pair = Pair.open();
        pair.pay(pair.alice, 1, 10_000_000);
        pair.exchange();
        pair.alice.tell(new Command.Close());
        pair.exchange();
        Stream.of(pair.bob, pair.alice).map(end -> end.journal.records()).flatMap(Collection::stream)
                .flatMap(record -> record.events().stream()).filter(TransitionsTest::fitsAnywhere).forEach(this::add);
        add(new Event.FundingAbandoned("why"), new Event.DataLost("why"), new Event.WriteBarrier(),
                new Event.AliasReceived(pair.scid), new Event.ImportTrusted(),
                new Event.Imported(pair.alice.commitments(), Optional.empty(), 0),
                new Event.Restored(pair.alice.commitments().params(), pair.alice.commitments().funding().output(),
                        Optional.empty(), 1));
        Origin.Local payment = new Origin.Local(Onions.hash(1), 1);
        add(new Event.LocalRefused(payment, Bytes.EMPTY), new Event.OfferRefused(pair.alice.ref, 0, 0),
                new Event.UpstreamAcked(List.of(payment)), new Event.HistoryAcked(List.of()),
                new Event.RevokedStored(0), new Event.RevokedForgotten(), new Event.FloorRaised(pair.alice.ref, 1),
                new Event.ForwardAssigned(0, new Assignment.ToPayee(Onions.hash(1))),
                new Event.SettlementRecorded(0, new Settlement.Fulfilled(Onions.preimage(1))));
    }

    /** One whose updates speak of HTLCs fits only the state that has them. */
    private static boolean fitsAnywhere(Event event) {
        return !(event instanceof Event.CommitmentSent sent && !sent.updates().isEmpty()
                || event instanceof Event.CommitmentReceived received && !received.updates().isEmpty());
    }

    private void onChain() {
        OutPoint output = new OutPoint(Onions.hash(1), 0);
        add(new Event.ForceCloseStarted("why", Pair.FUNDING_TX), new Event.ChannelClosed(1), new Event.BlocksUndone(1),
                new Event.FundingSpent(Onions.hash(1), Pair.FUNDING_TX, 1, Onions.hash(2),
                        new FundingSpend.MutualClose()),
                new Event.CloseRepeated(new Event.ForceCloseStarted("why", Pair.FUNDING_TX)),
                new Event.RevokedHtlcsFound(List.of()), new Event.OfferedResolved(Map.of()),
                new Event.ForwardsEarned(List.of()),
                new Event.OutputTaken(output, new ChainFacts.Taken(Onions.hash(1), 1, Onions.hash(2), false,
                        Optional.empty())),
                new Event.ClaimPublished(new PublishedClaim(Onions.hash(1), Pair.FUNDING_TX, List.of(output), List.of(),
                        0, 0, 1), List.of()));
    }

    private void add(Event... more) {
        Arrays.stream(more).forEach(event -> events.putIfAbsent(event.getClass(), event));
    }
}
