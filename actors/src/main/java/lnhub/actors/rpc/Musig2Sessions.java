package lnhub.actors.rpc;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import lnhub.actors.api.Refused;
import lnhub.actors.services.Refusals;
import lnhub.protocol.crypto.Musig2Key;
import lnhub.protocol.crypto.Musig2Session;
import lnhub.protocol.signer.ToolKeys;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The MuSig2 sessions of API clients. They live in this process's memory only: a nonce that was stored or sent to
 * another process could sign twice.
 */
public final class Musig2Sessions {
    static final int MAX_SESSIONS = 10_000;
    static final Duration LIFETIME = Duration.ofHours(1);

    private final ToolKeys keys;
    private final InstantSource clock;
    private final int limit;
    private final SecureRandom random = new SecureRandom();
    /** The oldest first. */
    private final SequencedMap<Bytes32, Open> sessions = new LinkedHashMap<>();

    private record Open(Musig2Session session, Instant expiry) {
    }

    public Musig2Sessions(ToolKeys keys, InstantSource clock) {
        this(keys, clock, MAX_SESSIONS);
    }

    Musig2Sessions(ToolKeys keys, InstantSource clock, int limit) {
        this.keys = keys;
        this.clock = clock;
        this.limit = limit;
    }

    /** @param nonces of other signers, as far as they are known */
    public Musig2Session create(ToolKeys.Locator key, Musig2Key combined, List<Bytes> nonces) {
        byte[] entropy = new byte[Bytes32.SIZE];
        random.nextBytes(entropy);
        Musig2Session session = Refusals.read("all_signer_pubkeys", combined,
                signers -> keys.musig2Session(key, signers, Bytes32.wrap(entropy)));
        Refusals.read("other_signer_public_nonces", nonces, session::registerNonces);
        add(session);
        return session;
    }

    /** Takes one step of a session, and reports its failure as a refusal. */
    public <T> T with(Bytes32 id, Function<Musig2Session, T> step) {
        Musig2Session session = find(id);
        try {
            return step.apply(session);
        } catch (IllegalArgumentException invalid) {
            throw Refusals.invalid(invalid.getMessage());
        } catch (IllegalStateException outOfOrder) {
            throw Refusals.precondition(outOfOrder.getMessage());
        }
    }

    /** Does nothing for a session that has ended. */
    public synchronized void remove(Bytes32 id) {
        Open open = sessions.remove(id);
        if (open != null) {
            open.session.eraseNonce();
        }
    }

    private synchronized void add(Musig2Session session) {
        expire();
        if (sessions.size() >= limit) {
            throw new Refused(Refused.Code.RESOURCE_EXHAUSTED,
                    limit + " MuSig2 sessions are open: end some with MuSig2Cleanup, or wait until they expire");
        }
        sessions.put(session.id(), new Open(session, clock.instant().plus(LIFETIME)));
    }

    private synchronized Musig2Session find(Bytes32 id) {
        expire();
        Open open = sessions.get(id);
        if (open == null) {
            throw Refusals.notFound("session with ID " + id.toHex() + " not found: a session lasts "
                    + LIFETIME.toMinutes() + " minutes at most, and only the process that created it has it");
        }
        return open.session;
    }

    private void expire() {
        while (!sessions.isEmpty() && !clock.instant().isBefore(sessions.firstEntry().getValue().expiry)) {
            remove(sessions.firstEntry().getKey());
        }
    }
}
