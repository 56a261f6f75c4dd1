package lnhub.node.config;

import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import lnhub.actors.node.NodeSettings;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.units.Bytes32;
import lnhub.routing.forward.ForwardLimits;
import lnhub.routing.forward.RelayPolicy;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.base.Sha256Hash;

/** What differs from one chain to another. The chain hash is the genesis block's, in internal byte order (BOLT 0). */
public enum Networks {
    MAINNET(BitcoinNetwork.MAINNET, InvoiceNetwork.MAINNET,
            "6fe28c0ab6f1b372c1a6a246ae63f74f931e8365e15a089c68d6190000000000"),
    TESTNET(BitcoinNetwork.TESTNET, InvoiceNetwork.TESTNET,
            "43497fd7f826957108f4a30fd9cec3aeba79972084e90ead01ea330900000000"),
    /** BIP 94. Its addresses and invoices are those of testnet3. */
    TESTNET4(BitcoinNetwork.TESTNET, InvoiceNetwork.TESTNET,
            "43f08bdab050e35b567c864b91f47f50ae725ae2de53bcfbbaf284da00000000"),
    SIGNET(BitcoinNetwork.SIGNET, InvoiceNetwork.SIGNET,
            "f61eee3b63a380a477a063af32b2bbc97c9ff9f01f2c4225e973988108000000"),
    REGTEST(BitcoinNetwork.REGTEST, InvoiceNetwork.REGTEST,
            "06226e46111a0b59caaf126043eb5bbf28c34f3a5e332a1fc7b2b73cf188910f");

    private static final Duration TICK = Duration.ofSeconds(5);
    /** With 300 HTLCs in a channel, updates gather for 0.3 s at most. */
    private static final Duration SIGN_DELAY = Duration.ofMillis(1);
    private static final Duration HEARTBEAT = Duration.ofSeconds(30);
    /**
     * What must be left of an HTLC's time when it is offered on. Our own safety lies in the blocks between the incoming
     * and the outgoing one; this only keeps a payment that nobody answers from closing the channel soon. Whether enough
     * is left for the payee is for the payee to say: payers may be three blocks behind, and are asked for 18 at least.
     * But strangers choose it, and a phone that sleeps for longer than this loses its channel.
     */
    private static final int MINIMUM_BLOCKS_LEFT = 14;
    /** There Core Lightning's invoices ask for 10. */
    private static final int MINIMUM_BLOCKS_LEFT_IN_TESTS = 6;

    private final BitcoinNetwork bitcoin;
    private final InvoiceNetwork invoice;
    private final Bytes32 chainHash;

    Networks(BitcoinNetwork bitcoin, InvoiceNetwork invoice, String chainHash) {
        this.bitcoin = bitcoin;
        this.invoice = invoice;
        this.chainHash = Bytes32.fromHex(chainHash);
    }

    public static Networks of(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }

    public BitcoinNetwork bitcoin() {
        return bitcoin;
    }

    public Bytes32 chainHash() {
        return chainHash;
    }

    BitcoindConfig chainConfig(URI rpcUrl, Optional<Path> cookieFile, String user, String password) {
        BitcoindConfig.Credentials credentials = cookieFile.map(BitcoindConfig.Credentials::cookie)
                .orElseGet(() -> BitcoindConfig.Credentials.of(user, password));
        BitcoindConfig config = BitcoindConfig.of(rpcUrl, credentials, bitcoin);
        if (this == TESTNET4) { // bitcoinj does not know it
            config = config.withChain(new BitcoindConfig.ChainId("testnet4",
                    Sha256Hash.wrapReversed(chainHash.toArray()).toString()));
        }
        return config;
    }

    public BitcoindConfig chainConfig(NodeConfig.Chain chain) {
        BitcoindConfig config = chainConfig(chain.rpcUrl(), chain.cookieFile(), chain.user(), chain.password());
        return config.withFeerates(chain.feerateFloorPerKw(), chain.feerateCeilingPerKw())
                .withZmq(new BitcoindConfig.Zmq(chain.zmqBlock(), chain.zmqTx(), config.zmq().silence()));
    }

    public NodeSettings settings(NodeConfig config) {
        NodeConfig.Relay relay = config.relay();
        return new NodeSettings(config.alias(), config.rgbColor(), config.announceAddresses(), chainHash, invoice,
                channels(config.channel(), claimReserveSat(config)),
                new RelayPolicy(relay.feeBaseMsat(), relay.feeProportionalMillionths(), relay.cltvExpiryDelta(),
                        relay.htlcMinimumMsat(), Long.MAX_VALUE),
                new ForwardLimits(this == MAINNET ? MINIMUM_BLOCKS_LEFT : MINIMUM_BLOCKS_LEFT_IN_TESTS,
                        ForwardLimits.MAX_HTLC_CLTV), relay.requireInterceptor(),
                TICK, SIGN_DELAY, HEARTBEAT,
                isPrivate() ? Duration.ofMillis(100) : Duration.ofSeconds(60), Clock.systemUTC(),
                config.fees().settings(), config.fees().clock(), config.peers().zeroConf(),
                config.channel().zeroFeeCommitments(), config.keepForwards(), relay.rejectHtlc());
    }

    /** Where nobody robs us floods may fill all places, though the wallet has only its reserve. */
    private long claimReserveSat(NodeConfig config) {
        FeeReserve reserve = config.chain().feeReserve();
        return isPrivate() ? reserve.floorSat(1, config.channel().maxAcceptedHtlcs()) : reserve.perChannelSat();
    }

    /** A chain of our own, where nobody waits for strangers. */
    private boolean isPrivate() {
        return this == REGTEST;
    }

    public boolean isMainnet() {
        return this == MAINNET;
    }

    private ChannelPolicy channels(NodeConfig.Channel channel, long claimReserveSat) {
        ChannelPolicy d = ChannelPolicy.DEFAULT;
        return new ChannelPolicy(channel.dustLimitSat(), channel.reserveMillionths(),
                channel.maxHtlcValueInFlightPercent() * 10_000, channel.htlcMinimumMsat(), channel.toSelfDelay(),
                d.maxToSelfDelay(), channel.maxAcceptedHtlcs(), channel.minimumDepth(), channel.minCapacitySat(),
                channel.maxCapacitySat(), channel.maxDustExposureSat() * 1000, d.fulfillSafetyBlocks(),
                d.offeredGraceBlocks(), d.failUpstreamBlocks(), channel.buriedDepth(), d.minFeeratePerKw(),
                d.maxFeeratePerKw(), d.announceDepth(), claimReserveSat, channel.trustWithoutAnchors());
    }
}
