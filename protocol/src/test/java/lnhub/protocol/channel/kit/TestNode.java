package lnhub.protocol.channel.kit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.HtlcRoom;
import lnhub.protocol.channel.Publication;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FullBlocks;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.RememberingCurve;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.OnionPeeler;
import lnhub.protocol.onion.PeelResult;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.Features;

/** A node of the kit: keys from a number, a height, fees, a relay. What a channel sees of it is a {@link Context}. */
public final class TestNode {
    static final Bytes32 CHAIN = Hashes.sha256(new byte[] {'r', 'e', 'g'});
    public static final int HEIGHT = 1_000;
    static final int SHORT_DELAY = 12;
    public static final Command.PeerFeatures FEATURES = new Command.PeerFeatures(true, true, true, true,
            Features.of(Features.ZERO_FEE_COMMITMENTS));
    /** With blinded paths and hold times. */
    public static final Command.PeerFeatures ALL_FEATURES = new Command.PeerFeatures(true, true, true, true,
            Features.of(Features.ROUTE_BLINDING, Features.ATTRIBUTION_DATA));
    public static final Command.PeerFeatures SIMPLE_CLOSE = new Command.PeerFeatures(true, true, true, true,
            ALL_FEATURES.others().or(Features.of(Features.SIMPLE_CLOSE)));

    /** A mnemonic is stretched by 2,048 rounds of PBKDF2: once per node is enough. */
    private static final Map<Integer, NodeSeed> SEEDS = new ConcurrentHashMap<>();
    private static final Map<ChannelRef, LocalChannelSigner> SIGNERS = new ConcurrentHashMap<>();

    static {
        RememberingCurve.use();
    }

    public final int index;
    public final PrivateKey key;
    public final PublicKey id;
    private final NodeSeed seed;
    private final Map<Bytes, Seen> onions = new HashMap<>();
    public ChannelPolicy policy = ChannelPolicy.DEFAULT;
    public TestWallet wallet = TestWallet.AMPLE;
    public Relay relay = (incoming, payload, refused, height) ->
            new Relay.Choice.Decline(new FailureMessage.UnknownNextPeer());
    public int height = HEIGHT;
    /** How many blocks may have been missed. */
    public int silentBlocks;
    /** Blocks after this one were told one by one. */
    public int followedSince = HEIGHT;
    public boolean feeratesAreOld;
    public int feeratePerKw = 1_000;
    /** The estimate for a week. */
    public int weeklyPerKw = 253;
    /** The estimate for less than six blocks, where it is higher. */
    public int soonPerKw;
    /** The estimate for {@link #laterFrom} blocks and more, where it is another one. */
    public int laterPerKw;
    int laterFrom = 24;
    /** The estimate for a day, where it is another one: mostly it is far lower. */
    public int dayPerKw;
    /** What the last blocks have asked for, the latest first, where its bitcoind says so. */
    final List<Integer> blocksAsked = new ArrayList<>();
    /** What its mempool asks for at least. */
    public int mempoolMinimum = 253;
    /** What its wallet is known to have for a channel. */
    public long claimSat;
    /** What it is known to have for all, and the {@link lnhub.protocol.channel.limits.ClaimWeight} of all where there are several. */
    long walletSat;
    long promisedWeight;
    public LongSupplier admittedWeight = () -> 0;
    int cltvExpiryDelta = Context.USUAL_CLTV_EXPIRY_DELTA;
    public HtlcRoom room = HtlcRoom.AMPLE;
    /** For all its channels, in place of those of its seed. */
    public Optional<ChannelKeys> otherKeys = Optional.empty();
    /** Empty: it holds its keys itself. */
    public Optional<ValidatingSigner> validator = Optional.empty();
    public long nowMs = 1_700_000_000_000L;

    private record Seen(ChannelRef incoming, long htlcId) {
    }

    public TestNode(int index) {
        this.index = index;
        this.seed = SEEDS.computeIfAbsent(index, TestNode::seed);
        this.key = seed.nodeKey();
        this.id = key.publicKey();
    }

