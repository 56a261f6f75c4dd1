package lnhub.house;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.fsm.Channel;
import lnhub.protocol.claims.ClaimSigner;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.signer.NodeSigner;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.transactions.ChannelKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No code under a channel's {@code decide} or {@code apply} can reach a signature or a secret of ours. It follows each
 * call and method reference in {@code protocol}, into every implementation there.
 */
@Tag("ci")
class SigningBoundaryTest {
    private static final Path PROTOCOL = Repository.ROOT.resolve("protocol/target/classes");
    private static final Set<String> HOLDERS_OF_SECRETS = Stream.of(LocalChannelSigner.class, ClaimSigner.class,
            ChannelKeys.class, NodeSigner.class, LocalNodeSigner.class, NodeKeys.class, NodeSeed.class,
            SignerAnswer.Revocation.class, SignerAnswer.Signatures.class).map(Class::getName)
            .collect(Collectors.toSet());

    @TempDir
    Path folder;

    @Test
    void decideAndApplyReachNeither() {
        JavaClasses classes = new ClassFileImporter().importPath(PROTOCOL);
        Set<JavaCodeUnit> reached = reachable(Stream.concat(methods(classes.get(Channel.class), "decide"),
                methods(classes.get(ChannelState.class), "apply")));

        assertThat(reached).map(unit -> unit.getOwner().getSimpleName()).contains("CommitmentDance", "LegacyClose",
                "SpliceSigning", "SweepRequests", "Announcing", "SpliceTransitions", "KnownKeys");
        assertThat(forbidden(reached)).isEmpty();
    }

    /** The search does not enter the signer's own implementation of it, which only tests and queries use. */
    @Test
    void theKeysOfADecisionArePublic() {
        assertThat(List.of(ChannelPublicKeys.class.getMethods()))
                .map(method -> method.getGenericReturnType().getTypeName()).containsOnly(PublicKey.class.getName(),
                        Basepoints.class.getName(), "java.util.Optional<java.lang.String>");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "return lnhub.protocol.crypto.Secp256k1.sign(null, null);",
        "return ((lnhub.protocol.signer.LocalChannelSigner) keys).commitmentSecret(1);",
        "return ((lnhub.protocol.claims.ClaimTransaction) keys).signed(null);",
        "java.util.function.Supplier<Object> later = ((lnhub.protocol.transactions.ChannelKeys) keys)::funding;"
                + " return later;",
        "return java.util.Optional.of(keys).map(it -> ((lnhub.protocol.signer.NodeSigner) it).signBytes(null));"})
    void aPlantedCallIsFound(String body) {
        assertThat(Planted.compile(Map.of("lnhub.protocol.Fault", "package lnhub.protocol; class Fault {"
                + " Object decide(Object keys) { return step(keys); } Object step(Object keys) { " + body + " } }"),
                folder)).isEmpty();
        JavaClass fault = new ClassFileImporter().importPaths(PROTOCOL, folder).get("lnhub.protocol.Fault");

        assertThat(forbidden(reachable(methods(fault, "decide")))).isNotEmpty();
    }

    private static List<String> forbidden(Set<JavaCodeUnit> reached) {
        return reached.stream().filter(unit -> HOLDERS_OF_SECRETS.contains(unit.getOwner().getName())
                || unit.getOwner().isEquivalentTo(Secp256k1.class) && unit.getName().startsWith("sign"))
                .map(JavaCodeUnit::getFullName).toList();
    }

    private static Stream<JavaCodeUnit> methods(JavaClass type, String name) {
        return type.getCodeUnits().stream().filter(unit -> unit.getName().equals(name));
    }

    private static Set<JavaCodeUnit> reachable(Stream<JavaCodeUnit> roots) {
        Set<JavaCodeUnit> reached = new HashSet<>();
        Deque<JavaCodeUnit> open = roots.collect(Collectors.toCollection(ArrayDeque::new));
        while (!open.isEmpty()) {
            JavaCodeUnit unit = open.remove();
            if (unit.getOwner().getName().startsWith("lnhub.") && reached.add(unit)) {
                unit.getCallsFromSelf().forEach(call -> call.getTarget().resolveMember().ifPresent(open::add));
                unit.getCodeUnitReferencesFromSelf().forEach(to -> to.getTarget().resolveMember().ifPresent(open::add));
                overrides(unit).forEach(open::add);
            }
        }
        return reached;
    }

    private static Stream<JavaCodeUnit> overrides(JavaCodeUnit unit) {
        boolean ofKeys = unit.getOwner().isEquivalentTo(ChannelPublicKeys.class);
        return unit.isConstructor() ? Stream.empty() : unit.getOwner().getAllSubclasses().stream()
                .filter(type -> !ofKeys || !type.isEquivalentTo(LocalChannelSigner.class))
                .flatMap(type -> methods(type, unit.getName()))
                .filter(override -> override.getRawParameterTypes().equals(unit.getRawParameterTypes()));
    }
}
