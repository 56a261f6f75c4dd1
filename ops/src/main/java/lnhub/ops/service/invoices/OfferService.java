package lnhub.ops.service.invoices;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import lnhub.actors.offer.Offers;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.invoicesrpc.CreateOfferRequest;
import lnhub.ops.invoicesrpc.CreateOfferResponse;
import lnhub.ops.invoicesrpc.DecodeOfferRequest;
import lnhub.ops.invoicesrpc.DecodeOfferResponse;
import lnhub.ops.invoicesrpc.DisableOfferRequest;
import lnhub.ops.invoicesrpc.DisableOfferResponse;
import lnhub.ops.invoicesrpc.EnableOfferRequest;
import lnhub.ops.invoicesrpc.EnableOfferResponse;
import lnhub.ops.invoicesrpc.InvoicesGrpc;
import lnhub.ops.invoicesrpc.ListOffersRequest;
import lnhub.ops.invoicesrpc.ListOffersResponse;
import lnhub.ops.invoicesrpc.Offer;
import lnhub.protocol.offer.Bolt12Offer;

/** lnd's RPCs for BOLT 12 offers. */
public record OfferService(Offers offers) implements RpcService {
    private static final int DEFAULT_PAGE = 100;

    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(InvoicesGrpc.getCreateOfferMethod(), this::createOffer);
        rpcs.immediate(InvoicesGrpc.getDecodeOfferMethod(), this::decodeOffer);
        rpcs.unary(InvoicesGrpc.getListOffersMethod(), this::listOffers);
        rpcs.unary(InvoicesGrpc.getDisableOfferMethod(), this::disableOffer);
        rpcs.unary(InvoicesGrpc.getEnableOfferMethod(), this::enableOffer);
    }

    private CompletionStage<CreateOfferResponse> createOffer(CreateOfferRequest request) {
        Requests.refuse(request, "blinded_path_config");
        // By default lnd promises that payers do not learn the node id. Our offers and their invoices name it.
        if (!request.getPublicNodeId()) {
            throw Refusals.invalid("public_node_id must be set: this node cannot hide its id in an offer");
        }
        if (request.getAmountMsat() != 0 && request.getDescription().isEmpty()) {
            throw Refusals.invalid("an offer with an amount requires a description");
        }
        return offers.add(new Bolt12Offer.Terms(Optional.of(request.getAmountMsat()).filter(msat -> msat != 0),
                request.getDescription(), Optional.empty(),
                Optional.of(request.getAbsoluteExpiry()).filter(time -> time != 0).map(offers::expiryAt),
                Optional.of(request.getQuantityMax()).filter(_ -> request.hasQuantityMax())))
                .thenApply(offer -> CreateOfferResponse.newBuilder().setOffer(offer.text())
                        .setOfferHash(Messages.bytes(offer.id())).build());
    }

    private DecodeOfferResponse decodeOffer(DecodeOfferRequest request) {
        Bolt12Offer offer = offers.decodeUsable(request.getOffer());
        var response = DecodeOfferResponse.newBuilder().setOfferHash(Messages.bytes(offer.id()))
                .setDescription(offer.description().orElse("")).setIssuer(offer.issuer().orElse(""))
                .setCurrency(offer.currency().orElse("")).setFeatures(Messages.bytes(offer.features()))
                .addAllOfferPaths(offer.paths().stream().map(InvoiceMessages::blindedPath).toList());
        offer.amount().ifPresent(response::setAmount);
        offer.expiresAt().ifPresent(response::setAbsoluteExpiry);
        offer.quantityMax().ifPresent(response::setQuantityMax);
        offer.issuerId().map(Messages::bytes).ifPresent(response::setOfferIssuerId);
        if (offer.namesChains()) {
            offer.chains().forEach(chain -> response.addChains(chain.toHex()));
        }
        return response.build();
    }

    /** Who asks for more than a page gets a page, and goes on from its last index. */
    private CompletionStage<ListOffersResponse> listOffers(ListOffersRequest request) {
        int wanted = request.getNumMaxOffers() == 0 ? DEFAULT_PAGE : request.getNumMaxOffers();
        return offers.list(request.getIndexOffset(), Math.min(wanted, Offers.MAX_PAGE)).thenApply(page -> {
            var response = ListOffersResponse.newBuilder();
            page.forEach(row -> response.setLastIndexOffset(row.number()).addOffers(Offer.newBuilder()
                    .setIndex(row.number()).setOffer(row.text()).setOfferHash(Messages.bytes(row.id()))
                    .setDisabled(row.disabled()).setCreationDate(row.createdMs() / 1000)));
            return response.build();
        });
    }

    private CompletionStage<DisableOfferResponse> disableOffer(DisableOfferRequest request) {
        return offers.setDisabled(Requests.bytes32("offer_hash", request.getOfferHash()), true)
                .thenApply(_ -> DisableOfferResponse.getDefaultInstance());
    }

    private CompletionStage<EnableOfferResponse> enableOffer(EnableOfferRequest request) {
        return offers.setDisabled(Requests.bytes32("offer_hash", request.getOfferHash()), false)
                .thenApply(_ -> EnableOfferResponse.getDefaultInstance());
    }
}
