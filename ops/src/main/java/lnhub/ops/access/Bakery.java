package lnhub.ops.access;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import lnhub.ops.lnrpc.MacaroonId;
import lnhub.ops.lnrpc.Op;
import lnhub.protocol.units.Bytes;

/**
 * Makes macaroons and checks them. As in lnd's, the identifier says which root key has signed it and what it allows, so
 * nothing is stored for each. Refusals are in lnd's words, which clients compare.
 */
public final class Bakery {
    /** The first byte of an identifier, before the message. */
    private static final byte IDENTIFIER_VERSION = 3;
    private static final int NONCE_BYTES = 16;
    /** Each is an HMAC, before it is known whether anybody has signed them. */
    private static final int MAX_CAVEATS = 64;

    private final RootKeys keys;
    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();

    Bakery(RootKeys keys, InstantSource clock) {
        this.keys = keys;
        this.clock = clock;
    }

    /** The keys that it signs with. */
    public RootKeys keys() {
        return keys;
    }

    /** @param rootKeyId when that is deleted the macaroon ends to hold */
    public Macaroon bake(long rootKeyId, Collection<Permission> permissions) throws IOException {
        Map<String, Set<String>> actions = new TreeMap<>();
        permissions.forEach(permission ->
                actions.computeIfAbsent(permission.entity(), entity -> new TreeSet<>()).add(permission.action()));
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        var id = MacaroonId.newBuilder().setNonce(ByteString.copyFrom(nonce))
                .setStorageId(ByteString.copyFromUtf8(Long.toUnsignedString(rootKeyId)));
        actions.forEach((entity, each) -> id.addOps(Op.newBuilder().setEntity(entity).addAllActions(each)));
        ByteString identifier = ByteString.copyFrom(new byte[] {IDENTIFIER_VERSION}).concat(id.build().toByteString());
        return Macaroon.create(keys.use(rootKeyId), "lnd", Bytes.wrap(identifier.toByteArray()));
    }

    /**
     * Returns when the macaroon is ours, its caveats hold, and it allows either all that is needed or this very call.
     *
     * @param encoded    in the binary format
     * @param fullMethod with a slash before it
     * @throws StatusRuntimeException UNAUTHENTICATED or PERMISSION_DENIED
     */
    public Grant check(byte[] encoded, Collection<Permission> needed, String fullMethod, InetAddress client) {
        Macaroon macaroon;
        MacaroonId id;
        try {
            macaroon = Macaroon.decode(encoded);
            id = id(macaroon);
        } catch (IllegalArgumentException e) {
            throw unauthenticated(e.getMessage());
        }
        if (macaroon.caveats().size() > MAX_CAVEATS) {
            throw unauthenticated("a macaroon may have " + MAX_CAVEATS + " caveats, got " + macaroon.caveats().size());
        }
        String storageId = id.getStorageId().toStringUtf8();
        long keyId = keyId(storageId).orElseThrow(() -> unknownKey(storageId));
        Optional<Integer> generation = keys.generation(keyId);
        if (!macaroon.isSignedWith(keys.key(keyId, generation.orElseThrow(() -> unknownKey(storageId))))) {
            throw unauthenticated("verification failed: signature mismatch after caveat verification");
        }
        macaroon.caveats().stream().flatMap(caveat -> Caveats.broken(caveat, clock.instant(), client).stream())
                .findFirst().ifPresent(broken -> {
                    throw unauthenticated(broken);
                });
        Set<Permission> allowed = allowed(id);
        if (!allowed.containsAll(needed) && !allowed.contains(Permission.call(fullMethod))) {
            throw Status.PERMISSION_DENIED.withDescription("permission denied").asRuntimeException();
        }
        return () -> !keys.generation(keyId).equals(generation);
    }

    /**
     * What its identifier says: which key has signed it, and what it allows. Nothing is checked.
     *
     * @throws IllegalArgumentException when nothing of the kind is there
     */
    public static MacaroonId id(Macaroon macaroon) {
        Bytes identifier = macaroon.identifier();
        if (identifier.isEmpty() || identifier.at(0) != IDENTIFIER_VERSION) {
            throw new IllegalArgumentException("invalid ID");
        }
        try {
            return MacaroonId.parseFrom(identifier.slice(1, identifier.length()).unsafeArray());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("invalid ID", e);
        }
    }

    private static StatusRuntimeException unknownKey(String storageId) {
        return unauthenticated("cannot get macaroon: root key with id " + storageId + " doesn't exist");
    }

    private static Optional<Long> keyId(String text) {
        try {
            return Optional.of(Long.parseUnsignedLong(text));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static Set<Permission> allowed(MacaroonId id) {
        Set<Permission> allowed = new HashSet<>();
        id.getOpsList().forEach(op -> op.getActionsList().forEach(action ->
                allowed.add(new Permission(op.getEntity(), action))));
        return allowed;
    }

    static StatusRuntimeException unauthenticated(String why) {
        return Status.UNAUTHENTICATED.withDescription(why).asRuntimeException();
    }
}
