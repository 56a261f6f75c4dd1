package lnhub.house;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Dependencies point one way, and protocol and routing are pure. */
@Tag("ci")
class ArchitectureTest {
    private static final List<String> SIGNER = List.of("hub-node/src/main/java/lnhub/node/signer/",
            "protocol/src/main/java/lnhub/protocol/signer/rules/");
    private static JavaClasses classes;

    @TempDir
    Path folder;

    @BeforeAll
    static void read() {
        List<Path> folders = Repository.MODULES.stream()
                .map(module -> Repository.ROOT.resolve(module).resolve("target/classes")).toList();
        classes = new ClassFileImporter().importPaths(folders);
        assertThat(Architecture.MAY_USE.keySet()).allSatisfy(module ->
                assertThat(classes).anyMatch(type -> type.getPackageName().startsWith("lnhub." + module)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"protocol", "routing", "persistence", "actors", "ops", "node"})
    void aModuleUsesOnlyWhatIsBelowIt(String module) {
        Architecture.dependencies(module).check(classes);
    }

    @ParameterizedTest
    @CsvSource({
        "protocol, lnhub.routing.graph.Graph",
        "routing, lnhub.persistence.kryo.KryoRegistry",
        "persistence, lnhub.routing.graph.Graph",
        "actors, lnhub.ops.api.ApiServer",
        "ops, lnhub.persistence.kryo.KryoRegistry",
        "ops, lnhub.node.HubNode"})
    void aModuleThatUsesMoreIsFound(String module, String above) {
        assertFound(Architecture.dependencies(module), module, "Object f(" + above + " x) { return x; }");
    }

    @ParameterizedTest
    @ValueSource(strings = {"protocol", "routing"})
    void aPureModuleUsesNoOtherLibraries(String module) {
        Architecture.libraries(module).check(classes);
        assertFound(Architecture.libraries(module), module, "akka.actor.ActorRef actor;");
        assertFound(Architecture.libraries(module), module, "org.slf4j.Logger log;");
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "node.sandbox"})
    void theNodeHasNoCyclesOfPackages(String packages) {
        Architecture.packagesWithoutCycles(packages).check(classes);
    }

    @Test
    void theNodeDoesNotUseTheSandbox() {
        Architecture.sandbox().check(classes);
        assertFound(Architecture.sandbox(), "node", "lnhub.node.sandbox.chain.RegtestChain chain;");
    }

    @Test
    void theSignerUsesOnlyWhatAnAuditorReads() {
        Architecture.signer().check(classes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"akka.actor.ActorRef", "com.esotericsoftware.kryo.Kryo", "lnhub.ops.api.ApiServer",
        "com.zaxxer.hikari.HikariDataSource", "lnhub.persistence.journal.JournalConfig", "lnhub.node.HubNode",
        "lnhub.actors.signer.RemoteSigner", "lnhub.node.signer.client.SignerClient"})
    void aSignerThatUsesMoreIsFound(String type) {
        assertFound(Architecture.signer(), "node.signer", type + " more;");
    }

    @Test
    void theSignersOwnCodeHasFewerThanSixThousandLines() {
        for (String part : SIGNER) {
            assertThat(Repository.SOURCES).anyMatch(source -> source.path().startsWith(part));
        }
        assertThat(Repository.SOURCES.stream().filter(source -> SIGNER.stream().anyMatch(source.path()::startsWith))
                .filter(source -> !source.folder().endsWith("/signer/client"))
                .mapToLong(source -> source.text().lines().count()).sum()).isLessThan(6_000);
    }

    @Test
    void protocolAndRoutingArePure() {
        Architecture.pureTypes().check(classes);
        Architecture.pureCalls().check(classes);
        Architecture.threadLocals().check(classes);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "java.io.File file;",
        "java.net.Socket socket;",
        "Object f() throws Exception { return java.nio.file.Files.readString(null); }",
        "java.sql.Connection connection;",
        "Object f() { return new Thread(() -> { }); }",
        "java.util.concurrent.Executor executor;",
        "java.util.concurrent.ConcurrentHashMap<String, String> shared;",
        "java.time.Clock clock;",
        "Object f(java.util.Random random) { return random; }",
        "java.security.SecureRandom[] random;"})
    void anImpureTypeIsFound(String member) {
        assertFound(Architecture.pureTypes(), "protocol", member);
        assertFound(Architecture.pureTypes(), "routing", member);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "System.currentTimeMillis()",
        "System.nanoTime()",
        "java.time.Instant.now()",
        "java.time.LocalDate.now()",
        "Math.random()",
        "java.util.UUID.randomUUID()",
        "System.getenv(\"HOME\")",
        "System.out",
        "java.net.InetAddress.getByName(\"localhost\")"})
    void aQuestionToTheWorldIsFound(String expression) {
        assertFound(Architecture.pureCalls(), "routing", "Object f() throws Exception { return " + expression + "; }");
    }

    @Test
    void onlyPrivateThreadLocalsAreAllowed() {
        assertFound(Architecture.threadLocals(), "protocol", "static final ThreadLocal<String> SHARED = null;");
        assertFound(Architecture.threadLocals(), "protocol", "private final ThreadLocal<String> mine = null;");
    }

    @Test
    void onlyCommandsSpeakToTheTerminal() {
        Architecture.terminal().check(classes);
        assertFound(Architecture.terminal(), "actors", "void f() { System.out.println(1); }");
        assertFound(Architecture.terminal(), "actors", "void f() { System.exit(1); }");
        assertFound(Architecture.terminal(), "actors", "void f(Exception e) { e.printStackTrace(); }");
    }

    @Test
    void thereIsOneWayToLog() {
        Architecture.logging().check(classes);
        assertFound(Architecture.logging(), "ops", "java.util.logging.Logger log;");
    }

    @ParameterizedTest
    @ValueSource(strings = {"protocol", "routing", "actors"})
    void packagesDoNotUseEachOther(String module) {
        Architecture.packagesWithoutCycles(module).check(classes);
        String a = "lnhub." + module + ".a";
        String b = "lnhub." + module + ".b";
        String usesA = "package " + b + "; public class B { public " + a + ".A a; }";
        compile(Map.of(b + ".B", usesA, a + ".A", "package " + a + "; public class A { public Object b; }"));
        assertThat(findings(Architecture.packagesWithoutCycles(module))).isEmpty();
        compile(Map.of(b + ".B", usesA, a + ".A", "package " + a + "; public class A { public " + b + ".B b; }"));
        assertThat(findings(Architecture.packagesWithoutCycles(module))).isNotEmpty();
    }

    @Test
    void aCycleWithTheModulesOwnPackageIsFound() {
        compile(Map.of("lnhub.routing.A", "package lnhub.routing; public class A { public lnhub.routing.b.B b; }",
                "lnhub.routing.b.B", "package lnhub.routing.b; public class B { public lnhub.routing.A a; }"));
        assertThat(findings(Architecture.packagesWithoutCycles("routing"))).isNotEmpty();
    }

    private void assertFound(ArchRule rule, String module, String member) {
        String name = "lnhub." + module + ".planted.Fault";
        compile(Map.of(name, "package lnhub." + module + ".planted; class Fault { " + member + " }"));
        assertThat(findings(rule)).as(member).isNotEmpty();
    }

    private void compile(Map<String, String> sources) {
        assertThat(Planted.compile(sources, folder)).as("errors in the planted source").isEmpty();
    }

    private List<String> findings(ArchRule rule) {
        return rule.allowEmptyShould(true).evaluate(new ClassFileImporter().importPath(folder)).getFailureReport()
                .getDetails();
    }
}
