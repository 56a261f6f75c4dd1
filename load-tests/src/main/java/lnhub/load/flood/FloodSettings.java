package lnhub.load.flood;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import lnhub.protocol.crypto.PublicKey;

/** What {@code flood.conf} describes, each field under its name there. @param byName all of them once more */
public record FloodSettings(Length length, Arrival arrival, Crowd crowd, Amounts amounts, Failures failures,
        Surroundings surroundings, long seed, Hub hub, Map<String, Object> byName) {
    /** What --signer stands for, as KEY=VALUE. */
    public static final List<String> SIGNER = List.of("hub.signers=1", "hub.journal=postgres");

    private static final int MOST_PEERS = 10_000;
    private static final long MOST_SAT = 1_000_000_000;
    private static final int MOST_PAYMENTS = 100_000_000;
    private static final int MOST_SECONDS = 7 * 86_400;
    private static final int MOST_IN_FLIGHT = 100_000;
    /** With what the hub adds it is below the 2016 blocks that BOLT 4 allows. */
    private static final int MOST_HELD_BLOCKS = 1_800;

    /** How long it takes: so many payments, or, if there are any, so many seconds. */
    record Length(int payments, int seconds, int warmUp) {
    }

    /** When payments leave. */
    record Arrival(int inFlight, double rate, int burst, boolean inTurn) {

        /** Whether they leave at their own times, whatever has become of earlier ones. */
        boolean isOpen() {
            return rate > 0;
        }
    }

    /** Who pays whom, and how these peers behave. */
    record Crowd(int senders, int receivers, int idle, int channelsEach, long capacitySat, boolean bothWays,
            double popularity, int gatherMs, int checkEvery, boolean dialable, Jamming jamming) {
        int size() {
            return payers() + idle;
        }

        /** Those that have HTLCs: first the honest ones, then jammers, then holders. */
        int payers() {
            return honest() + jamming.jammers + jamming.holders;
        }

        int honest() {
            return senders + receivers;
        }
    }

    /** The new peers of a {@link Jam}. @param sat of each of its HTLCs */
    record Jamming(int jammers, int holders, long sat) {
        boolean isOn() {
            return jammers + holders > 0;
        }
    }

    record Amounts(long sat, double spread) {
    }

    /** Shares of all payments. */
    record Failures(double atPayee, double atHub, double held, int heldSeconds) {
    }

    record Surroundings(int leavingPerMinute, int awaySeconds, int blockSeconds, int onionFlooders, String tower,
            boolean killHub) {
    }

    /** The hub that is started for the flood, unless there is one that runs. */
    public record Hub(Journal journal, int processes, boolean wired, List<String> jvm, Chain chain,
            Optional<Path> launcher, Optional<Running> running, String settings, int signers,
            String signerSettings) {
    }

    /**
     * A hub on a regtest chain that somebody else has started.
     *
     * @param folder     its data folder, where its certificate and macaroons are
     * @param cookieFile of its bitcoind
     * @param pid        of a node that has only lnd's API, and so does not say what it spends
     */
    public record Running(PublicKey nodeId, InetSocketAddress lightning, InetSocketAddress rpc, Path folder, URI chain,
            Path cookieFile, OptionalLong pid) {
    }

    /** Where it keeps its events. */
    public enum Journal { H2, POSTGRES }

    /** What it follows. */
    public enum Chain { EMBEDDED, BITCOIND }

    /**
     * @param file has what differs from the defaults
     * @param single settings as KEY=VALUE, which count most
     * @throws IllegalArgumentException that says what is wrong, and what is allowed
     */
    public static FloodSettings read(Optional<Path> file, List<String> single) {
        return read(Optional.empty(), file, single);
    }

    /** @param scene counts less than the file */
    public static FloodSettings read(Optional<Scene> scene, Optional<Path> file, List<String> single) {
        Config defaults = ConfigFactory.parseResources(FloodSettings.class.getClassLoader(), "flood.conf");
        try {
            Config given = file.map(path -> ConfigFactory.parseFile(path.toFile(),
                    ConfigParseOptions.defaults().setAllowMissing(false))).orElse(ConfigFactory.empty());
            for (String setting : single) {
                given = setting(setting).withFallback(given);
            }
            for (String setting : scene.map(Scene::settings).orElse(List.of())) {
                given = given.withFallback(setting(setting));
            }
            given = given.resolve();
            Set<String> unknown = new TreeSet<>();
            given.entrySet().forEach(entry -> unknown.add(entry.getKey()));
            defaults.entrySet().forEach(entry -> unknown.remove(entry.getKey()));
            if (!unknown.isEmpty()) {
                throw new IllegalArgumentException("unknown settings of a flood: " + String.join(", ", unknown));
            }
            FloodSettings settings = of(given.withFallback(defaults));
            settings.checkTogether();
            return settings;
        } catch (ConfigException malformed) {
            throw new IllegalArgumentException(malformed.getMessage(), malformed);
        }
    }

    /** The same with a hub that can tell what it spends its CPU on, see {@link CpuSplit}. Its starts take longer. */
    FloodSettings recorded() {
        List<String> jvm = Stream.concat(hub.jvm.stream(), CpuSplit.RECORDING.stream()).toList();
        return new FloodSettings(length, arrival, crowd, amounts, failures, surroundings, seed,
                new Hub(hub.journal, hub.processes, hub.wired, jvm, hub.chain, hub.launcher, hub.running, hub.settings,
                        hub.signers, hub.signerSettings), byName);
    }

    /** KEY=VALUE. What would want quotes in a file, such as an address, is taken as it is. */
    private static Config setting(String text) {
        try {
            return ConfigFactory.parseString(text);
        } catch (ConfigException.Parse special) {
            int equals = text.indexOf('=');
            if (equals < 1) {
                throw special;
            }
            return ConfigFactory.parseMap(Map.of(text.substring(0, equals), text.substring(equals + 1)));
        }
    }

    boolean areSomeHeld() {
        return failures.held > 0 || crowd.jamming.isOn();
    }

    /** How many come while a payee holds a payment: if it expired meanwhile, the hub would close the channel. */
    int heldBlocks() {
        int apart = surroundings.blockSeconds();
        return areSomeHeld() && apart > 0 ? failures.heldSeconds() / apart : 0;
    }

    private static FloodSettings of(Config c) {
        Length length = new Length(whole(c, "payments", 1, MOST_PAYMENTS), whole(c, "seconds", 0, MOST_SECONDS),
                whole(c, "warm-up", 0, MOST_PAYMENTS));
        Arrival arrival = new Arrival(whole(c, "in-flight", 1, MOST_IN_FLIGHT), number(c, "rate", MOST_IN_FLIGHT),
                whole(c, "burst", 1, MOST_IN_FLIGHT), c.getBoolean("in-turn"));
        Crowd crowd = new Crowd(whole(c, "senders", 1, MOST_PEERS), whole(c, "receivers", 1, MOST_PEERS),
                whole(c, "idle", 0, MOST_PEERS),
                whole(c, "channels-each", 1, 8), range(c, "capacity-sat", 100_000, MOST_SAT),
                c.getBoolean("both-ways"), number(c, "popularity", 10), whole(c, "gather-ms", 0, 10_000),
                whole(c, "check-every", 1, MOST_PAYMENTS), c.getBoolean("dialable"),
                new Jamming(whole(c, "jammers", 0, MOST_PEERS), whole(c, "holders", 0, MOST_PEERS),
                        range(c, "jam-sat", 1, MOST_SAT)));
        Amounts amounts = new Amounts(range(c, "amount-sat", 1, MOST_SAT / 50), number(c, "spread", 10));
        Failures failures = new Failures(number(c, "fail-at-payee", 1), number(c, "fail-at-hub", 1),
                number(c, "held", 1), whole(c, "held-seconds", 1, MOST_SECONDS));
        Surroundings surroundings = new Surroundings(whole(c, "leaving-per-minute", 0, MOST_PEERS),
                whole(c, "away-seconds", 0, MOST_SECONDS), whole(c, "block-seconds", 0, MOST_SECONDS),
                whole(c, "onion-flooders", 0, MOST_PEERS), c.getString("tower"), c.getBoolean("kill-hub"));
        refuse(!FloodTower.SETTING.matcher(surroundings.tower).matches(),
                "tower must be none, accepting, stalled or PUBKEY@HOST:PORT, is " + surroundings.tower);
        return new FloodSettings(length, arrival, crowd, amounts, failures, surroundings, c.getLong("seed"), hub(c),
                byName(c));
    }

    /** What each may be, but not beside the others. */
    private void checkTogether() {
        refuse(amounts.sat > crowd.capacitySat / 50, "amount-sat must be at most a fiftieth of capacity-sat");
        refuse(failures.atPayee + failures.atHub + failures.held > 1 + 1e-9,
                "fail-at-payee, fail-at-hub and held are shares of all payments: together 1 at most");
        refuse(surroundings.killHub && (hub.journal == Journal.H2 || hub.running.isPresent()),
                "kill-hub needs hub.journal=postgres, and a hub that the flood starts itself");
        refuse(surroundings.onionFlooders > crowd.idle, "onion-flooders are some of the idle peers: at most "
                + crowd.idle + ", not " + surroundings.onionFlooders);
        refuse(arrival.inTurn && crowd.popularity > 0, "in-turn makes all receivers alike: popularity must be 0");
        refuse(heldBlocks() > MOST_HELD_BLOCKS, "held-seconds must be at most " + MOST_HELD_BLOCKS
                + " times block-seconds: no HTLC may last longer");
        refuse(hub.processes > 1 && hub.journal == Journal.H2, "hub.processes above 1 needs hub.journal=postgres");
        refuse(hub.signers > 0 && hub.running.isPresent(), "a signer is only for a hub that the flood starts itself");
        refuse(hub.signers > 0 && hub.journal == Journal.H2, "a signer needs hub.journal=postgres");
    }

    private static void refuse(boolean wrong, String why) {
        if (wrong) {
            throw new IllegalArgumentException(why);
        }
    }

    private static Hub hub(Config c) {
        List<String> jvm = Arrays.stream(c.getString("hub.jvm").split(" ")).filter(word -> !word.isBlank()).toList();
        return new Hub(choice(c, "hub.journal", Journal.class), whole(c, "hub.processes", 1, 9),
                c.getBoolean("hub.wired"), jvm, choice(c, "hub.chain", Chain.class), launcher(c), running(c),
                c.getString("hub.settings"),
                whole(c, "hub.signers", 0, 2), c.getString("hub.signer-settings"));
    }

    private static Optional<Path> launcher(Config config) {
        Optional<Path> launcher = Optional.of(config.getString("hub.launcher")).filter(name -> !name.isEmpty())
                .map(Path::of);
        launcher.ifPresent(file -> refuse(!Files.isRegularFile(file) || !Files.isExecutable(file),
                "hub.launcher must be the bin/hub of a checkout or a distribution, is " + file));
        return launcher;
    }

    private static Optional<Running> running(Config config) {
        String address = config.getString("hub.address");
        long pid = range(config, "hub.pid", 0, Integer.MAX_VALUE);
        if (address.isEmpty()) {
            refuse(pid > 0, "hub.pid is that of a node that runs, and needs hub.address");
            return Optional.empty();
        }
        int at = address.indexOf('@');
        if (at < 1) {
            throw new IllegalArgumentException("hub.address must be NODEID@HOST:PORT, is " + address);
        }
        refuse(config.getString("hub.chain-url").isEmpty() || config.getString("hub.cookie-file").isEmpty(),
                "hub.address needs hub.chain-url and hub.cookie-file too: where its bitcoind is");
        refuse(pid > 0 && ProcessHandle.of(pid).isEmpty(), "hub.pid: there is no process " + pid);
        return Optional.of(new Running(PublicKey.fromHex(address.substring(0, at)),
                socket("hub.address", address.substring(at + 1)), socket("hub.rpc", config.getString("hub.rpc")),
                Path.of(config.getString("hub.data-folder")), URI.create(config.getString("hub.chain-url")),
                Path.of(config.getString("hub.cookie-file")), pid > 0 ? OptionalLong.of(pid) : OptionalLong.empty()));
    }

    private static InetSocketAddress socket(String name, String address) {
        int colon = address.lastIndexOf(':');
        if (colon < 1 || !address.substring(colon + 1).matches("[0-9]{1,5}")) {
            throw new IllegalArgumentException(name + " must have HOST:PORT, has " + address);
        }
        return new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    }

    private static Map<String, Object> byName(Config config) {
        Map<String, Object> values = new TreeMap<>();
        config.entrySet().forEach(entry -> values.put(entry.getKey(), entry.getValue().unwrapped()));
        return values;
    }

    private static int whole(Config config, String name, int least, int most) {
        return (int) range(config, name, least, most);
    }

    private static long range(Config config, String name, long least, long most) {
        long value = config.getLong(name);
        if (value < least || value > most) {
            throw new IllegalArgumentException(name + " must be " + least + " to " + most + ", is " + value);
        }
        return value;
    }

    private static double number(Config config, String name, double most) {
        double value = config.getDouble(name);
        if (!(value >= 0 && value <= most)) {
            throw new IllegalArgumentException(name + " must be 0 to " + most + ", is " + value);
        }
        return value;
    }

    private static <E extends Enum<E>> E choice(Config config, String name, Class<E> type) {
        String value = config.getString(name);
        return Arrays.stream(type.getEnumConstants()).filter(one -> one.name().equalsIgnoreCase(value)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " must be one of "
                        + Arrays.toString(type.getEnumConstants()).toLowerCase(Locale.ROOT) + ", is "
                        + value));
    }
}
