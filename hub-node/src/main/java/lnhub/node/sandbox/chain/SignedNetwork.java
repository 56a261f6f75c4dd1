package lnhub.node.sandbox.chain;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import lnhub.actors.gossip.FundingOutputs;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.config.Networks;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Features;
import lnhub.routing.forward.RelayPolicy;
import lnhub.routing.gossip.FundingOutput;
import lnhub.routing.gossip.LocalGossip;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.CompressedGossip;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;
import lnhub.routing.graph.UpdateBudget;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.base.SegwitAddress;

/** A real network's graph on a private chain: signed with generated keys, with a funding output for each channel. */
public final class SignedNetwork {
    private static final int OUTPUTS_PER_TRANSACTION = 1_000;
    /** The rewards of the first 150 are 7,450 BTC. */
    private static final int BLOCKS_FOR_COINS = 250;
    private static final int BTC_DIGITS = 8;
    /** BOLT 7: a channel is announced at this depth. */
    private static final int DEPTH = 6;
    private static final Bytes32 CHAIN = Networks.REGTEST.chainHash();

    private final List<CompressedGossip.Entry> entries;
    private final Map<Integer, PrivateKey> nodeKeys = new HashMap<>();
    private final FundingOutputs fundings = new FundingOutputs();
    /** Two hours ago: no peer relays it unasked. */
    private final long timestamp = Instant.now().getEpochSecond() - 7_200;
    private Graph graph = Graph.EMPTY;

    /** Reads Core Lightning's compressed gossip. The node with the most channels gets the key. */
    public SignedNetwork(Path file, PrivateKey ofLargestNode) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            entries = CompressedGossip.decode(in.readAllBytes());
        }
        Map<Integer, Long> degrees = entries.stream().flatMap(one -> Stream.of(one.first().node(), one.second().node()))
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        degrees.keySet().forEach(node -> nodeKeys.put(node, key("node " + node)));
        nodeKeys.put(Collections.max(degrees.entrySet(), Map.Entry.comparingByValue()).getKey(), ofLargestNode);
    }

    public Graph graph() {
        return graph;
    }

    public FundingOutputs fundings() {
        return fundings;
    }

    /** Puts the channels on a chain whose bitcoind has no wallet yet, and signs their gossip. */
    public void fund(BitcoindRpc rpc) throws InterruptedException {
        rpc.call("createwallet", "network");
        String miner = rpc.call("getnewaddress").asText();
        rpc.call("generatetoaddress", BLOCKS_FOR_COINS, miner);
        for (int first = 0; first < entries.size(); first += OUTPUTS_PER_TRANSACTION) {
            int end = Math.min(first + OUTPUTS_PER_TRANSACTION, entries.size());
            String txid = rpc.call("send", IntStream.range(first, end).mapToObj(this::output).toList(), null, "unset",
                    2, Map.of("change_position", end - first)).path("txid").asText();
            rpc.call("generatetoaddress", 1, miner);
            int height = rpc.call("getblockcount").asInt();
            for (int channel = first; channel < end; channel++) {
                ShortChannelId id = ShortChannelId.of(height, 1, channel - first);
                fundings.watch(new OutPoint(Bytes32.fromHex(txid).reversed(), id.outputIndex()), id);
                announce(channel, id);
            }
        }
        rpc.call("generatetoaddress", DEPTH, miner);
        rpc.call("unloadwallet", "network");
        for (PrivateKey key : nodeKeys.values()) {
            graph = graph.with(new Node.Announced(LocalGossip.nodeAnnouncement(new LocalNodeSigner(key),
                    Features.of(Features.VAR_ONION_OPTIN, Features.PAYMENT_SECRET, Features.BASIC_MPP),
                    Bytes.fromHex("3399ff"), Bytes32.ZEROES, Bytes.fromHex("017f0000010001"), timestamp),
                    UpdateBudget.full(1, timestamp)));
        }
    }

    private Map<String, String> output(int channel) {
        Bytes script = FundingOutput.script(fundingKey(channel, 0).publicKey(), fundingKey(channel, 1).publicKey());
        return Map.of(SegwitAddress.fromHash(BitcoinNetwork.REGTEST, script.slice(2, script.length()).toArray())
                .toBech32(), BigDecimal.valueOf(entries.get(channel).capacitySat(), BTC_DIGITS).toPlainString());
    }

    private void announce(int channel, ShortChannelId id) {
        CompressedGossip.Entry entry = entries.get(channel);
        PrivateKey one = nodeKeys.get(entry.first().node());
        PrivateKey other = nodeKeys.get(entry.second().node());
        PrivateKey oneFunds = fundingKey(channel, 0);
        PrivateKey otherFunds = fundingKey(channel, 1);
        ChannelAnnouncement unsigned = LocalGossip.unsigned(CHAIN, id, Features.EMPTY, one.publicKey(),
                other.publicKey(), oneFunds.publicKey(), otherFunds.publicKey());
        Channel announced = Channel.announced(LocalGossip.assemble(unsigned, one.publicKey(),
                LocalGossip.sign(unsigned, Bytes32.ZEROES, new LocalNodeSigner(one), oneFunds),
                LocalGossip.sign(unsigned, Bytes32.ZEROES, new LocalNodeSigner(other), otherFunds)),
                entry.capacitySat());
        graph = graph.with(updated(updated(announced, entry.first(), one, other), entry.second(), other, one));
    }

    private Channel updated(Channel channel, CompressedGossip.Half half, PrivateKey signer, PrivateKey other) {
        long maximumMsat = Math.min(half.policy().htlcMaximumMsat(), channel.capacityMsat());
        RelayPolicy policy = half.policy().between(Math.min(half.policy().htlcMinimumMsat(), maximumMsat), maximumMsat);
        ChannelUpdate update = LocalGossip.channelUpdate(CHAIN, channel.shortChannelId(),
                new LocalNodeSigner(signer),
                other.publicKey(), policy, half.enabled(), true, timestamp);
        return channel.with(Direction.of(update), new Direction(update, UpdateBudget.full(1, timestamp)));
    }

    private static PrivateKey fundingKey(int channel, int end) {
        return key("funding " + channel + " " + end);
    }

    private static PrivateKey key(String name) {
        return PrivateKey.wrap(Hashes.sha256(name.getBytes(StandardCharsets.US_ASCII)).toArray());
    }
}
