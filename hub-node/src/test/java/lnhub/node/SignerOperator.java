package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import lnhub.node.command.HubCommand;
import lnhub.node.config.SignerProcessConfig;
import lnhub.node.sandbox.processes.FreePort;
import lnhub.node.signersetup.RunningSigner;
import lnhub.node.signersetup.SignerFolder;

/** Types "hub signer" commands, and runs that signer in this process. */
final class SignerOperator implements AutoCloseable {

    private final TestNetwork network;
    private final SignerFolder folder;
    private final int port;
    private RunningSigner running;

    /** @param name of the signer's folder, beside those of the nodes */
    SignerOperator(TestNetwork network, String name) throws IOException {
        this.network = network;
        this.folder = new SignerFolder(network.folder(name));
        this.port = FreePort.find();
    }

    SignerFolder folder() {
        return folder;
    }

    static Cli.Result run(String line) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status = HubCommand.commandLine(null, null, null).setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true)).execute(("signer " + line).split(" "));
        return new Cli.Result(status, out.toString(), err.toString());
    }

    static String succeed(Cli.Result result) {
        assertThat(result.status()).as("%s", result).isZero();
        return result.out();
    }

    /** For a signer in the folder "signer". @return the settings of its hub, whose alias is "hub" */
    Path init(String hubSettings) throws IOException {
        Config chain = ConfigFactory.parseString(network.chainSettings()).getConfig("chain");
        succeed(run("init --signer-port " + port + " --cookie-file " + chain.getString("cookie-file")
                + " --data-folder " + folder.path().getParent()));
        set("chain.rpc-url = \"" + chain.getString("rpc-url") + "\"");
        return network.configure("hub", hubSettings + "\nsigner.address = \"127.0.0.1:" + port + "\"");
    }

    Cli.Result adopt(Path hubSettings, String more) {
        return run("adopt --config " + hubSettings + " --signer-folder " + folder.path() + " --signer-port " + port
                + more);
    }

    /** @param setting under signer, for the next start */
    void set(String setting) throws IOException {
        Files.writeString(folder.settings(), "signer." + setting + "\n", StandardOpenOption.APPEND);
    }

    Cli.Result tell(String line) {
        return run(line + " --config " + folder.settings());
    }

    JsonNode status() {
        return Cli.json("status", tell("status --json"));
    }

    void start() throws IOException, InterruptedException {
        running = RunningSigner.start(SignerProcessConfig.read(folder.settings()));
        Await.until("the signer to serve", () -> status().path("state").asText().equals("active"));
    }

    void mine(int blocks) {
        network.mine(blocks);
        int buried = network.height() - SignerProcessConfig.read(folder.settings()).buriedDepth() + 1;
        Await.until("the signer to have block " + buried, () -> status().path("height").asInt() == buried);
    }

    void stop() throws IOException {
        if (running != null) {
            running.close();
            running = null;
        }
    }

    @Override
    public void close() throws IOException {
        stop();
    }
}
