package lnhub.ops.access;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/** Lets a call through only with a macaroon that allows it. */
public final class AccessCheck implements ServerInterceptor {
    /** A macaroon in hexadecimal. */
    public static final Metadata.Key<String> MACAROON = Metadata.Key.of("macaroon", Metadata.ASCII_STRING_MARSHALLER);
    /** Who has asked the gateway; no other client of the same process is listened to. */
    public static final Metadata.Key<String> BEHIND_GATEWAY =
            Metadata.Key.of("hub-behind-gateway", Metadata.ASCII_STRING_MARSHALLER);

    /** Who has made the call that is being answered. */
    public static final Context.Key<InetAddress> CLIENT = Context.key("client");
    /** What has allowed that call. */
    public static final Context.Key<Grant> GRANT = Context.key("grant");

    private final Bakery bakery;

    public AccessCheck(Bakery bakery) {
        this.bakery = bakery;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
            ServerCallHandler<Q, A> next) {
        InetAddress client = client(call, headers);
        Grant grant;
        try {
            grant = check(call, headers, client);
        } catch (StatusRuntimeException refused) {
            call.close(refused.getStatus(), new Metadata());
            return new ServerCall.Listener<>() { };
        }
        return Contexts.interceptCall(Context.current().withValues(CLIENT, client, GRANT, grant), call, headers, next);
    }

    /** Whether this call is let through, and would not be for everybody. */
    public boolean isOfAClient(ServerCall<?, ?> call, Metadata headers) {
        try {
            check(call, headers, client(call, headers));
            return !CallPermissions.of(call.getMethodDescriptor().getFullMethodName()).orElseThrow().isEmpty();
        } catch (StatusRuntimeException refusedLater) {
            return false;
        }
    }

    private Grant check(ServerCall<?, ?> call, Metadata headers, InetAddress client) {
        String method = call.getMethodDescriptor().getFullMethodName();
        Set<Permission> needed = CallPermissions.of(method).orElseThrow(() ->
                Bakery.unauthenticated(method + ": unknown permissions required for method"));
        if (needed.isEmpty() || isPlaintext(call)) {
            return Grant.UNCONDITIONAL;
        }
        List<String> given = new ArrayList<>();
        Iterable<String> all = headers.getAll(MACAROON);
        if (all != null) {
            all.forEach(given::add);
        }
        return bakery.check(onlyOne(given), needed, "/" + method, client);
    }

    /** @throws StatusRuntimeException unless that is one macaroon of ours, whatever it allows */
    public static void requireKnown(Bakery bakery, List<String> given, InetAddress client) {
        bakery.check(onlyOne(given), Set.of(), "", client);
    }

    /** Only who is on this machine gets so far without TLS, and only where that is allowed. */
    private static boolean isPlaintext(ServerCall<?, ?> call) {
        return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress
                && call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION) == null;
    }

    private static byte[] onlyOne(List<String> given) {
        if (given.size() != 1) {
            throw Bakery.unauthenticated("expected 1 macaroon, got " + given.size());
        }
        try {
            return HexFormat.of().parseHex(given.getFirst());
        } catch (IllegalArgumentException e) {
            throw Bakery.unauthenticated("the macaroon must be sent in hexadecimal");
        }
    }

    private static InetAddress client(ServerCall<?, ?> call, Metadata headers) {
        return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress remote
                ? remote.getAddress() : InetAddress.ofLiteral(headers.get(BEHIND_GATEWAY));
    }
}