    private static NodeSeed seed(int index) {
        byte[] entropy = new byte[32];
        Arrays.fill(entropy, (byte) (index + 1));
        return NodeSeed.of(Bytes.wrap(entropy));
    }

    /** The name this node gives its channel number {@code channel}. */
    public ChannelRef ref(int channel) {
        return new ChannelRef(Hashes.sha256(new byte[] {(byte) index, (byte) channel}));
    }

    public LocalChannelSigner signer(ChannelRef ref) {
        return otherKeys.map(LocalChannelSigner::new)
                .orElseGet(() -> SIGNERS.computeIfAbsent(ref, r -> new LocalChannelSigner(keys(r))));
    }

    public ChannelKeys keys(ChannelRef ref) {
        return otherKeys.orElseGet(
                () -> ChannelKeys.derive(seed, ref.value().toBytes().slice(0, ChannelKeys.PATH_SIZE)));
    }

    /** P2WPKH of the wallet's key when that gets its change, else of some hash. */
    public Bytes closeScript(ChannelRef ref) {
        if (wallet.changeReturns()) {
            return coinScript();
        }
        byte[] script = new byte[22];
        script[1] = 20;
        System.arraycopy(ref.value().unsafeArray(), 0, script, 2, 20);
        return Bytes.wrap(script);
    }

    /** Where the coins of the wallet are paid. */
    public Bytes coinScript() {
        return Bytes.fromHex("0014" + Bytes.wrap(Hashes.hash160(id.toArray())));
    }

    /** Signs each input that has no witness yet. Empty if the validating signer refuses. */
    public Optional<Bytes> signCoins(Bytes transaction, Optional<Bytes> parent, ToLongFunction<OutPoint> amounts) {
        Bytes signed = TestChain.signCoins(transaction, key, amounts);
        return Optional.of(signed).filter(_ -> validator.stream().allMatch(signer -> {
            ChainTransaction before = ChainTransaction.parse(transaction);
            List<ChainTransaction.Input> after = ChainTransaction.parse(signed).inputs();
            return signer.grants(new WalletRequest.SignTransaction(before.unsigned(), IntStream.range(0, after.size())
                    .filter(index -> before.inputs().get(index).witness().size() < after.get(index).witness().size())
                    .mapToObj(index -> new WalletRequest.OwnInput(index,
                            amounts.applyAsLong(after.get(index).outPoint()), new WalletRequest.KeyPath(0, 0, false)))
                    .toList(), List.of(), parent));
        }));
    }

    /** What is handed to the mempool for it: nothing if the validating signer refuses. */
    public List<Bytes> signed(Publication claim, ToLongFunction<OutPoint> amounts) {
        return (claim.coins() ? signCoins(claim.transaction(), claim.parent(), amounts)
                : Optional.of(claim.transaction())).stream()
                .flatMap(signed -> Stream.concat(claim.parent().stream(), Stream.of(signed))).toList();
    }

    /** Empty: where the channel closes to. */
    public Optional<Bytes> walletScript = Optional.empty();
    /** Whether the wallet does not say where it is paid. */
    public boolean walletIsSilent;
    public Context.Capabilities capabilities = new Context.Capabilities(true, true, true);

    public Context context(ChannelRef ref) {
        return context(ref, signer(ref));
    }

    public Context context(ChannelRef ref, ChannelPublicKeys keys) {
        return new Context(id, height, height + silentBlocks, followedSince, nowMs, nowMs, feeratePerKw, new Fees(),
                CHAIN, policy, keys, new Key(), relay,
                walletIsSilent ? Optional.empty() : walletScript.or(() -> Optional.of(closeScript(ref))),
                cltvExpiryDelta, room, capabilities);
    }

    Context.Feerates feerates() {
        return new Fees();
    }

    /** One estimate for six blocks to a week, unless that for a day is another one. */
    private final class Fees implements Context.Feerates {
        @Override
        public boolean areCurrent() {
            return !feeratesAreOld;
        }

