package lnhub.actors.rpc;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import lnhub.actors.funding.OpenOrder;
import lnhub.actors.signer.Signers;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.LongOutcomes;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.HubKeys;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.PerCommitment;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** States of a channel, made of the events that lead to them. Channels are numbered from 1. */
public final class TestStates {
    public static final PublicKey NODE = key(1);
    /** Of {@link #NODE}; no seed gives its key. */
    public static final NodeSigner NODE_SIGNER = new LocalNodeSigner(PrivateKey.wrap(bytes32(1).toArray()));
    public static final Signers.Local SIGNERS =
            new Signers.Local(new NodeKeys(NodeSeed.of(bytes32(2).toBytes()), Optional.empty(), false));
    public static final HubKeys KEYS = HubKeys.of(SIGNERS.keys(), Optional.empty());
    public static final PublicKey PEER = key(2);
    public static final long CAPACITY_SAT = 1_000_000;
    static final long PUSHED_MSAT = 100_000_000;
    static final int FEERATE = 2_500;
    static final Bytes32 PREIMAGE = bytes32(99);
    static final Bytes32 HASH = Hashes.sha256(PREIMAGE.unsafeArray());
    public static final Bytes CLOSE_SCRIPT = Bytes.fromHex("0014" + "ab".repeat(20));
    private static final Signature SIGNATURE = Signature.wrap(new byte[Signature.SIZE]);
    private static final Bytes32 SEED = bytes32(77);
    private static final Bytes FUNDING_TX = Bytes.fromHex("02");

    private TestStates() {
    }

    public static Bytes32 bytes32(int n) {
        byte[] bytes = new byte[32];
        bytes[0] = 1;
        bytes[31] = (byte) n;
        return Bytes32.wrap(bytes);
    }

    public static PublicKey key(int n) {
        return PrivateKey.wrap(bytes32(n).toArray()).publicKey();
    }

    public static ChannelRef ref(int n) {
        return new ChannelRef(bytes32(n));
    }

    /** Not the one whose keys are in {@link #params}: nothing of these channels is in any transaction. */
    static LocalChannelSigner signer(ChannelRef ref) {
        return new LocalChannelSigner(ChannelKeys.derive(NodeSeed.of(SEED.toBytes()),
                ref.value().toBytes().slice(0, ChannelKeys.PATH_SIZE)));
    }

    public static OutPoint funding(int n) {
        return new OutPoint(bytes32(100 + n), n);
    }

    public static FundingOutput output(int n) {
        return output(funding(n), CAPACITY_SAT);
    }

    /** With the keys of {@link #output(int)}. */
    public static FundingOutput output(OutPoint outPoint, long capacitySat) {
        return new FundingOutput(outPoint, capacitySat, key(10), key(20));
    }

    public static ShortChannelId id(int n) {
        return ShortChannelId.of(500, n, 0);
    }

    public static ChannelParams params(int n) {
        return params(n, true, true);
    }

    private static ChannelParams params(int n, boolean funder, boolean announced) {
        return params(n, PEER, funder, announced);
    }

    private static ChannelParams params(int n, PublicKey peer, boolean funder, boolean announced) {
        return new ChannelParams(ref(n), ChannelParams.channelId(funding(n)), NODE, peer, funder, announced,
                CommitmentFormat.ANCHORS, side(10, 354, 10_000, 144, 30),
                side(20, 546, 12_000, 720, 483), 3, true, CLOSE_SCRIPT);
    }

    private static SideParams side(int keys, long dust, long reserve, int delay, int htlcs) {
        return new SideParams(new Basepoints(key(keys + 1), key(keys + 2), key(keys + 3), key(keys + 4)),
                dust, 900_000_000, reserve, keys * 100, delay, htlcs, Optional.empty());
    }

    /** A channel that the peer opens, and has not funded yet. */
    public static ChannelState accepted(int n) {
        return accepted(n, PEER);
    }

    public static ChannelState accepted(int n, PublicKey peer) {
        return ChannelState.NEW.apply(new Event.FundingSignedSent(params(n, peer, false, true), output(n),
                new Event.Opened(PUSHED_MSAT, CAPACITY_SAT * 1000 - PUSHED_MSAT, FEERATE, key(30), 400), SIGNATURE));
    }

    /** A channel of ours that the peer has signed for, and whose funding somebody else is to publish. */
    static ChannelState awaitingPublication(int n) {
        Event.FundingCreatedSent sent = (Event.FundingCreatedSent) normalEvents(n).getFirst();
        return ChannelState.NEW.apply(new Event.FundingCreatedSent(sent.params(), sent.funding(), sent.opened(),
                Bytes.EMPTY))
                .apply(normalEvents(n).get(1));
    }

    static ChannelState awaitingSignature(int n) {
        return ChannelState.NEW.apply(normalEvents(n).getFirst());
    }

    public static ChannelState awaitingReady(int n) {
        return awaitingSignature(n).apply(normalEvents(n).get(1));
    }

    public static ChannelState normal(int n, PublicKey peer) {
        return ChannelState.NEW.apply(new Event.Recorded(normalEvents(n, params(n, peer, true, true))));
    }

    public static ChannelState normal(int n) {
        return ChannelState.NEW.apply(new Event.Recorded(normalEvents(n)));
    }

    /** A channel that only its peer knows of. */
    public static ChannelState notPublic(int n) {
        return ChannelState.NEW.apply(new Event.Recorded(normalEvents(n, params(n, true, false))));
    }

    /** How a channel that we opened becomes usable. */
    public static List<Event> normalEvents(int n) {
        return normalEvents(n, params(n));
    }

