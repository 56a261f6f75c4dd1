package lnhub.load.peer;

import fr.acinq.bitcoin.Transaction;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import lnhub.actors.channel.OnionKey;
import lnhub.node.config.Networks;
import lnhub.node.transport.LightningTransport;
import lnhub.node.transport.TransportSettings;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Debts;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.channel.candidates.Splices;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.Message;

/** All the peers of one hub, on a few threads. */
public final class Crowd implements AutoCloseable {
    /** The hub lets fewer than 1,000 channels of strangers wait for their funding, and 8 of one peer's. */
    private static final int CONNECTED_AT_ONCE = 10;
    static final int OPENED_AT_ONCE = 500;
    private static final long PATIENCE_SECONDS = 120;
    /** LDK does it every ten seconds, others later. */
    private static final long LOOK_AFTER_SECONDS = 5;
    private static final int PER_KW = 253;
    static final int DEPTH = 6;
    private static final int MOST_FAULTS = 100;
    static final Bytes CLOSE_SCRIPT = Bytes.fromHex("0014" + "11".repeat(20));

    private final PublicKey hubId;
    private final InetSocketAddress hub;
    private final SyntheticChannel.Payments payments;
    private final SyntheticChannel.Habits habits;
    private final ScheduledExecutorService threads;
    private final LightningTransport transport;
    private final NodeSeed seed;
    /** For all: it is large, and no onion comes while a channel opens or closes. */
    private final OnionKey onions;
    private final List<SyntheticPeer> peers = new ArrayList<>();
    private final Queue<String> wrong = new ConcurrentLinkedQueue<>();
    private volatile boolean mayBreakOff;
    private volatile BooleanSupplier hubRuns = () -> true;
    private volatile boolean leaving;

    /**
     * @param seed gives all their keys
     * @param gatherMs see {@link SyntheticChannel.Habits}
     */
    public Crowd(PublicKey hubId, InetSocketAddress hub, int size, long seed, long gatherMs, int checkEvery,
            SyntheticChannel.Payments payments) {
        this.hubId = hubId;
        this.hub = hub;
        this.payments = payments;
        this.threads = Executors.newScheduledThreadPool(Runtime.getRuntime().availableProcessors());
        this.habits = new SyntheticChannel.Habits(threads, gatherMs, checkEvery,
                new SyntheticChannel.Heard());
        this.seed = nodeSeed(seed);
        this.onions = new OnionKey(new LocalNodeSigner(key(seed, 0)));
        this.transport = new LightningTransport(key(seed, 0), connection -> null, TransportSettings.DEFAULT,
                new SecureRandom());
        for (int number = 1; number <= size; number++) {
            peers.add(new SyntheticPeer(number, key(seed, number), this, transport));
        }
    }

    private static NodeSeed nodeSeed(long seed) {
        return NodeSeed.of(Hashes.sha256(Long.toString(seed).getBytes()).toBytes());
    }

    /** The node key of a peer of the crowd with this seed. The first peer has the number 1. */
    public static PrivateKey key(long seed, int number) {
        return PrivateKey.wrap(nodeSeed(seed).secret("peer " + number).toArray());
    }

    public List<SyntheticPeer> peers() {
        return List.copyOf(peers);
    }

    PublicKey hubId() {
        return hubId;
    }

    /** All keys of all peers follow from it. */
    NodeSeed seed() {
        return seed;
    }

    InetSocketAddress hub() {
        return hub;
    }

    Bytes32 chainHash() {
        return Networks.REGTEST.chainHash();
    }

    SyntheticChannel.Payments payments() {
        return payments;
    }

    public SyntheticChannel.Habits habits() {
        return habits;
    }

    /** Something that no hub may do, or that ends a channel. */
    void wrong(String what) {
        if (!leaving && wrong.size() < MOST_FAULTS) {
            wrong.add(what);
        }
    }

    /** A connection has ended that should not, or cannot be made. */
    void broken(String what) {
        if (!mayBreakOff) {
            wrong(what);
        }
    }

    /** From now on the hub's processes may die or fall silent: its peers notice, and connect again until it works. */
    public void expectBreaks() {
        mayBreakOff = true;
        threads.scheduleAtFixedRate(() -> peers.forEach(SyntheticPeer::lookAfterConnection), LOOK_AFTER_SECONDS,
                LOOK_AFTER_SECONDS, TimeUnit.SECONDS);
    }

    /**
     * While no process runs the peers let their attempts pass, at the same times. Those would end at the load balancer,
     * and a thousand a second take a processor from the hub that starts beside them.
     */
    public void dialOnlyWhile(BooleanSupplier runs) {
        hubRuns = runs;
    }

    boolean hubRuns() {
        return hubRuns.getAsBoolean();
    }

    /** What the hub has done wrong in the eyes of its peers. */
    public List<String> faults() {
        return List.copyOf(wrong);
    }

    /** A hub shakes hands with few strangers of one address at a time. */
    public void connect(List<SyntheticPeer> some) throws InterruptedException {
        for (int from = 0; from < some.size(); from += CONNECTED_AT_ONCE) {
            await("the connections", some.subList(from, Math.min(from + CONNECTED_AT_ONCE, some.size())).stream()
                    .map(SyntheticPeer::connect).toList());
        }
    }

    /** Has these peers listen. @return the gossip with which each announces its address */
    public Map<SyntheticPeer, List<Message>> listen(List<SyntheticPeer> some, Coins coins)
            throws InterruptedException {
        return new AddressAnnouncements(this).prepare(some, coins);
    }

    /** Each ends its connection and dials again. One after the other, or the hub would dial the last ones first. */
    public void reconnect(List<SyntheticPeer> some) throws InterruptedException {
        for (SyntheticPeer peer : some) {
            peer.leave();
            await("a reconnection", List.of(peer.connect()));
        }
    }

