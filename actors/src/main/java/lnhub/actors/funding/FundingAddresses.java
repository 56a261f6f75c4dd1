package lnhub.actors.funding;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.actors.directory.ShownChannel;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;

/**
 * Scripts of the channels whose addresses this process has told to programs. Until a channel is given its
 * transaction nothing else knows of that, nor ever where it ends before. Not that transaction's id: signing nested
 * segwit changes it, and so does a higher fee. For all threads.
 */
public final class FundingAddresses {
    /** The oldest give way. */
    private static final int MOST = 10_000;

    private final SequencedSet<Bytes> scripts = new LinkedHashSet<>();

    synchronized void add(Bytes script) {
        scripts.addLast(script);
        if (scripts.size() > MOST) {
            scripts.removeFirst();
        }
    }

    /** Whether it pays to such a script, or to that of a channel we opened, with an output that no channel spends. */
    boolean lacksChannel(ChainTransaction transaction, List<ShownChannel> all) {
        Set<Bytes> ofChannels = and(opened(all));
        Set<OutPoint> fundings = opened(all).map(FundingOutput::outPoint).collect(Collectors.toSet());
        return IntStream.range(0, transaction.outputs().size()).anyMatch(index ->
                ofChannels.contains(transaction.outputs().get(index).scriptPubkey())
                        && !fundings.contains(transaction.outPoint(index)));
    }

    /** These scripts, and those of the channels, whoever has opened them. */
    Set<Bytes> with(List<ShownChannel> all) {
        return and(live(all).map(funded -> funded.funding().output()));
    }

    private synchronized Set<Bytes> and(Stream<FundingOutput> channels) {
        Set<Bytes> ofChannels = new HashSet<>(scripts);
        channels.forEach(output -> ofChannels.add(output.scriptPubkey()));
        return ofChannels;
    }

    private static Stream<FundingOutput> opened(List<ShownChannel> all) {
        return live(all).filter(funded -> funded.params().funder()).map(funded -> funded.funding().output());
    }

    private static Stream<Funded> live(List<ShownChannel> all) {
        return all.stream().map(ShownChannel::state).filter(Live.class::isInstance)
                .map(state -> ((Live) state).funded());
    }
}
