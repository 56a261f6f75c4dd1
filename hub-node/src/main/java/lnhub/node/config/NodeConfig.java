package lnhub.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import lnhub.actors.books.BookCalls;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.gossip.AnnouncementFields;
import lnhub.node.bitcoind.zmq.ZmqSubscriber;
import lnhub.node.wallet.SeedWallet;
import lnhub.ops.access.HomePaths;
import lnhub.protocol.units.TimeSpan;
import lnhub.routing.forward.ForwardLimits;

/**
 * The settings of a node, read and checked. What each means, its unit and its default are in reference.conf.
 *
 * @param rgbColor 0xRRGGBB
 * @param signer   empty for a hub that has the seed itself
 * @param recoveryWindow how many unused addresses in a row the wallet looks past
 * @param health   where probes are answered, if they are
 * @param keepForwards how long the history has each forward; empty: for ever
 * @param warnings what the operator should change, although it refuses no start
 */
public record NodeConfig(
        String network,
        String alias,
        int rgbColor,
        Path dataFolder,
        Optional<Path> passphraseFile,
        Optional<SignerConfig> signer,
        InetSocketAddress listen,
        List<String> announceAddresses,
        PeerConfig peers,
        Api api,
        Optional<InetSocketAddress> health,
        Members cluster,
        Chain chain,
        int recoveryWindow,
        Journal journal,
        Relay relay,
        FeeConfig fees,
        Optional<Duration> keepForwards,
        Channel channel,
        String logLevel,
        List<String> warnings) {

    static final Map<String, Integer> BITCOIN_RPC_PORTS =
            Map.of("mainnet", 8332, "testnet", 18332, "testnet4", 48332, "signet", 38332, "regtest", 18443);
    /** 10,000 satoshi per virtual byte: beyond it there is a slip of units. */
    private static final int MAX_FEERATE_PER_KW = 2_500_000;
    private static final int MAX_RECOVERY_WINDOW = 1_000_000;
    /** A host's, perhaps with a star for its first part, or an address. */
    private static final Pattern NAME = Pattern.compile(
            "(\\*\\.)?[A-Za-z][A-Za-z0-9.-]{0,252}|[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9A-Fa-f:]*:[0-9A-Fa-f:]*");
    private static final long U32 = 0xFFFF_FFFFL;
    private static final long MAX_SAT = 21_000_000L * 100_000_000L;

    /** Who keeps the coins that are in no channel: our own seed, or the Bitcoin node's wallet. */
    public enum WalletKind { SEED, BITCOIND }

    /**
     * How the Bitcoin node is asked: by its cookie when that is given, else by user and password.
     *
     * @param zmqBlock   where it publishes hashblock, if it does
     * @param zmqTx      where it publishes rawtx, if it does
     * @param walletName of the Bitcoin node's wallet, for the wallet of that kind
     * @param longestOutage after so long without an answer nothing is forwarded any more
     */
    public record Chain(URI rpcUrl, Optional<Path> cookieFile, String user, String password, Optional<URI> zmqBlock,
            Optional<URI> zmqTx, int feerateFloorPerKw, int feerateCeilingPerKw, WalletKind wallet,
            String walletName, Duration longestOutage, FeeReserve feeReserve) {
        /** Without the password, which must not be logged. */
        @Override
        public String toString() {
            return "Chain[" + rpcUrl + "]";
        }
    }

    /**
     * Where its clients find the node.
     *
     * @param rpc   for gRPC
     * @param rest  for REST
     * @param names by which they know it, beside those that this machine has
     * @param plaintextHere whether programs of this machine may use gRPC without TLS and macaroon
     */
    public record Api(InetSocketAddress rpc, InetSocketAddress rest, List<String> names, boolean plaintextHere) {
        /** Whether others than this machine reach it. */
        public boolean isOpen() {
            return !rpc.getAddress().isLoopbackAddress() || !rest.getAddress().isLoopbackAddress();
        }

        /** A proxy on this machine would make everybody look as if he were here. */
        public boolean isOnlyHere() {
            return !isOpen() && names.isEmpty();
        }
    }

    /**
     * Whether other processes may run this node too.
     *
     * @param address where they reach this one; port 0 for any free one
     * @param listen  where it listens for them, if that is elsewhere
     * @param tls     how they know each other; without it the addresses are loopback ones
     */
    public record Members(boolean enabled, InetSocketAddress address, Optional<InetSocketAddress> listen,
            Optional<ClusterTls> tls) {
    }

    public enum JournalKind { H2, POSTGRES }

    /** What to do with a database that is older than this node has seen it. */
    public enum OlderDatabase { REFUSE, RECOVER, TRUST }

    /**
     * @param url empty for H2, whose place is the data folder
     * @param olderDatabase what to do when the database turns out to be older than this node has seen it
     */
    public record Journal(JournalKind kind, String url, String user, String password, OlderDatabase olderDatabase) {
        /** Without the password, which must not be logged. */
        @Override
        public String toString() {
            return "Journal[" + kind + " " + url + "]";
        }
    }

    /** @param requireInterceptor whether nothing is forwarded without a program that decides on it */
    public record Relay(long feeBaseMsat, long feeProportionalMillionths, int cltvExpiryDelta, long htlcMinimumMsat,
            boolean requireInterceptor, boolean rejectHtlc) {
    }

    public record Channel(long dustLimitSat, int reserveMillionths, int toSelfDelay, int maxAcceptedHtlcs,
            int maxHtlcValueInFlightPercent, long htlcMinimumMsat, int minimumDepth, int buriedDepth,
            long minCapacitySat, long maxCapacitySat, long maxDustExposureSat, boolean trustWithoutAnchors,
            boolean zeroFeeCommitments) {
    }

    /**
     * The file, with the defaults of everything below it.
     *
     * @throws IllegalArgumentException when it is not there, is not HOCON, or is not read as it was meant
     */
    public static Config read(Path file) {
        return ConfigFile.read(file);
    }

    /** What {@link #read} makes of a file with only the data folder, and the usual cookie of a regtest bitcoind. */
    public static Config defaults(Path dataFolder) {
        return ConfigFile.aboveDefaults(ConfigFactory.parseMap(Map.of("hub.data-folder", dataFolder.toString(),
                "hub.chain.cookie-file", "~/.bitcoin/regtest/.cookie")));
    }

    /**
     * @param config with reference.conf below it
     * @throws IllegalArgumentException naming the setting that is wrong or unknown, and what is allowed
     */
    public static NodeConfig of(Config config) {
        SettingNames.refuseUnknown(config);
        return of(Settings.at(config, "hub"), new ArrayList<>());
    }

    private static Optional<Duration> keep(String text) {
        if (text.strip().matches("(?i)for ?ever")) {
            return Optional.empty();
        }
        Duration keep = TimeSpan.parse(text);
        if (keep.compareTo(BookCalls.LEAST_KEPT) < 0) {
            throw new IllegalArgumentException("less than an hour");
        }
        return Optional.of(keep);
    }

    private static NodeConfig of(Settings hub, List<String> warnings) {
        String network = hub.oneOf("network", BITCOIN_RPC_PORTS.keySet());
        InetSocketAddress listen = address(hub.section("listen"));
        Api api = api(hub);
        Members cluster = cluster(hub.section("cluster"), hub.section("journal"));
        Optional<InetSocketAddress> health = Optional.of(hub.section("health"))
                .filter(section -> section.flag("enabled")).map(NodeConfig::address);
        checkPorts(hub, listen, api, health, cluster);
        Path dataFolder = dataFolder(hub, warnings);
        return new NodeConfig(
                network,
                hub.parsed("alias", "1 to " + AnnouncementFields.MAX_ALIAS_BYTES
                        + " bytes of UTF-8 without control or invisible characters", AnnouncementFields::checkedAlias),
                hub.parsed("color", "#rrggbb in hexadecimal", NodeConfig::color),
                dataFolder,
                file(hub.section("seed"), "passphrase-file"),
                SignerConfig.read(hub, dataFolder),
                listen,
                PeerConfig.announced(hub),
                PeerConfig.read(hub, network),
                api,
                health,
                cluster,
                chain(hub.section("chain"), network),
                (int) hub.section("chain").integer("recovery-window", SeedWallet.RECOVERY_WINDOW, MAX_RECOVERY_WINDOW),
                journal(hub.section("journal"), network, warnings),
                relay(hub.section("relay")),
                FeeConfig.read(hub.section("fees"), network),
                hub.section("history").parsed("keep", "forever, or at least an hour, such as 90 days or 2 years",
                        NodeConfig::keep),
                channel(hub.section("channel")),
                hub.section("log").parsed("level", LogLevels.ALLOWED, LogLevels::checked),
                List.copyOf(warnings));
    }

    /** A node whose seed is in a folder that is literally called "~" must not become another node. */
    private static Path dataFolder(Settings hub, List<String> warnings) {
        Path literal = hub.parsed("data-folder", "a folder", text -> absolute(Path.of(notEmpty(text))));
        String text = hub.text("data-folder");
        Path expanded = absolute(HomePaths.expanded(text));
        if (expanded.equals(literal)) {
            if (text.startsWith("~") || text.startsWith("$")) {
                throw hub.wrong("data-folder", "a path in which at most the home folder is abbreviated, as ~/");
            }
            return literal;
        }
        if (Files.notExists(literal.resolve("seed.txt"))) {
            return expanded;
        }
        warnings.add("hub.data-folder = \"" + text + "\" means " + expanded + ", but this node's seed is in " + literal
                + ", which is used: stop the node and move that folder, or write its path");
        return literal;
    }

    private static void checkPorts(Settings hub, InetSocketAddress listen, Api api,
            Optional<InetSocketAddress> health, Members cluster) {
        Map<String, InetSocketAddress> bound = new LinkedHashMap<>();
        bound.put("listen", listen);
        bound.put("rpc", api.rpc());
        bound.put("rest", api.rest());
        health.ifPresent(address -> bound.put("health", address));
        if (cluster.enabled()) {
            bound.put("cluster", cluster.listen().orElse(cluster.address()));
        }
        bound.forEach((section, address) -> bound.keySet().stream().takeWhile(other -> !other.equals(section))
                .filter(other -> collide(bound.get(other), address)).findFirst().ifPresent(other -> {
                    throw hub.section(section).wrong("port", "another port than hub." + other + ".port");
                }));
    }

    private static boolean collide(InetSocketAddress one, InetSocketAddress other) {
        return one.getPort() != 0 && one.getPort() == other.getPort() && (one.getAddress().equals(other.getAddress())
                || one.getAddress().isAnyLocalAddress() || other.getAddress().isAnyLocalAddress());
    }

    static URI rpcUrl(Settings chain, String network) {
        String standard = "http://127.0.0.1:" + BITCOIN_RPC_PORTS.get(network);
        return chain.parsed("rpc-url", "empty or like " + standard,
                text -> text.isEmpty() ? URI.create(standard) : http(text));
    }

    static Optional<Path> cookieFile(Settings chain) {
        Optional<Path> cookie = file(chain, "cookie-file");
        if (cookie.isPresent() != chain.text("user").isEmpty()) {
            throw chain.wrong("user", cookie.isPresent() ? "empty when " + chain.name("cookie-file") + " is given"
                    : "given, with " + chain.name("password") + ", when " + chain.name("cookie-file") + " is not");
        }
        return cookie;
    }

    private static Chain chain(Settings chain, String network) {
        URI url = rpcUrl(chain, network);
        Optional<Path> cookie = cookieFile(chain);
        String user = chain.text("user");
        int floor = (int) chain.integer("feerate-floor-per-kw", FeeRates.FLOOR_PER_KW, MAX_FEERATE_PER_KW);
        return new Chain(url, cookie, user, chain.text("password"),
                zmq(chain, "zmq-block"), zmq(chain, "zmq-tx"), floor,
                (int) chain.integer("feerate-ceiling-per-kw", floor, MAX_FEERATE_PER_KW),
                WalletKind.valueOf(chain.oneOf("wallet", Set.of("seed", "bitcoind")).toUpperCase(Locale.ROOT)),
                chain.parsed("wallet-name", "1 to 64 letters, digits, dots, dashes or underscores",
                        NodeConfig::walletName),
                Duration.ofMinutes(chain.integer("longest-outage-minutes", 10, 1_440)),
                FeeReserve.read(chain));
    }

    static Optional<Path> file(Settings section, String name) {
        return section.parsed(name, "empty or a file",
                text -> text.isEmpty() ? Optional.empty() : Optional.of(path(text)));
    }

    private static Optional<URI> zmq(Settings chain, String name) {
        return chain.parsed(name, "empty or like tcp://127.0.0.1:28332", text -> {
            Optional<URI> address = text.isEmpty() ? Optional.empty() : Optional.of(URI.create(text));
            address.ifPresent(ZmqSubscriber::check);
            return address;
        });
    }

    /** bitcoind takes it for a folder's name: nothing that leads out of its own folder. */
    private static String walletName(String text) {
        if (!text.matches("[A-Za-z0-9_-][A-Za-z0-9._-]{0,63}")) {
            throw new IllegalArgumentException("not a wallet's name");
        }
        return text;
    }

    private static Members cluster(Settings cluster, Settings journal) {
        boolean enabled = cluster.flag("enabled");
        if (enabled && !journal.text("kind").equals("postgres")) {
            throw journal.wrong("kind", "postgres when hub.cluster.enabled is true: only one process can use h2");
        }
        Optional<ClusterTls> tls = ClusterTls.read(cluster.section("tls"));
        boolean bySeed = enabled && tls.isEmpty();
        InetSocketAddress address = member(cluster, bySeed);
        if (address.getAddress().isAnyLocalAddress()) {
            throw cluster.wrong("host", "an address that the other processes can connect to");
        }
        Settings listen = cluster.section("listen");
        if (listen.text("host").isEmpty()) {
            if (enabled && !listen.text("port").equals("0") && !listen.text("port").equals(cluster.text("port"))) {
                throw listen.wrong("port", "0 unless hub.cluster.listen.host is given");
            }
            return new Members(enabled, address, Optional.empty(), tls);
        }
        InetSocketAddress bound = member(listen, bySeed);
        return new Members(enabled, address, Optional.of(bound.getPort() != 0 ? bound
                : new InetSocketAddress(bound.getAddress(), address.getPort())), tls);
    }

    private static InetSocketAddress member(Settings section, boolean bySeed) {
        return bySeed ? loopback(section, "other machines need hub.cluster.tls, whose keys can be changed")
                : address(section);
    }

    private static Journal journal(Settings journal, String network, List<String> warnings) {
        JournalKind kind = JournalKind.valueOf(
                journal.oneOf("kind", Set.of("h2", "postgres")).toUpperCase(Locale.ROOT));
        if (kind == JournalKind.H2 && network.equals("mainnet") && !journal.flag("h2-with-real-money")) {
            throw journal.wrong("kind", "postgres on mainnet: h2 can forget what it has stored when the power fails,"
                    + " and then money is lost (hub.journal.h2-with-real-money = true accepts that)");
        }
        if (kind == JournalKind.H2 && !journal.text("url").isEmpty()) {
            throw journal.wrong("url", "empty for the journal of kind h2");
        }
        String url = kind == JournalKind.H2 ? "" : JournalUrl.read(journal);
        OlderDatabase older = OlderDatabase.valueOf(
                journal.oneOf("older-database", Set.of("refuse", "recover", "trust")).toUpperCase(Locale.ROOT));
        if (older != OlderDatabase.REFUSE) {
            warnings.add("hub.journal.older-database = " + older.name().toLowerCase(Locale.ROOT) + " holds for one"
                    + " start. Remove it afterwards: in another data folder it holds again, and can "
                    + (older == OlderDatabase.RECOVER ? "close all channels" : "accept a database that lacks commits"));
        }
        return new Journal(kind, url, journal.text("user"), journal.text("password"), older);
    }

    private static Relay relay(Settings relay) {
        return new Relay(relay.integer("fee-base-msat", 0, U32), relay.integer("fee-proportional-millionths", 0, U32),
                (int) relay.integer("cltv-expiry-delta", ForwardLimits.MIN_CLTV_EXPIRY_DELTA,
                        ForwardLimits.MAX_CLTV_EXPIRY_DELTA),
                relay.integer("htlc-minimum-msat", 0, MAX_SAT * 1000), relay.flag("require-interceptor"),
                relay.flag("reject-htlc"));
    }

    private static Channel channel(Settings channel) {
        long min = channel.integer("min-capacity-sat", 1_000, MAX_SAT);
        return new Channel(channel.integer("dust-limit-sat", 354, 10_000),
                (int) channel.integer("reserve-millionths", 0, 100_000),
                (int) channel.integer("to-self-delay", 1, 2016),
                (int) channel.integer("max-accepted-htlcs", 1, 483),
                (int) channel.integer("max-htlc-value-in-flight-percent", 1, 100),
                channel.integer("htlc-minimum-msat", 0, MAX_SAT * 1000),
                (int) channel.integer("minimum-depth", 1, 100), (int) channel.integer("buried-depth", 1, 100), min,
                channel.integer("max-capacity-sat", min, MAX_SAT),
                channel.integer("max-dust-exposure-sat", 0, MAX_SAT), channel.flag("trust-without-anchors"),
                channel.flag("zero-fee-commitments"));
    }

    static InetSocketAddress address(Settings section) {
        InetAddress host = section.parsed("host", "an address of this machine", NodeConfig::host);
        return new InetSocketAddress(host, (int) section.integer("port", 0, 65_535));
    }

    private static Api api(Settings hub) {
        Settings rpc = hub.section("rpc");
        Api api = new Api(address(rpc), address(hub.section("rest")), names(rpc), rpc.flag("plaintext-here"));
        return api.isOnlyHere() ? api : new Api(api.rpc(), api.rest(), api.names(), false);
    }

    private static List<String> names(Settings rpc) {
        List<String> names = rpc.texts("names");
        if (!names.stream().allMatch(NAME.asMatchPredicate())) {
            throw rpc.wrong("names", "a list of host names and addresses");
        }
        return names;
    }

    private static InetSocketAddress loopback(Settings section, String why) {
        InetSocketAddress address = address(section);
        if (!address.getAddress().isLoopbackAddress()) {
            throw section.wrong("host", "a loopback address such as 127.0.0.1: " + why);
        }
        return address;
    }

    private static InetAddress host(String text) {
        try {
            return InetAddress.getByName(text);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(e);
        }
    }

    private static int color(String text) {
        if (!text.matches("#[0-9a-fA-F]{6}")) {
            throw new IllegalArgumentException("not a colour");
        }
        return Integer.parseInt(text.substring(1), 16);
    }

    static Path path(String text) {
        return absolute(HomePaths.of(notEmpty(text)));
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private static String notEmpty(String text) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("empty path");
        }
        return text;
    }

    private static URI http(String text) {
        URI uri = URI.create(text);
        if (!Set.of("http", "https").contains(String.valueOf(uri.getScheme())) || uri.getHost() == null) {
            throw new IllegalArgumentException("not an HTTP address");
        }
        return uri;
    }
}