    // --- channels ---

    private record Begun(SyntheticPeer peer, LocalChannelSigner signer, PureChannel opening) {
    }

    /**
     * Each of these peers opens so many channels and gives the hub half of each.
     *
     * @throws IllegalStateException when one is refused
     */
    public void open(List<SyntheticPeer> some, int channelsEach, long capacitySat, Coins coins)
            throws InterruptedException {
        List<SyntheticPeer> wanted = new ArrayList<>();
        for (int i = 0; i < channelsEach; i++) {
            wanted.addAll(some);
        }
        for (int from = 0; from < wanted.size(); from += OPENED_AT_ONCE) {
            int height = coins.height();
            int first = from;
            List<SyntheticPeer> next = wanted.subList(from, Math.min(from + OPENED_AT_ONCE, wanted.size()));
            List<Begun> begun = new ArrayList<>();
            next.forEach(peer -> begun.add(begin(peer, first + begun.size(), capacitySat, height)));
            fund(begun, coins);
        }
    }

    private Begun begin(SyntheticPeer peer, int number, long capacitySat, int height) {
        Bytes32 random = seed.secret("channel " + number);
        LocalChannelSigner signer = signer(seed, random);
        PureChannel opening = new PureChannel(ChannelState.NEW, context(peer.nodeId(), signer, height), signer,
                peer::send);
        peer.open(opening(random, capacitySat), opening);
        return new Begun(peer, signer, opening);
    }

    static LocalChannelSigner signer(NodeSeed seed, Bytes32 random) {
        return new LocalChannelSigner(ChannelKeys.derive(seed, random.toBytes().slice(0, ChannelKeys.PATH_SIZE)));
    }

    Command.Open opening(Bytes32 random, long capacitySat) {
        return new Command.Open(ChannelRef.with(hubId.toArray(), random), hubId, random, capacitySat,
                capacitySat * 1000 / 2, false, CommitmentFormat.ANCHORS, CLOSE_SCRIPT);
    }

    private void fund(List<Begun> begun, Coins coins) throws InterruptedException {
        await("the hub to accept channels", begun.stream().map(one -> one.opening.wanted()).toList());
        List<Effect.FundChannel> outputs = begun.stream().map(one -> one.opening.wanted().join()).toList();
        Transaction transaction = coins.pay(outputs);
        for (int i = 0; i < begun.size(); i++) {
            OutPoint funding = new OutPoint(Coins.txid(transaction), i);
            begun.get(i).peer.fund(begun.get(i).opening, Coins.raw(transaction), funding);
        }
        await("the hub to sign channels", begun.stream().map(one -> one.opening.signed()).toList());
        Coins.Place place = coins.confirm(transaction, DEPTH);
        // Until its peer has a channel, not only until that is open: what peers have is counted next.
        List<CompletableFuture<Void>> taken = new ArrayList<>();
        for (int i = 0; i < begun.size(); i++) {
            Begun one = begun.get(i);
            ShortChannelId id = ShortChannelId.of(place.height(), place.index(), i);
            taken.add(one.opening.opened().thenAccept(open -> one.peer.opened(one.opening, open, one.signer, id)));
            one.opening.deep(id);
        }
        await("the hub to open channels", taken);
    }

    /** For a hub that stays: its peers will be gone for good. */
    public void closeChannels(Coins coins) throws InterruptedException {
        int height = coins.height();
        List<CompletableFuture<Void>> closed = new ArrayList<>();
        peers.forEach(peer -> closed.add(peer.close(channel -> new PureChannel(
                normal(channel.commitments(), channel.place()), context(peer.nodeId(), channel.signer(), height),
                channel.signer(), peer::send))));
        await("the hub to close channels", closed);
        coins.mineBlocks(DEPTH);
    }

    /** As it was opened, with what its payments have made of it. */
    static Normal normal(Commitments commitments, ShortChannelId place) {
        return new Normal(new Funded(commitments.with(commitments.funding().confirmed(place)),
                new Debts(Map.of(), Map.of(), Map.of(), new RevokedQueue(0, List.of())), true, Optional.empty(),
                Optional.empty(), Optional.empty(), place.blockHeight(), OptionalInt.empty(), OptionalInt.empty(),
                Optional.empty(), false, Splices.NONE));
    }

    private static void await(String what, List<? extends CompletableFuture<?>> all) throws InterruptedException {
        try {
            CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new)).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw new IllegalStateException(what + ": " + failed.getCause().getMessage(), failed);
        } catch (TimeoutException late) {
            long left = all.stream().filter(one -> !one.isDone()).count();
            throw new IllegalStateException("waited " + PATIENCE_SECONDS + " s in vain for " + what + ": " + left
                    + " of " + all.size() + " are missing", late);
        }
    }

    private static final class Feerates implements Context.Feerates {
        @Override
        public int feerateWithin(int blocks) {
            return PER_KW;
        }

        @Override
        public int mempoolMinimum() {
            return PER_KW;
        }
    }

    /** As this node sees the world, whose keys are the signer's. */
    Context context(PublicKey nodeId, LocalChannelSigner signer, int height) {
        Relay nowhere = (incoming, payload, refused, tip) ->
                new Relay.Choice.Decline(new FailureMessage.UnknownNextPeer());
        return new Context(nodeId, height, height, 0, System.currentTimeMillis(), PER_KW, new Feerates(),
                chainHash(), ChannelPolicy.DEFAULT, signer, onions, nowhere, Optional.empty());
    }

    /** Every peer leaves for good. */
    @Override
    public void close() {
        leaving = true;
        peers.forEach(SyntheticPeer::end);
        transport.close();
        threads.shutdownNow();
    }
}
