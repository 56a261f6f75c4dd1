package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Objects;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.api.ApiServer;
import lnhub.ops.api.Rpcs;
import lnhub.ops.service.node.MacaroonService;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which node the verbs speak to, and with which files it lets them in. */
@Tag("proof")
class VerbsAccessTest extends VerbsFixture {
    @Override
    void register(Rpcs rpcs, ServerAccess access) {
        new MacaroonService(access, TestAccess.PROCESS.upgrades()).register(rpcs);
    }

    @Test
    void aMacaroonThatWasBakedOpensWhatItIsFor() throws Exception {
        Path file = folder.resolve("little.macaroon");
        json("bakemacaroon", "info:read", "--root_key_id", "5", "--timeout", "600", "--ip_address", "127.0.0.1",
                "--save_to", file.toString());
        assertThat(Files.size(file)).isPositive();
        json("getinfo", "--macaroonpath", file.toString());
        assertThat(run("listchannels", "--macaroonpath", file.toString())).isEqualTo(1);
        assertThat(err.toString()).contains("permission denied (PERMISSION_DENIED)");
        assertThat(json("listmacaroonids").path("root_key_ids")).hasSize(2);
        assertThat(json("deletemacaroonid", "5").path("deleted").asBoolean()).isTrue();
        assertThat(run("getinfo", "--macaroonpath", file.toString())).isEqualTo(1);
        assertThat(err.toString()).contains("root key with id 5 doesn't exist");
        assertThat(json("listpermissions").path("method_permissions").path("/lnrpc.Lightning/GetInfo")
                .path("permissions").path(0).path("entity").asText()).isEqualTo("info");
        assertThat(run("bakemacaroon", "cake:read")).isEqualTo(1);
        assertThat(err.toString()).contains("invalid permission entity");
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1:8081, http://127.0.0.1:8081", "[0:0:0:0:0:0:0:1]:8081, http://[::1]:8081",
        "0.0.0.0:8081, https://localhost:8081", "192.0.2.1:8081, https://192.0.2.1:8081"})
    void thePagesLinkAllowsNothingButThePage(String rest, String origin) throws Exception {
        Files.writeString(folder.resolve("node.json"),
                "{\"rpc\":\"127.0.0.1:" + server.address().getPort() + "\",\"rest\":\"" + rest + "\"}");
        assertThat(plain("page", "--data-folder", folder.toString())).as(err.toString()).isZero();
        String[] link = out.toString().strip().split("/#macaroon=");
        assertThat(link[0]).isEqualTo(origin);

        assertThat(plain("printmacaroon", link[1])).isZero();
        assertThat(new ObjectMapper().readTree(out.toString()).path("permissions")).extracting(JsonNode::asText)
                .containsExactly("uri:/hubrpc.Page/ChannelTable", "uri:/hubrpc.Page/Overview",
                        "uri:/hubrpc.Page/Story");
        assertThat(run("page")).as("node.json may be another process's").isEqualTo(2);
    }

    @Test
    void noMacaroonIsRotatedWhileThePreviousReleaseMayRun() throws Exception {
        assertThat(run("rotatemacaroons")).isEqualTo(1);
        assertThat(err.toString()).contains("nothing was revoked", "commit-version");
        assertThat(folder.resolve("data/chain/bitcoin/regtest/macaroon-generation")).doesNotExist();
    }

    /** No node is needed for it. */
    @Test
    void aMacaroonIsNarrowedDownAndShown() throws Exception {
        String admin = folder.resolve("data/chain/bitcoin/regtest/admin.macaroon").toString();
        Path late = folder.resolve("late.macaroon");
        assertThat(plain("constrainmacaroon", admin, late.toString(), "--timeout", "600", "--ip_range", "127.0.0.0/8"))
                .as(err.toString()).isZero();
        json("getinfo", "--macaroonpath", late.toString());
        assertThat(plain("constrainmacaroon", late.toString(), "--ip_address", "192.0.2.1")).isZero();
        String elsewhere = out.toString().strip();
        Path file = Files.write(folder.resolve("elsewhere.macaroon"), HexFormat.of().parseHex(elsewhere));
        assertThat(run("getinfo", "--macaroonpath", file.toString())).isEqualTo(1);
        assertThat(err.toString()).contains("macaroon locked to different IP address");

        assertThat(plain("printmacaroon", elsewhere)).isZero();
        JsonNode shown = new ObjectMapper().readTree(out.toString());
        assertThat(shown.path("version").asInt()).isEqualTo(2);
        assertThat(shown.path("root_key_id").asText()).isEqualTo("0");
        assertThat(shown.path("permissions")).extracting(JsonNode::asText).contains("offchain:write");
        assertThat(shown.path("caveats")).hasSize(3).extracting(JsonNode::asText)
                .contains("iprange 127.0.0.0/8", "ipaddr 192.0.2.1");
        assertThat(plain("printmacaroon", "--macaroon_file", admin)).isZero();
        assertThat(out.toString()).contains("\"caveats\": []");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "a condition is missing|",
        "--timeout must be 1 to 2147483647 seconds|--timeout 0",
        "--timeout must be 1 to 2147483647 seconds|--timeout 9223372036854775807",
        "--ip_address must be an IP address|--ip_address localhost",
        "--ip_range must be ADDRESS/BITS|--ip_range 10.0.0.0",
        "--ip_range must be ADDRESS/BITS|--ip_range 10.0.0.0/33",
        "the node knows no conditions of your own|--custom_caveat_name a --custom_caveat_condition b"})
    void whatANodeWouldNotCheckIsNoCondition(String why, String flags) {
        String admin = folder.resolve("data/chain/bitcoin/regtest/admin.macaroon").toString();
        assertThat(plain(("constrainmacaroon " + admin + " " + Objects.toString(flags, "")).strip().split(" ")))
                .isEqualTo(2);
        assertThat(err.toString()).contains(why);
    }

    /** It may be all but the last digit of one. */
    @Test
    void whatIsNoMacaroonIsNotRepeated() {
        assertThat(plain("printmacaroon", "0201036c6e64")).isEqualTo(2);
        assertThat(err.toString()).contains("that is no macaroon: the macaroon is not complete")
                .doesNotContain("0201036c6e64");
        assertThat(plain("printmacaroon", folder.resolve("none").toString())).isEqualTo(2);
        assertThat(err.toString()).contains("the macaroon cannot be read");
        assertThat(plain("printmacaroon")).isEqualTo(2);
    }

    @Test
    void aNodeWithAnotherCertificateIsNotSpokenTo() throws Exception {
        Path other = Files.createDirectory(folder.resolve("other"));
        TestAccess.open(other, "another seed", new TestAccess.Ids());
        assertThat(plain("getinfo", "--data-folder", other.toString(), "--rpcserver",
                "127.0.0.1:" + server.address().getPort())).isEqualTo(1);
        assertThat(err.toString()).contains("does not have the certificate " + other.resolve("tls.cert"));
    }

    /** Where it lets programs of its machine in. */
    @Test
    void noFilesAreNeededForANodeOfThisMachineThatAllowsIt() throws Exception {
        String nowhere = folder.resolve("nowhere").toString();
        assertThat(plain("getinfo", "--data-folder", nowhere, "--rpcserver",
                "127.0.0.1:" + server.address().getPort())).isEqualTo(1);
        assertThat(err.toString()).contains("there is no " + nowhere);
        try (ServerAccess access = TestAccess.open(folder, "seed", new TestAccess.Ids()).plaintextHere(true);
                ApiServer open = serve(access)) {
            assertThat(plain("getinfo", "--data-folder", nowhere, "--rpcserver",
                    "127.0.0.1:" + open.address().getPort())).as(err.toString()).isZero();
        }
    }

    @Test
    void aNodeThatIsNotThereIsSaid() throws Exception {
        int port;
        try (ApiServer stopped = TestAccess.serve(new Rpcs(), folder)) {
            port = stopped.address().getPort();
        }
        assertThat(plain("getinfo", "--lnddir", folder.toString(), "--rpcserver", "127.0.0.1:" + port)).isEqualTo(1);
        assertThat(err.toString()).contains("no node answers at 127.0.0.1:" + port);
    }
}
