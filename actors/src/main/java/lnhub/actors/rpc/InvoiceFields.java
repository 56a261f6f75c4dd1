package lnhub.actors.rpc;

import java.util.List;
import java.util.Optional;
import lnhub.actors.api.RouteHint;
import lnhub.actors.services.NodeFacts;
import lnhub.protocol.invoice.FallbackAddress;
import lnhub.protocol.invoice.Invoice;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.base.LegacyAddress;
import org.bitcoinj.base.SegwitAddress;

/** The hints and the fallback address of a BOLT 11 invoice, in the words of the API. */
public final class InvoiceFields {
    private InvoiceFields() {
    }

    public static List<List<RouteHint>> routeHints(Invoice invoice) {
        return invoice.routingHints().stream().map(hint -> hint.hops().stream()
                .map(hop -> new RouteHint(hop.nodeId(), hop.shortChannelId(), hop.feeBaseMsat(),
                        hop.feeProportionalMillionths(), hop.cltvExpiryDelta())).toList()).toList();
    }

    /** The most preferred one. */
    public static Optional<String> fallbackAddress(Invoice invoice) {
        BitcoinNetwork network = NodeFacts.bitcoin(invoice.network());
        return invoice.fallbackAddresses().stream().findFirst().map(fallback -> {
            byte[] program = fallback.program().toArray();
            return switch (fallback.version()) {
                case FallbackAddress.P2PKH -> LegacyAddress.fromPubKeyHash(network, program).toBase58();
                case FallbackAddress.P2SH -> LegacyAddress.fromScriptHash(network, program).toBase58();
                default -> SegwitAddress.fromProgram(network, fallback.version(), program).toBech32();
            };
        });
    }
}
