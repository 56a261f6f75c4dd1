package lnhub.node.signer.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import lnhub.node.Await;
import lnhub.node.signer.client.SignerClient;
import lnhub.node.signer.store.Database;
import lnhub.node.signer.wire.OperatorCall;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.rules.Outcome;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The hub's requests survive a signer that restarts, freezes or loses its database, and each is charged once. */
@Tag("ci")
class FailoverTest extends SignerFixture {

    @Test
    void pendingRequestsAreSentAgainInOrderAfterARestart() throws IOException {
        Running first = start().serving();
        Relay relay = closing(new Relay(first.port()));
        SignerClient client = connect(relay.address());
        assertGranted(client.ask(reserve(1, 100)));
        relay.silence();
        CompletableFuture<SignerAnswer> repeated = client.ask(reserve(1, 100));
        CompletableFuture<SignerAnswer> abandoned = client.ask(reserve(2, 1));
        CompletableFuture<SignerAnswer> fits = client.ask(reserve(3, POLICY.dailyFeeBudgetSat() - 100));
        relay.switchTo(0);
        first.close();
        Await.until("the signer to be away", () -> client.status().isEmpty());
        CompletableFuture<SignerAnswer> tooMuch = client.ask(reserve(4, 1));
        abandoned.cancel(false);

        Running second = start().serving();
        assertThat(feeBudget(second).usedSat()).isEqualTo(100);
        relay.switchTo(second.port());

        assertGranted(repeated);
        assertGranted(fits);
        assertThat(Await.get(tooMuch)).isInstanceOf(SignerAnswer.Refused.class);
    }

    @Test
    void theStandbyRefusesUntilTheActiveOneStops() throws IOException {
        Running active = start().serving();
        Running standby = start();
        SignerClient client = connect(standby.server().address(), active.server().address());
        assertGranted(client.ask(reserve(1, 100)));
        assertThat(operate(standby, new OperatorCall.GetStatus()).status()).isEmpty();
        assertThatThrownBy(() -> operate(standby, new OperatorCall.Resume())).hasMessageContaining("not the active");

        active.close();

        assertGranted(client.ask(reserve(2, 10)));
        assertThat(feeBudget(standby).usedSat()).isEqualTo(110);
        assertThat(active.chain().closed).hasValue(1);
    }

    @Test
    void aFormerLeaderDoesNotAnswerEvenWhatChangesNothing() throws Exception {
        Running signer = start().serving();
        Decisions term = signer.decisions();

        CompletableFuture<Outcome> answer = term.decide(_ -> {
            execute("UPDATE signer_lease SET holder = 2, version = version + 1");
            return Outcome.granted(List.of());
        });

        assertThatThrownBy(() -> Await.get(answer)).hasMessageEndingWith("no longer the active one");
        assertThat(term.read((_, state) -> state.tip())).isCompletedExceptionally();
        Await.until("the follower to be closed", () -> signer.chain().closed.get() == 1);
    }

    @Test
    void aFailedCommitDropsTheMemory() throws IOException {
        Running signer = start().serving();
        execute("ALTER TABLE signer_log ADD CONSTRAINT refusing CHECK (version < 0)");

        assertThatThrownBy(() -> Await.get(signer.decisions().decide(
                _ -> Outcome.granted(List.of(new Row.Tip(7, Bytes32.ZEROES))))))
                .hasMessageEndingWith("no longer the active one");

        Optional<Row.Tip> tip = Await.get(signer.serving().decisions().read((_, state) -> state.tip()));
        assertThat(tip).isEmpty();
    }

    @Test
    void anotherNodesDatabaseFailsTheStart() throws IOException {
        start();

        assertThatThrownBy(() -> SignerCore.start(new CoreSettings(database, KEYS, "mainnet", POLICY, 0), _ -> null))
                .isInstanceOf(IllegalStateException.class).hasMessageContaining("is that of node " + NODE);
    }

    @Test
    @Tag("proof")
    void aBusySignerIsNotLeft() throws IOException {
        Running signer = start().serving();
        SignerClient client = connect(signer.server().address());
        assertGranted(client.ask(reserve(1, 1)));
        CompletableFuture<Void> release = occupy(signer);
        List<CompletableFuture<SignerAnswer>> answers =
                IntStream.range(0, 2_000).mapToObj(i -> client.ask(reserve(i, 1))).toList();

        assertThat(Await.holds("leaving", Duration.ofSeconds(5), () -> client.status().isEmpty())).isFalse();

        release.complete(null);
        answers.forEach(SignerFixture::assertGranted);
    }

    @Test
    @Tag("proof")
    void onPostgresAnOutagePausesAndTheStandbyReplacesAFrozenSigner() throws IOException {
        int port = closing(EmbeddedPostgres.start()).getPort();
        Relay toDatabase = closing(new Relay(port));
        Running first = start(postgres(toDatabase.address().getPort()), new Chain()).serving();
        Relay toFirst = closing(new Relay(first.port()));
        SignerClient alone = connect(toFirst.address());
        assertGranted(alone.ask(reserve(1, 1)));

        toDatabase.switchTo(0);
        CompletableFuture<SignerAnswer> paused = alone.ask(reserve(2, 10));
        Await.until("the signer to be away", () -> alone.status().isEmpty());
        assertThat(paused).isNotDone();
        toDatabase.switchTo(port);
        assertGranted(paused);

        Running second = start(postgres(port), new Chain());
        SignerClient client = connect(toFirst.address(), second.server().address());
        assertGranted(client.ask(reserve(3, 100)));
        toDatabase.silence();
        toFirst.silence();
        assertGranted(client.ask(reserve(4, 1_000)));
        assertThat(feeBudget(second).usedSat()).isEqualTo(1_111);

        toDatabase.switchTo(port);
        Await.until("the first to stand by", () -> first.core().whyNotServing().orElse("").contains("stands by"));
    }

    private static Database postgres(int port) {
        return new Database("jdbc:postgresql://127.0.0.1:" + port + "/postgres", "postgres", "");
    }

    private void execute(String sql) {
        try (Connection connection = DriverManager.getConnection(database.url(), database.user(), database.password());
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