    private static List<Event> normalEvents(int n, ChannelParams params) {
        return List.of(new Event.FundingCreatedSent(params, output(n), new Event.Opened(
                CAPACITY_SAT * 1000 - PUSHED_MSAT, PUSHED_MSAT, FEERATE, key(30), 400), FUNDING_TX),
                new Event.FundingSignedReceived(SIGNATURE), new Event.FundingConfirmed(id(n)),
                new Event.ChannelReadyReceived(key(31), Optional.empty()));
    }

    /** The peer has offered HTLC 0, it is in our commitment only. */
    static ChannelState withIncoming(ChannelState normal, long amountMsat) {
        return normal.apply(received(new Update.Add(0, amountMsat, HASH, 700, Bytes.EMPTY, Optional.empty())));
    }

    /** The peer has offered HTLC 0, and it is in both commitments for good. */
    static ChannelState withForward(ChannelState normal, long amountMsat, Bytes onion) {
        return normal.apply(received(new Update.Add(0, amountMsat, HASH, 700, onion, Optional.empty())))
                .apply(sent()).apply(revoked(0));
    }

    /** HTLC 0 goes on over that channel. */
    static Event assigned(int to) {
        return new Event.ForwardAssigned(0, new Assignment.ToChannel(HASH, ref(to), 30_000_000, List.of()));
    }

    /** We have offered HTLC 0, and it is in both commitments for good. */
    public static ChannelState withOutgoing(ChannelState normal, long amountMsat) {
        return withOutgoing(normal, amountMsat, new Origin.Local(HASH, 1));
    }

    public static ChannelState withOutgoing(ChannelState normal, long amountMsat, Origin origin) {
        return normal.apply(sent(new Update.Add(0, amountMsat, HASH, 700, Bytes.EMPTY, Optional.of(origin))))
                .apply(revoked(0)).apply(received());
    }

    /** How HTLC 0 of ours gets into both commitments for good. */
    public static List<Event> offered(long amountMsat, long expiry) {
        return List.of(sent(new Update.Add(0, amountMsat, HASH, expiry, Bytes.EMPTY,
                Optional.of(new Origin.Local(HASH, 1)))), revoked(0), received());
    }

    /** The peer has failed at length as many HTLCs as one other peer may send it, and has offered all that it may. */
    public static List<Event> longReasons() {
        Bytes onion = Bytes.wrap(new byte[1_366]);
        Settlement failed = new Settlement.Failed(Bytes.wrap(new byte[LongOutcomes.USUAL_SIZE]));
        Update[] ours = LongStream.range(0, 386).mapToObj(id -> new Update.Add(id, 1_000, HASH, 700, onion,
                Optional.of(new Origin.Forwarded(ref(9), id)))).toArray(Update[]::new);
        Update[] peers = Stream.concat(LongStream.range(0, 386).mapToObj(id -> new Update.Remove(id, failed)),
                LongStream.range(0, 483).mapToObj(id -> new Update.Add(id, 1_000, HASH, 700, onion, Optional.empty())))
                .toArray(Update[]::new);
        return List.of(sent(ours), revoked(0), received(), received(peers));
    }

    /** Both sides have let go of HTLC 0 of ours, which the peer fulfilled. @param revocations before */
    static ChannelState outgoingFulfilled(ChannelState state, int revocations) {
        return state.apply(received(new Update.Remove(0, new Settlement.Fulfilled(PREIMAGE)))).apply(sent())
                .apply(revoked(revocations));
    }

    /** Some transaction that spends the funding output. */
    public static ChainTransaction spender(int n) {
        return ChainTransaction.parse(Bytes.fromHex("02000000" + "01" + funding(n).txid().toHex() + "01000000" + "00"
                + "00000080" + "01" + "e803000000000000" + "16" + CLOSE_SCRIPT.toHex() + "00000020"));
    }

    /** A block has a transaction that spends the funding output. */
    static Event spent(ChainTransaction transaction, int height, FundingSpend kind) {
        return new Event.FundingSpent(transaction.txid(), transaction.raw(), height, bytes32(height), kind);
    }

    /** As a version of the hub recorded it that kept nothing but the txid. */
    static Event spent(Bytes32 txid, int height) {
        return new Event.FundingSpent(txid, Bytes.EMPTY, height, Bytes32.ZEROES,
                new FundingSpend.Unknown("recorded by an earlier version"));
    }

    static Event sent(Update... updates) {
        return new Event.CommitmentSent(List.of(updates), Map.of());
    }

    static Event received(Update... updates) {
        return new Event.CommitmentReceived(List.of(updates), SIGNATURE, List.of(), 1);
    }

    static Event revoked(int number) {
        return new Event.RevocationReceived(PerCommitment.secret(SEED, number), key(40 + number));
    }

    /** Not public, and with option_scid_alias in its channel_type. */
    public static ChannelState aliasOnly(int n) {
        ChannelParams p = params(n, true, false);
        return ChannelState.NEW.apply(new Event.Recorded(normalEvents(n, new ChannelParams(p.ref(), p.channelId(),
                p.localNodeId(), p.remoteNodeId(), p.funder(), p.announced(), p.format(),
                p.local(), p.remote(), p.minimumDepth(), p.anySegwit(), p.closeScript(), true, false))));
    }

    /** An opening with nothing chosen beside the request. */
    public static OpenOrder order(PublicKey peer, OpenRequest request) {
        return new OpenOrder(peer, request, Optional.empty(), Optional.empty(), OptionalInt.empty(), false,
                CoinChoice.ANY, OptionalLong.empty(), OptionalLong.empty(), "");
    }
}
