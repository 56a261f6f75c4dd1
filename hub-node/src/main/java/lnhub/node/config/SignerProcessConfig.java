package lnhub.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigUtil;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.signer.store.Database;
import lnhub.node.wallet.Addresses;
import lnhub.protocol.signer.rules.SignerPolicy;
import lnhub.protocol.units.Bytes;

/**
 * The settings of a signer's process, read and checked. {@link #text} says what each means.
 *
 * @param folder where the file of settings is, with the seed and the certificates
 * @param warnings what the operator should change, although it refuses no start
 */
public record SignerProcessConfig(Path folder, Networks network, Optional<Path> passphraseFile,
        InetSocketAddress listen, Database database, BitcoindConfig chain, int buriedDepth, SignerPolicy policy,
        String logLevel, List<String> warnings) {

    public static final int PORT = 9738;

    private static final String ROOT = "signer";
    private static final long MAX_SAT = 21_000_000L * 100_000_000L;
    /** The penalty is due after a quarter of the delay, and a breach is seen only once it is buried. */
    private static final int DELAY_PER_DEPTH = 4;

    /** What differs from one new signer to the next. */
    public record First(String network, String host, int port, String databaseUrl, String rpcUrl, String cookieFile,
            String chainUser, String passphraseFile) {

        private static final First DEFAULTS = new First("regtest", "127.0.0.1", PORT, "", "", "", "", "");

        /** @throws IllegalArgumentException when a start would refuse one of these values */
        public SignerProcessConfig checked(Path folder) {
            return of(folder, ConfigFactory.parseString(text(this),
                    ConfigParseOptions.defaults().setOriginDescription("the settings for these options")));
        }
    }

    /** As {@code hub.network} names it. */
    public String networkName() {
        return network.name().toLowerCase(Locale.ROOT);
    }

    /** A commented file with every setting. Those that a file leaves out have the values that stand here. */
    public static String text(First first) {
        return """
                # The signer reads this file when it starts. Its seed and certificates are in the same folder.
                signer {
                  # mainnet, testnet, testnet4, signet or regtest
                  network = %s
                  # Where the hub's processes connect. A standby is a copy of this folder with another address here.
                  listen { host = %s, port = %s }
                  # The passphrase of an encrypted seed. Empty: the systemd credential seed-passphrase, or the terminal.
                  seed.passphrase-file = %s

                  # The signer's own PostgreSQL, as jdbc:postgresql://host:port/name; the hub must have no login there.
                  # Empty: H2 in this folder, which is for trials and allows no standby.
                  database { url = %s, user = "signer", password = "", password = ${?HUB_SIGNER_DATABASE_PASSWORD} }

                  # The signer's own bitcoind, which may be pruned. Empty rpc-url: this machine, at the network's usual
                  # port. For a login instead of the cookie, empty cookie-file and set user.
                  chain {
                    rpc-url = %s
                    cookie-file = %s
                    user = %s, password = "", password = ${?HUB_CHAIN_PASSWORD}
                  }
                  # With so many confirmations a block is final. A deeper reorganisation stops the signer.
                  buried-depth = 3

                  # What payments, withdrawals and other losses may take in 24 hours.
                  daily-budget-sat = 5000000
                  # The same for the fees of on-chain transactions.
                  daily-fee-budget-sat = 1000000
                  # All forwards that are pending at one time.
                  max-in-flight-sat = 100000000
                  # For each channel: HTLCs too small for an output, and the fee of its close.
                  max-dust-exposure-sat = 50000
                  max-close-fee-sat = 100000
                  # The least time, in blocks, that a channel leaves to punish a breach.
                  min-to-self-delay = 144
                  # What goes to these addresses counts against no budget.
                  allowed-addresses = []

                  log.level = info
                }
                """.formatted(quoted(first.network), quoted(first.host), first.port, quoted(first.passphraseFile),
                quoted(first.databaseUrl), quoted(first.rpcUrl), quoted(first.cookieFile), quoted(first.chainUser));
    }

    private static String quoted(String value) {
        return ConfigUtil.quoteString(value);
    }

    /** @throws IllegalArgumentException naming the setting that is wrong or unknown, and what is allowed */
    public static SignerProcessConfig read(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException(file + " does not exist: name the signer's settings with --config");
        }
        List<String> misread = new ArrayList<>(UnquotedValues.misread(file, ConfigText.read(file)).toList());
        try {
            Config own = ConfigFactory.parseFile(file.toFile(),
                    ConfigParseOptions.defaults().setAllowMissing(false).setIncluder(new Includes(misread::add)));
            if (!misread.isEmpty()) {
                throw new IllegalArgumentException(String.join("\n", misread));
            }
            return of(file.toAbsolutePath().normalize().getParent(), own);
        } catch (ConfigException unreadable) {
            throw ConfigText.unreadable(file, unreadable.getMessage());
        }
    }

    private static SignerProcessConfig of(Path folder, Config own) {
        Config defaults = ConfigFactory.parseString(text(First.DEFAULTS),
                ConfigParseOptions.defaults().setOriginDescription("the default")).resolve();
        Config all = own.withFallback(defaults).resolve();
        all.entrySet().stream().filter(setting -> !defaults.hasPath(setting.getKey())).findFirst()
                .ifPresent(unknown -> {
                    throw new IllegalArgumentException(unknown.getKey() + " is not a setting of the signer ("
                            + unknown.getValue().origin().description() + ")");
                });
        Settings signer = Settings.at(all, ROOT);
        String name = signer.oneOf("network", NodeConfig.BITCOIN_RPC_PORTS.keySet());
        Networks network = Networks.of(name);
        Database database = database(signer.section("database"), folder);
        int buriedDepth = (int) signer.integer("buried-depth", 1, 100);
        return new SignerProcessConfig(folder, network, NodeConfig.file(signer.section("seed"), "passphrase-file"),
                NodeConfig.address(signer.section("listen")), database, chain(signer.section("chain"), name),
                buriedDepth, policy(signer, network, buriedDepth),
                signer.section("log").parsed("level", LogLevels.ALLOWED, LogLevels::checked),
                network.isMainnet() && !database.isPostgresql() ? List.of("signer.database.url is empty, and H2 can"
                        + " forget what it has stored when the power fails: the signer could then sign a revoked"
                        + " commitment. Use PostgreSQL on mainnet") : List.of());
    }

    private static Database database(Settings database, Path folder) {
        return database.text("url").isEmpty() ? Database.h2(folder)
                : new Database(JournalUrl.read(database), database.text("user"), database.text("password"));
    }

    private static BitcoindConfig chain(Settings chain, String network) {
        return Networks.of(network).chainConfig(NodeConfig.rpcUrl(chain, network), NodeConfig.cookieFile(chain),
                chain.text("user"), chain.text("password"));
    }

    private static SignerPolicy policy(Settings signer, Networks network, int buriedDepth) {
        Addresses addresses = new Addresses(network.bitcoin());
        Set<Bytes> allowed = new HashSet<>();
        for (String address : signer.texts("allowed-addresses")) {
            try {
                allowed.add(addresses.script(address));
            } catch (IllegalArgumentException wrong) {
                throw signer.wrong("allowed-addresses", "a list of addresses (" + address + " is " + wrong.getMessage()
                        + ")");
            }
        }
        return new SignerPolicy(network.chainHash(), signer.integer("daily-budget-sat", 0, MAX_SAT),
                signer.integer("daily-fee-budget-sat", 0, MAX_SAT), signer.integer("max-in-flight-sat", 0, MAX_SAT),
                signer.integer("max-dust-exposure-sat", 0, MAX_SAT), signer.integer("max-close-fee-sat", 0, MAX_SAT),
                (int) signer.integer("min-to-self-delay", (long) DELAY_PER_DEPTH * buriedDepth, 2016),
                Set.copyOf(allowed));
    }
}
