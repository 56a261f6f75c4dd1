package lnhub.load.peer;

import fr.acinq.bitcoin.Transaction;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import lnhub.actors.peer.PeerEvent;
import lnhub.persistence.tables.JournalWriter;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.OpenChannel;

/**
 * Channels that a hub finds in its journal, as if it had opened them: both sides are played here, by the pure rules.
 * Ten thousand take a minute so, and a quarter of an hour if the hub opens them. It must not have heard of these
 * peers before.
 */
public final class ReadyMadeChannels {
    private final Crowd crowd;
    private final NodeSeed hub;
    private final JournalRows journal;
    private final List<JournalWriter.Row> unwritten = new ArrayList<>();
    private final List<Normal> states = new ArrayList<>();

    /** @param hub its seed: its keys are in the funding outputs */
    public ReadyMadeChannels(Crowd crowd, NodeSeed hub, JournalRows journal) {
        this.crowd = crowd;
        this.hub = hub;
        this.journal = journal;
    }

    /** So many with each of these peers, half of each the hub's. */
    public void make(List<SyntheticPeer> peers, int channelsEach, long capacitySat, Coins coins)
            throws InterruptedException {
        int all = peers.size() * channelsEach;
        for (int from = 0; from < all; from += Crowd.OPENED_AT_ONCE) {
            int height = coins.height();
            List<Pair> pairs = IntStream.range(from, Math.min(from + Crowd.OPENED_AT_ONCE, all)).parallel()
                    .mapToObj(i -> new Pair(peers.get(i / channelsEach), i % channelsEach, capacitySat, height))
                    .toList();
            fund(pairs, coins);
            pairs.forEach(pair -> unwritten.addAll(pair.rows()));
            pairs.forEach(pair -> states.add(pair.ours.opened().resultNow()));
            pairs.forEach(Pair::remember);
        }
    }

    /** The hub's side of those that are not written yet. */
    public List<Normal> states() {
        return List.copyOf(states);
    }

    /** Puts what was made into the journal. The hub finds it there within a minute, whether the peers come or not. */
    public void write() throws SQLException {
        journal.write(unwritten);
        unwritten.clear();
        states.clear();
    }

    private static void fund(List<Pair> pairs, Coins coins) throws InterruptedException {
        Transaction transaction = coins.pay(pairs.stream().map(pair -> pair.theirs.wanted().resultNow()).toList());
        IntStream.range(0, pairs.size()).parallel().forEach(i -> pairs.get(i).theirs.fund(Coins.raw(transaction),
                new OutPoint(Coins.txid(transaction), i)));
        Coins.Place place = coins.confirm(transaction, Crowd.DEPTH);
        IntStream.range(0, pairs.size()).parallel().forEach(i ->
                pairs.get(i).deep(ShortChannelId.of(place.height(), place.index(), i)));
    }

    /** Both sides of one channel. */
    private final class Pair {
        private final SyntheticPeer peer;
        private final int number;
        private final LocalChannelSigner signer;
        private final ChannelRef ref;
        private final List<Event> events = new ArrayList<>();
        private final PureChannel theirs;
        private final PureChannel ours;
        private ShortChannelId place;

        /** The peer opens it. @param number among those with this peer, from 0 */
        Pair(SyntheticPeer peer, int number, long capacitySat, int height) {
            this.peer = peer;
            this.number = number;
            Bytes32 random = crowd.seed().secret("ready made channel " + number + " of " + peer);
            this.signer = Crowd.signer(crowd.seed(), random);
            this.ref = ChannelRef.with(peer.nodeId().toArray(), random);
            this.theirs = new PureChannel(ChannelState.NEW, crowd.context(peer.nodeId(), signer, height), signer,
                    this::toHub);
            LocalChannelSigner hubs = Crowd.signer(hub, random);
            this.ours = new PureChannel(ChannelState.NEW,
                    crowd.context(crowd.hubId(), hubs, height), hubs, this::toPeer,
                    recorded -> events.addAll(recorded.events()));
            theirs.open(crowd.opening(random, capacitySat));
        }

        private void toHub(Message message) {
            if (message instanceof OpenChannel open) {
                ours.accept(new Command.Accept(ref, peer.nodeId(), open, Crowd.CLOSE_SCRIPT));
            } else {
                ours.message((ChannelMessage) message);
            }
        }

        private void toPeer(Message message) {
            theirs.message((ChannelMessage) message);
        }

        void deep(ShortChannelId id) {
            place = id;
            theirs.deep(id);
            ours.deep(id);
        }

        /** The peer's entity knows the channel before that is awake. */
        List<JournalWriter.Row> rows() {
            ChannelParams params = ours.opened().resultNow().funded().params();
            return List.of(new JournalWriter.Row("channel|" + ref.toHex(), 1, new Event.Recorded(List.copyOf(events))),
                    new JournalWriter.Row("peer|" + peer.nodeId().toHex(), number + 1,
                            new PeerEvent.ChannelBegun(ref, params.channelId())));
        }

        /** Over a connection both sides will say first where they are. */
        void remember() {
            peer.opened(theirs, theirs.opened().resultNow(), signer, place);
            peer.channels().getLast().disconnected();
        }
    }
}
