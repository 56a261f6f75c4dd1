package lnhub.ops.service.invoices;

import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.api.OfferApi;
import lnhub.ops.api.Answers;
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
import lnhub.protocol.blinding.BlindedPath;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.offer.Bolt12Offer;
import lnhub.protocol.offer.InvoiceRequest;
import lnhub.protocol.units.Bytes32;

/** BOLT 12 offers. */
public final class OfferService implements RpcService {
    private static final long USUAL_TIMEOUT_SECONDS = 30;
    private static final int USUAL_OFFERS = 1_000;

    private final OfferApi offers;

    public OfferService(OfferApi offers) {
        this.offers = offers;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.streaming(OffersGrpc.getAddOfferMethod(), this::addOffer);
        rpcs.streaming(OffersGrpc.getListOffersMethod(), this::listOffers);
        rpcs.streaming(OffersGrpc.getDisableOfferMethod(), this::disableOffer);
        rpcs.streaming(OffersGrpc.getDecodeOfferMethod(), this::decodeOffer);
        rpcs.streaming(OffersGrpc.getFetchInvoiceMethod(), this::fetchInvoice);
    }

    private void addOffer(AddOfferRequest request, StreamObserver<AddOfferResponse> caller) {
        Answers.one(caller, () -> offers.add(new OfferApi.NewOffer(given(request.getAmountMsat()),
                request.getDescription(), Requests.optional(request.getIssuer()), given(request.getExpiry()))),
                offer -> AddOfferResponse.newBuilder().setOffer(offer.text())
                        .setOfferId(offer.decoded().offer().id().toHex()).build());
    }

    private void listOffers(ListOffersRequest request, StreamObserver<ListOffersResponse> caller) {
        Answers.one(caller, () -> offers.list(request.getIndexOffset(),
                        request.getMaxOffers() == 0 ? USUAL_OFFERS : request.getMaxOffers()),
                page -> ListOffersResponse.newBuilder().addAllOffers(page.stream().map(OfferService::own).toList())
                        .setLastIndexOffset(page.isEmpty() ? 0 : page.getLast().number()).build());
    }

    private void disableOffer(DisableOfferRequest request, StreamObserver<OwnOffer> caller) {
        Answers.one(caller, () -> offers.disable(request.getOffer()), OfferService::own);
    }

    private static OwnOffer own(OfferApi.Own offer) {
        return OwnOffer.newBuilder().setOfferId(offer.decoded().offer().id().toHex()).setOffer(offer.text())
                .setCreationDate(offer.created().getEpochSecond()).setDisabled(offer.disabled())
                .setDecoded(decoded(offer.decoded())).build();
    }

    private void decodeOffer(DecodeOfferRequest request, StreamObserver<DecodeOfferResponse> caller) {
        Answers.one(caller, () -> CompletableFuture.completedStage(offers.decode(request.getOffer())),
                OfferService::decoded);
    }

    private void fetchInvoice(FetchInvoiceRequest request, StreamObserver<FetchInvoiceResponse> caller) {
        Answers.one(caller, () -> offers.fetchInvoice(request.getOffer(), new InvoiceRequest.Wanted(
                given(request.getAmountMsat()), given(request.getQuantity()),
                Requests.optional(request.getPayerNote())),
                Duration.ofSeconds(given(request.getTimeoutSeconds()).orElse(USUAL_TIMEOUT_SECONDS))),
                invoice -> FetchInvoiceResponse.newBuilder().setInvoice(invoice.text())
                        .setPaymentHash(invoice.paymentHash().toHex()).setAmountMsat(invoice.amountMsat()).build());
    }

    private static Optional<Long> given(long number) {
        return number == 0 ? Optional.empty() : Optional.of(number);
    }

    private static DecodeOfferResponse decoded(OfferApi.Decoded decoded) {
        Bolt12Offer offer = decoded.offer();
        long amount = offer.amount().orElse(0L);
        return DecodeOfferResponse.newBuilder().addAllChains(offer.chains().stream().map(Bytes32::toHex).toList())
                .setAmountMsat(offer.currency().isEmpty() ? amount : 0).setCurrency(offer.currency().orElse(""))
                .setCurrencyAmount(offer.currency().isEmpty() ? 0 : amount)
                .setDescription(offer.description().orElse("")).setIssuer(offer.issuer().orElse(""))
                .setIssuerId(offer.issuerId().map(PublicKey::toHex).orElse(""))
                .setAbsoluteExpiry(offer.expiresAt().orElse(0L)).setExpired(decoded.expired())
                .setHasQuantity(offer.quantityMax().isPresent()).setQuantityMax(offer.quantityMax().orElse(0L))
                .addAllPaths(offer.paths().stream().map(OfferService::path).toList()).setOwn(decoded.own()).build();
    }

    private static OfferPath path(BlindedPath path) {
        return OfferPath.newBuilder().setNumHops(path.hops().size()).setIntroductionNode(switch (path.introduction()) {
            case BlindedPath.Introduction.Node first -> first.nodeId().toHex();
            case BlindedPath.Introduction.ChannelEnd first -> first.channel() + "/" + first.end();
        }).build();
    }
}
