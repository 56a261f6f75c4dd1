package lnhub.actors.offer;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import lnhub.actors.services.Refusals;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.offer.Bolt12Invoice;
import lnhub.protocol.offer.Bolt12Offer;
import lnhub.protocol.offer.InvoiceError;
import lnhub.protocol.offer.InvoiceRequest;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.onionmessage.MessageOnion;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvStream;

/** Asks the issuer of an offer for an invoice, and waits for it. For all threads. */
public final class InvoiceFetcher {
    /** Of the offer's paths so many are tried at once. */
    private static final int MAX_PATHS = 3;
    private static final int MAX_WAITING = 3_000;

    private final Messenger messenger;
    private final Map<Bytes, Consumer<TlvStream.Tlv>> waiting = new ConcurrentHashMap<>();

    public InvoiceFetcher(Messenger messenger) {
        this.messenger = messenger;
    }

    /** Whichever process it has come to. */
    public void replied(IssuerReply reply) {
        Optional.ofNullable(waiting.get(reply.pathId())).ifPresent(asker -> asker.accept(reply.content()));
    }

    /** The first answer counts. */
    CompletionStage<Bolt12Invoice> fetch(InvoiceRequest request, PrivateKey payerKey, Duration timeout) {
        Bolt12Offer offer = request.offer();
        List<RouteBlinding.BlindedRoute> paths = offer.paths().isEmpty()
                ? List.of(MessageOnion.path(messenger.freshKey(), offer.issuerId().stream().toList(), Optional.empty()))
                : offer.paths().stream().flatMap(path -> messenger.entrances().resolve(path).stream()).limit(MAX_PATHS)
                        .toList();
        Refusals.check(!paths.isEmpty(), "the offer's paths begin at channels that this node does not know");
        if (waiting.size() >= MAX_WAITING) {
            throw Refusals.unavailable("too many invoices are being fetched");
        }
        CompletableFuture<Bolt12Invoice> invoice = new CompletableFuture<>();
        invoice.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS);
        TlvStream.Tlv content = new TlvStream.Tlv(MessageOnion.INVOICE_REQUEST, request.signed(payerKey));
        for (RouteBlinding.BlindedRoute path : paths) {
            Bytes id = messenger.secrets().next().toBytes();
            waiting.put(id, reply -> answered(invoice, request, path, reply));
            invoice.whenComplete((_, _) -> waiting.remove(id));
            messenger.send(path, content, Optional.of(id));
        }
        return invoice.exceptionallyCompose(failure -> CompletableFuture.failedStage(
                failure instanceof TimeoutException ? silent(paths, timeout) : failure));
    }

    private static void answered(CompletableFuture<Bolt12Invoice> invoice, InvoiceRequest request,
            RouteBlinding.BlindedRoute path, TlvStream.Tlv reply) {
        if (reply.type() == MessageOnion.INVOICE_ERROR) {
            invoice.completeExceptionally(
                    Refusals.precondition("the issuer refuses: " + InvoiceError.decode(reply.value())));
            return;
        }
        try {
            invoice.complete(Bolt12Invoice.answering(request, Optional.of(path.hops().getLast().blindedNodeId()),
                    reply.value()));
        } catch (MalformedMessage wrong) {
            invoice.completeExceptionally(
                    Refusals.precondition("the issuer's invoice is wrong: " + wrong.getMessage()));
        }
    }

    /** Connecting helps only where a path begins at a node that is neither this one nor a peer. */
    private Throwable silent(List<RouteBlinding.BlindedRoute> paths, Duration timeout) {
        PathEntrances entrances = messenger.entrances();
        String cause = paths.stream().map(RouteBlinding.BlindedRoute::firstNodeId)
                .filter(first -> !first.equals(entrances.nodeId()) && !entrances.isPeer(first)).findFirst()
                .map(first -> "the issuer is away, or onion messages do not reach " + first
                        + "; connect to that node and try again")
                .orElse("the payee cannot be reached: it is offline or does not answer; try again later");
        return Refusals.unavailable("no invoice has come in " + timeout.toSeconds() + " s, and nothing was paid: "
                + cause);
    }
}