        @Override
        public int feerateWithin(int blocks) {
            int perKw = blocks < 6 ? Math.max(soonPerKw, feeratePerKw)
                    : blocks >= 144 && dayPerKw != 0 ? dayPerKw
                    : blocks < laterFrom || laterPerKw == 0 ? feeratePerKw : laterPerKw;
            int target = blocks < 6 ? 2 : blocks < 12 ? 6 : blocks < 144 ? 12 : Integer.MAX_VALUE;
            return Math.max(Math.max(blocks < 1008 ? perKw : weeklyPerKw, mempoolMinimum),
                    new FullBlocks(blocksAsked).leastWithin(target));
        }

        @Override
        public int mempoolMinimum() {
            return mempoolMinimum;
        }

        @Override
        public long claimSat(long ownWeight) {
            return claimSat;
        }

        @Override
        public long admittedWeight() {
            return admittedWeight.getAsLong();
        }
    }

    /** As after a restart, or many thousands of others. */
    public void forgetOnions() {
        onions.clear();
    }

    /** Remembers onions as the node will: durably, whatever crashes. */
    private final class Key implements Context.NodeKey {
        @Override
        public PeelResult peel(ChannelRef incoming, long htlcId, Bytes onion, Bytes32 paymentHash,
                Optional<PublicKey> pathKey) {
            Seen here = new Seen(incoming, htlcId);
            Seen first = onions.putIfAbsent(onion, here);
            if (first != null && !first.equals(here)) {
                return new PeelResult.BadOnion(FailureMessage.INVALID_ONION_HMAC, Hashes.sha256(onion.toArray()));
            }
            return peelAccepted(onion, paymentHash, pathKey);
        }

        @Override
        public PeelResult peelAccepted(Bytes onion, Bytes32 paymentHash, Optional<PublicKey> pathKey) {
            return OnionPeeler.peel(key, onion, paymentHash, pathKey);
        }

        @Override
        public Optional<RouteBlinding.Unblinded> unblind(PublicKey pathKey, Bytes encrypted) {
            return RouteBlinding.unblind(key, pathKey, encrypted);
        }
    }

    /** A policy with a delay that need not be mined for long. */
    public static ChannelPolicy shortDelay() {
        return shortDelay(ChannelPolicy.DEFAULT.buriedDepth());
    }

    static ChannelPolicy shortDelay(int buriedDepth) {
        ChannelPolicy d = ChannelPolicy.DEFAULT;
        return new ChannelPolicy(d.dustLimitSat(), d.reservePerMillion(), d.maxHtlcValueInFlightPerMillion(),
                d.htlcMinimumMsat(), SHORT_DELAY, d.maxToSelfDelay(), d.maxAcceptedHtlcs(), d.minimumDepth(),
                d.minFundingSat(), d.maxFundingSat(), d.maxDustExposureMsat(), d.fulfillSafetyBlocks(),
                d.offeredGraceBlocks(), d.failUpstreamBlocks(), buriedDepth, d.minFeeratePerKw(),
                d.maxFeeratePerKw(), d.announceDepth(), d.claimReserveSat(), d.trustsWithoutAnchors());
    }

    /** A relay that carries everything to one channel until that has refused. */
    public static Relay always(ChannelRef outgoing) {
        return (incoming, payload, refused, height) -> refused.contains(outgoing)
                ? new Relay.Choice.Decline(new FailureMessage.UnknownNextPeer())
                : new Relay.Choice.Via(outgoing);
    }

    public static Relay first(List<ChannelRef> outgoing) {
        return (incoming, payload, refused, height) -> outgoing.stream().filter(ref -> !refused.contains(ref))
                .<Relay.Choice>map(Relay.Choice.Via::new).findFirst()
                .orElse(new Relay.Choice.Decline(new FailureMessage.UnknownNextPeer()));
    }

    @Override
    public String toString() {
        return String.valueOf((char) ('A' + index));
    }
}
