package lnhub.node.init;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigUtil;
import java.nio.file.Path;
import java.util.Optional;
import lnhub.node.config.NodeConfig;

/**
 * The commented settings of a new node: those that most operators look at before the first start.
 *
 * @param database   a JDBC URL; without one, H2 where that is allowed
 * @param cookieFile of bitcoind; without one, where bitcoind has it by default
 */
public record FirstSettings(String network, String alias, Optional<String> database, Optional<Path> cookieFile,
        Optional<Path> passphraseFile) {
    private static final String LOCAL_DATABASE = "jdbc:postgresql://127.0.0.1:5432/hub";

    /** The database's URL in the settings; empty for H2. */
    public Optional<String> url(boolean cluster) {
        return cluster || network.equals("mainnet") ? database.or(() -> Optional.of(LOCAL_DATABASE)) : database;
    }

    /** The file of a node that runs on one process. */
    String alone(Path folder) {
        return file(folder, url(false), """
                  # Where peers connect. A public node listens on 0.0.0.0.
                  listen { host = "127.0.0.1", port = 9735 }

                  # The API, over gRPC and REST. Whoever has admin.macaroon has the node's funds.
                  rpc { host = "127.0.0.1", port = 10009 }
                  rest { host = "127.0.0.1", port = 8080 }

                  # /livez and /readyz in plain HTTP, for a load balancer or a monitor.
                  health { enabled = false, host = "127.0.0.1", port = 9737 }
                """);
    }

    /** The file of one process of a cluster. */
    String member(Path folder, ProcessAddress at) {
        return file(folder, url(true), """
                  # Where the load balancer reaches this process: peers, gRPC, REST, and its health checks.
                  listen { host = %1$s, port = %2$s }
                  rpc { host = %1$s, port = %3$s }
                  rest { host = %1$s, port = %4$s }
                  health { enabled = true, host = %1$s, port = %5$s }

                  # The names by which API clients know the load balancer. Never leave this empty behind one.
                  rpc.names = ["localhost"]

                  # Where the other processes reach this one, and how it proves that it is one of them.
                  cluster {
                    enabled = true
                    host = %1$s
                    port = %6$s
                    tls {
                      certificate = ${hub.data-folder}"/%7$s"
                      key = ${hub.data-folder}"/%8$s"
                      authority = ${hub.data-folder}"/%9$s"
                    }
                  }
                """.formatted(quoted(at.host()), at.lightning(), at.grpc(), at.rest(), at.health(), at.cluster(),
                NewFolders.CERTIFICATE, NewFolders.KEY, NewFolders.AUTHORITY));
    }

    private String file(Path folder, Optional<String> url, String addresses) {
        return """
                # Check this file with "hub config check FILE". reference.conf lists all settings and their defaults.
                hub {
                  # mainnet, testnet, testnet4, signet or regtest
                  network = %s

                  # The node's name in gossip, and the addresses that it announces, as "host:port".
                  alias = %s
                  announce-addresses = []

                  # Where the seed is. Change this when you move the folder.
                  data-folder = %s

                  # The passphrase of an encrypted seed. Empty: the systemd credential seed-passphrase, or the terminal.
                  seed.passphrase-file = %s

                %s
                  # bitcoind. Empty rpc-url: this machine, at the network's usual port. For a login instead of the
                  # cookie, remove cookie-file, set user, and put the password in HUB_CHAIN_PASSWORD.
                  chain {
                    rpc-url = ""
                    cookie-file = %s
                  }

                %s
                  # The forwarding fee of channels without a policy of their own.
                  relay { fee-base-msat = 1000, fee-proportional-millionths = 100 }
                }
                """.formatted(quoted(network), quoted(alias), quoted(folder),
                quoted(passphraseFile.map(Path::toString).orElse("")), addresses,
                quoted(cookie()), journal(url));
    }

    private static String journal(Optional<String> url) {
        return url.map(given -> """
                  # The database, which holds the channels. Its password comes from HUB_JOURNAL_PASSWORD.
                  journal { kind = postgres, url = %s, user = "hub" }
                """.formatted(quoted(given))).orElse("""
                  # The database, which holds the channels. H2 is for trials, and cannot be moved to PostgreSQL later:
                  # journal { kind = postgres, url = %s, user = "hub" }
                  journal.kind = h2
                """.formatted(quoted(LOCAL_DATABASE)));
    }

    /** The path of bitcoind's cookie, as the settings have it. */
    public String cookie() {
        return cookieFile.map(Path::toString).orElseGet(this::usualCookie);
    }

    private String usualCookie() {
        return "~/.bitcoin/" + switch (network) {
            case "mainnet" -> "";
            case "testnet" -> "testnet3/";
            default -> network + "/";
        } + ".cookie";
    }

    private static String quoted(Object value) {
        return ConfigUtil.quoteString(value.toString());
    }

    /** @throws IllegalArgumentException when a start would refuse one of these values */
    void check(Path folder) {
        NodeConfig.of(ConfigFactory.parseString(alone(folder),
                        ConfigParseOptions.defaults().setOriginDescription("the settings for these options"))
                .withFallback(ConfigFactory.defaultReference()).resolve());
    }
}
