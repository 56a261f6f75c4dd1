package lnhub.actors.backup;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.FundingChain;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/**
 * What only a splice changes in a channel. With the seed, from which its keys follow by {@link ChannelParams#ref},
 * that is all that is needed to ask the peer to close, and to take what is ours in the transaction that does.
 *
 * @param place of the funding output, once that is deep in the chain
 * @param openedAtHeight block height when the channel was made
 * @param addresses of the peer, the best one first
 * @param candidates of a splice that is not buried: any of them may take the place of {@code funding}
 */
public record SavedChannel(ChannelParams params, FundingOutput funding, Optional<ShortChannelId> place,
        int openedAtHeight, List<PeerCommand.Address> addresses, List<FundingOutput> candidates) {
    public SavedChannel(ChannelParams params, FundingOutput funding, Optional<ShortChannelId> place,
            int openedAtHeight, List<PeerCommand.Address> addresses) {
        this(params, funding, place, openedAtHeight, addresses, List.of());
    }

    /** Whether something of ours may be in it. Of channels that others open that is so once their funding is there. */
    public static boolean isWorthIt(Live state) {
        return !(state instanceof AwaitingSignature) && !state.funded().awaitsFunding();
    }

    public static SavedChannel of(Live state, List<PeerCommand.Address> addresses) {
        Funding root = new FundingChain(state.funded()).root();
        return new SavedChannel(state.funded().params(), root.output(), root.shortChannelId(),
                state.funded().openedAtHeight(), addresses,
                state.funded().splices().attempts().stream().map(attempt -> attempt.funding().output()).toList());
    }

    /**
     * @param earlier the same in an earlier backup: where its peer was then is better than nothing. It stays if it
     *     knows of a later splice, as it may after the database was restored
     */
    public SavedChannel after(Optional<SavedChannel> earlier) {
        if (earlier.filter(other -> !other.funding.equals(funding) && orLater(other) == other).isPresent()) {
            return earlier.get();
        }
        return !addresses.isEmpty() || earlier.isEmpty() ? this
                : new SavedChannel(params, funding, place, openedAtHeight, earlier.get().addresses, candidates);
    }

    /** Of two copies of one channel, the one that knows of a later splice; this one if neither does. */
    public SavedChannel orLater(SavedChannel other) {
        return Comparator.comparingLong((SavedChannel copy) -> copy.place.map(ShortChannelId::value).orElse(0L))
                .thenComparingInt(copy -> copy.candidates.size()).compare(other, this) > 0 ? other : this;
    }

    public static List<SavedChannel> latestOfEach(Stream<SavedChannel> copies) {
        return List.copyOf(copies.collect(Collectors.toMap(SavedChannel::ref, copy -> copy, SavedChannel::orLater,
                LinkedHashMap::new)).values());
    }

    public ChannelRef ref() {
        return params.ref();
    }

    public Command.Restore restore() {
        return new Command.Restore(params, funding, place, openedAtHeight, candidates);
    }
}
