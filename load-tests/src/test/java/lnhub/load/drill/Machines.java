package lnhub.load.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;
import lnhub.node.sandbox.demo.DemoChain;
import lnhub.node.sandbox.processes.HubProcess;

/**
 * Three machines as ops/guide/cluster.md sets them up, each a network namespace with the distribution and a folder from
 * "hub init". The namespace that this runs in is the fourth, with the load balancer, the database and the chain.
 */
final class Machines {
    /** Those of the distribution's haproxy.cfg. */
    static final List<String> HOSTS = List.of("10.0.0.11", "10.0.0.12", "10.0.0.13");
    private static final String BALANCER = "10.0.0.1";
    private static final String USER = "54321";

    private final Path folder;
    private final Path home;
    private final Path passphrase;

    /** @param folder gets the unpacked archive and the data folders */
    Machines(Path archive, Path folder) throws IOException, InterruptedException {
        this.folder = folder;
        this.home = Files.createDirectory(folder.resolve("hub"));
        this.passphrase = Files.writeString(folder.resolve("passphrase"), UUID.randomUUID().toString());
        run("tar", "-xzf", archive.toString(), "-C", home.toString(), "--strip-components=1");
        run("chmod", "a+rx", folder.toString());
        // The names of network namespaces are files, which must not outlive this mount namespace.
        run("mount", "-t", "tmpfs", "none", Files.createDirectories(Path.of("/run/netns")).toString());
        ip("link set lo up", "link add lan type bridge", "address add " + BALANCER + "/24 dev lan", "link set lan up");
        for (int i = 0; i < HOSTS.size(); i++) {
            String name = name(i);
            ip("netns add " + name, "link add " + name + " type veth peer name eth0 netns " + name,
                    "link set " + name + " master lan up", "-n " + name + " link set lo up",
                    "-n " + name + " address add " + HOSTS.get(i) + "/24 dev eth0", "-n " + name + " link set eth0 up");
        }
    }

    private static String name(int index) {
        return "hub" + (index + 1);
    }

    Path dataFolder(int index) {
        return folder.resolve("cluster").resolve(name(index));
    }

    /** Makes the node, and starts HAProxy. That also leads to database and chain, which listen on loopback only. */
    void install(int databasePort, DemoChain chain) throws IOException, InterruptedException {
        Path cookie = Files.copy(chain.cookieFile(), folder.resolve("cookie of the hubs"));
        run(home.resolve("bin/hub").toString(), "init", "--cluster", String.join(",", HOSTS), "--data-folder",
                folder.resolve("cluster").toString(), "--passphrase-file", passphrase.toString(), "--cookie-file",
                cookie.toString(), "--jdbc", "jdbc:postgresql://" + BALANCER + ":5432/hub?sslmode=disable");
        for (int i = 0; i < HOSTS.size(); i++) {
            // The wallet is empty, and on regtest it counts as having the reserve.
            Files.writeString(dataFolder(i).resolve("node.conf"), "hub.chain { rpc-url = \"http://" + BALANCER
                    + ":18443\" }\n", StandardOpenOption.APPEND);
        }
        run("chown", "-R", USER + ":" + USER, folder.resolve("cluster").toString(), cookie.toString(),
                passphrase.toString());
        Path more = Files.writeString(folder.resolve("more.cfg"), """
                listen postgres
                  bind %1$s:5432
                  server only 127.0.0.1:%2$d
                listen chain
                  bind %1$s:18443
                  server only 127.0.0.1:%3$d
                """.formatted(BALANCER, databasePort, chain.rpcUrl().getPort()));
        new ProcessBuilder("haproxy", "-db", "-f", home.resolve("ops/deploy/haproxy.cfg").toString(), "-f",
                more.toString()).inheritIO().start();
    }

    /** As a user who is not root and has no environment. */
    HubProcess start(int index) throws IOException {
        return HubProcess.start(List.of("ip", "netns", "exec", name(index), "setpriv", "--reuid=" + USER,
                "--regid=" + USER, "--clear-groups", "env", "-i", "PATH=/usr/bin:/bin",
                "HUB_JAVA_OPTS=-Xmx512m -XX:TieredStopAtLevel=1 " + HubProcess.COLLECTOR,
                home.resolve("bin/hub").toString(), "start", "--config",
                dataFolder(index).resolve("node.conf").toString()), dataFolder(index));
    }

    private static void ip(String... commands) throws IOException, InterruptedException {
        for (String command : commands) {
            run(("ip " + command).split(" "));
        }
    }

    /** What it prints is not shown: that of "hub init" has the seed. */
    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        assertThat(process.waitFor()).as(String.join(" ", command)).isZero();
    }
}
