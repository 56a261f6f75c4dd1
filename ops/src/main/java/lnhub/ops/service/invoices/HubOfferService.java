package lnhub.ops.service.invoices;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.actors.offer.Offers;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.hubrpc.AddOfferRequest;
import lnhub.ops.hubrpc.AddOfferResponse;
import lnhub.ops.hubrpc.DecodeOfferRequest;
import lnhub.ops.hubrpc.DecodeOfferResponse;
import lnhub.ops.hubrpc.DisableOfferRequest;
import lnhub.ops.hubrpc.FetchInvoiceRequest;
import lnhub.ops.hubrpc.FetchInvoiceResponse;
import lnhub.ops.hubrpc.ListOffersRequest;
import lnhub.ops.hubrpc.ListOffersResponse;
import lnhub.ops.hubrpc.OfferPath;
import lnhub.ops.hubrpc.OffersGrpc;
import lnhub.ops.hubrpc.OwnOffer;
import lnhub.persistence.tables.OwnOffers;
import lnhub.protocol.blinding.BlindedPath;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.offer.Bolt12Offer;
import lnhub.protocol.offer.InvoiceRequest;
import lnhub.protocol.units.Bytes32;

/** The hub's own RPCs for BOLT 12 offers. Unlike lnd's, they can fetch an invoice. */
public record HubOfferService(Offers offers) implements RpcService {
    private static final long USUAL_TIMEOUT_SECONDS = 30;
    private static final int USUAL_OFFERS = 1_000;

    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(OffersGrpc.getAddOfferMethod(), this::addOffer);
        rpcs.unary(OffersGrpc.getListOffersMethod(), this::listOffers);
        rpcs.unary(OffersGrpc.getDisableOfferMethod(), this::disableOffer);
        rpcs.immediate(OffersGrpc.getDecodeOfferMethod(), this::decodeOffer);
        rpcs.unary(OffersGrpc.getFetchInvoiceMethod(), this::fetchInvoice);
    }

    private CompletionStage<AddOfferResponse> addOffer(AddOfferRequest request) {
        return offers.add(new Bolt12Offer.Terms(given(request.getAmountMsat()), request.getDescription(),
                Requests.optional(request.getIssuer()), given(request.getExpiry()).map(offers::expiryIn),
                Optional.empty())).thenApply(offer ->
                        AddOfferResponse.newBuilder().setOffer(offer.text()).setOfferId(offer.id().toHex()).build());
    }

    private CompletionStage<ListOffersResponse> listOffers(ListOffersRequest request) {
        return offers.list(request.getIndexOffset(), request.getMaxOffers() == 0 ? USUAL_OFFERS
                : request.getMaxOffers()).thenApply(page -> ListOffersResponse.newBuilder()
                        .addAllOffers(page.stream().map(this::own).toList())
                        .setLastIndexOffset(page.isEmpty() ? 0 : page.getLast().number()).build());
    }

    private CompletionStage<OwnOffer> disableOffer(DisableOfferRequest request) {
        return offers.disable(request.getOffer()).thenApply(this::own);
    }

    private DecodeOfferResponse decodeOffer(DecodeOfferRequest request) {
        return decoded(request.getOffer());
    }

    private CompletionStage<FetchInvoiceResponse> fetchInvoice(FetchInvoiceRequest request) {
        InvoiceRequest.Wanted wanted = new InvoiceRequest.Wanted(given(request.getAmountMsat()),
                given(request.getQuantity()), Requests.optional(request.getPayerNote()));
        return offers.fetchInvoice(request.getOffer(), wanted,
                Duration.ofSeconds(given(request.getTimeoutSeconds()).orElse(USUAL_TIMEOUT_SECONDS)))
                .thenApply(invoice -> FetchInvoiceResponse.newBuilder().setInvoice(invoice.text())
                        .setPaymentHash(invoice.paymentHash().toHex()).setAmountMsat(invoice.amountMsat()).build());
    }

    private OwnOffer own(OwnOffers.Row offer) {
        return OwnOffer.newBuilder().setOfferId(offer.id().toHex()).setOffer(offer.text())
                .setCreationDate(offer.createdMs() / 1000).setDisabled(offer.disabled())
                .setDecoded(decoded(offer.text())).build();
    }

    private static Optional<Long> given(long number) {
        return number == 0 ? Optional.empty() : Optional.of(number);
    }

    private DecodeOfferResponse decoded(String text) {
        Bolt12Offer offer = offers.decode(text);
        long amount = offer.amount().orElse(0L);
        return DecodeOfferResponse.newBuilder().addAllChains(offer.chains().stream().map(Bytes32::toHex).toList())
                .setAmountMsat(offer.currency().isEmpty() ? amount : 0).setCurrency(offer.currency().orElse(""))
                .setCurrencyAmount(offer.currency().isEmpty() ? 0 : amount)
                .setDescription(offer.description().orElse("")).setIssuer(offer.issuer().orElse(""))
                .setIssuerId(offer.issuerId().map(PublicKey::toHex).orElse(""))
                .setAbsoluteExpiry(offer.expiresAt().orElse(0L)).setExpired(offers.isExpired(offer))
                .setHasQuantity(offer.quantityMax().isPresent()).setQuantityMax(offer.quantityMax().orElse(0L))
                .addAllPaths(offer.paths().stream().map(HubOfferService::path).toList())
                .setOwn(offers.isOwn(offer)).build();
    }

    private static OfferPath path(BlindedPath path) {
        return OfferPath.newBuilder().setNumHops(path.hops().size()).setIntroductionNode(switch (path.introduction()) {
            case BlindedPath.Introduction.Node first -> first.nodeId().toHex();
            case BlindedPath.Introduction.ChannelEnd first -> first.channel() + "/" + first.end();
        }).build();
    }
}
