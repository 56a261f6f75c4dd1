package lnhub.actors.tower;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import lnhub.actors.signer.RemoteSigner;
import lnhub.actors.signer.Signers;
import lnhub.persistence.tables.TowerBacklog.Row;
import lnhub.protocol.claims.ClaimSigner;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.crypto.XChaCha20Poly1305;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.SignerRequest.SignJustice;
import lnhub.protocol.tower.Breach;
import lnhub.protocol.tower.JusticeBlob;
import lnhub.protocol.tower.JusticeTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.MalformedMessage;

/** Signs the justice transactions of states in the backlog. It may block, and is used by one thread. */
final class JusticeSigner {
    private static final int KEPT_SIGNERS = 4_096;
    private static final long SCRIPT_WITHIN_SECONDS = 30;
    /** The tower is connected meanwhile, and lnd's hangs up after 15 s of silence. */
    private static final long SIGNED_WITHIN_SECONDS = 10;

    private final Watchtowers.Node node;
    /** To derive a channel's keys takes longer than to sign. */
    private final LinkedHashMap<ChannelRef, ClaimSigner> signers = new LinkedHashMap<>();
    /** A tower sees it only after a breach, so one serves all channels. */
    private Optional<Bytes> sweepScript = Optional.empty();

    /**
     * @param dust    states whose justice transaction would leave dust
     * @param refusal of a state that is in neither of the two
     */
    record Signed(SequencedMap<Row, JusticeBlob> blobs, List<Row> dust, Optional<SignerAnswer.Refused> refusal) {
    }

    JusticeSigner(Watchtowers.Node node) {
        this.node = node;
    }

    boolean isAway() {
        return node.signers() instanceof Signers.Remote(RemoteSigner remote) && remote.status().isEmpty();
    }

    /** @throws RuntimeException when the wallet or the signer does not answer */
    Signed sign(List<Row> rows, int feeratePerKw) {
        if (sweepScript.isEmpty()) {
            sweepScript = Optional.of(node.sweepScript().get().toCompletableFuture().copy()
                    .orTimeout(SCRIPT_WITHIN_SECONDS, TimeUnit.SECONDS).join());
        }
        Map<Boolean, List<Row>> byWorth = rows.stream().collect(Collectors.partitioningBy(row ->
                JusticeTransaction.of(breach(row), sweepScript.get(), feeratePerKw).isPresent()));
        List<Row> wanted = byWorth.get(true);
        SequencedMap<Row, JusticeBlob> blobs = new LinkedHashMap<>();
        Optional<SignerAnswer.Refused> refusal = Optional.empty();
        switch (node.signers()) {
            case Signers.Local local -> wanted.forEach(row ->
                    blobs.put(row, blob(row, feeratePerKw, signer(row.state().channel(), local))));
            case Signers.Remote(RemoteSigner remote) -> {
                Map<Row, SignerAnswer> answers = ask(remote, wanted, feeratePerKw);
                for (Row row : wanted) {
                    switch (answers.get(row)) {
                        case SignerAnswer.Signatures(List<Signature> signed) ->
                                blobs.put(row, blob(row, feeratePerKw, (_, input) -> signed.get(input)));
                        case SignerAnswer.Refused refused -> refusal = Optional.of(refused);
                        default -> throw new IllegalStateException("the signer has answered with no signature");
                    }
                }
            }
        }
        return new Signed(blobs, byWorth.get(false), refusal);
    }

    /** All channels are asked at once, each for all its states. */
    private Map<Row, SignerAnswer> ask(RemoteSigner remote, List<Row> rows, int feeratePerKw) {
        Map<Row, CompletableFuture<SignerAnswer>> asked = new HashMap<>();
        rows.stream().collect(Collectors.groupingBy(row -> row.state().channel())).forEach((channel, states) -> {
            CompletableFuture<List<SignerAnswer>> answers = remote.ask(channel, states.stream()
                    .<SignerRequest>map(row -> new SignJustice(breach(row), sweepScript.get(), feeratePerKw)).toList())
                    .orTimeout(SIGNED_WITHIN_SECONDS, TimeUnit.SECONDS);
            IntStream.range(0, states.size())
                    .forEach(index -> asked.put(states.get(index), answers.thenApply(all -> all.get(index))));
        });
        return rows.stream().collect(Collectors.toMap(row -> row, row -> asked.get(row).join()));
    }

    private ClaimSigner signer(ChannelRef channel, Signers.Local local) {
        if (signers.size() > KEPT_SIGNERS) {
            signers.pollFirstEntry();
        }
        return signers.computeIfAbsent(channel, local::channel);
    }

    private JusticeBlob blob(Row row, int feeratePerKw, ClaimSigner signer) {
        return JusticeBlob.of(breach(row), sweepScript.get(), feeratePerKw, signer,
                node.secrets().next().toBytes().slice(0, XChaCha20Poly1305.NONCE_SIZE)).orElseThrow();
    }

    /** A validating signer leaves our own balance out (see {@link SignJustice}): the channel sweeps that itself. */
    private Breach breach(Row row) {
        try {
            Breach breach = Breach.decode(row.state().breach());
            return node.signers() instanceof Signers.Remote ? breach.withoutOurOutput() : breach;
        } catch (MalformedMessage damaged) {
            throw new IllegalStateException("a row of tower_backlog cannot be read: " + damaged.getMessage(), damaged);
        }
    }
}
