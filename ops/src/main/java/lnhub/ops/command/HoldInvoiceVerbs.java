package lnhub.ops.command;

import lnhub.ops.invoicesrpc.AddHoldInvoiceRequest;
import lnhub.ops.invoicesrpc.CancelInvoiceMsg;
import lnhub.ops.invoicesrpc.SettleInvoiceMsg;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Invoices whose payment waits until the operator takes it or gives it back. */
final class HoldInvoiceVerbs {
    private HoldInvoiceVerbs() {
    }

    @Command(name = "addholdinvoice", description = "Make an invoice whose payment waits for settleinvoice.")
    static final class AddHoldInvoice extends Verb {
        @Parameters(index = "0", paramLabel = "HASH", description = "the payment hash: SHA-256 of the preimage")
        private String hash;
        @Parameters(arity = "0..1", index = "1", paramLabel = "AMT", description = "satoshi; 0: the payer chooses")
        private Long value;
        @Option(names = "--amt", paramLabel = "SAT", description = "satoshi")
        private Long amount;
        @Option(names = "--amt_msat", description = "millisatoshi")
        private long amountMsat;
        @Option(names = "--memo", description = "what it is for", converter = Arguments.Verbatim.class)
        private String memo = "";
        @Option(names = "--description_hash", paramLabel = "HEX", description = "in the invoice instead of the memo")
        private String descriptionHash = "";
        @Option(names = "--expiry", paramLabel = "SECONDS", description = "default: 86400, a day")
        private long expiry;
        @Option(names = "--cltv_expiry_delta", paramLabel = "BLOCKS", description = "the payment can wait for 24 less"
                + " (default: 80)")
        private long cltvExpiryDelta;
        @Option(names = "--private", description = "add routing hints for unannounced channels")
        private boolean hints;

        @Override
        int ask(NodeClient node) {
            // As lncli: the flags come first.
            long sat = amount != null ? amount : value != null && amountMsat == 0 ? value : 0;
            return print(node.invoices().addHoldInvoice(AddHoldInvoiceRequest.newBuilder().setHash(bytes("HASH", hash))
                    .setMemo(memo).setValue(sat).setValueMsat(amountMsat)
                    .setDescriptionHash(bytes("--description_hash", descriptionHash)).setExpiry(expiry)
                    .setCltvExpiry(cltvExpiryDelta).setPrivate(hints).build()));
        }
    }

    @Command(name = "settleinvoice", description = "Take the payment that waits for this preimage.")
    static final class SettleInvoice extends Verb {
        @Parameters(arity = "0..1", paramLabel = "PREIMAGE")
        private String preimage;
        @Option(names = "--preimage", paramLabel = "HEX", description = "32 bytes")
        private String preimageFlag;

        @Override
        int ask(NodeClient node) {
            return print(node.invoices().settleInvoice(SettleInvoiceMsg.newBuilder()
                    .setPreimage(bytes("PREIMAGE", either(preimage, preimageFlag, "PREIMAGE"))).build()));
        }
    }

    @Command(name = "cancelinvoice", description = "Give back what pays an invoice, and take nothing for it any more.")
    static final class CancelInvoice extends Verb {
        @Parameters(arity = "0..1", paramLabel = "PAYMENTHASH")
        private String paymentHash;
        @Option(names = "--paymenthash", paramLabel = "HEX", description = "the payment hash")
        private String paymentHashFlag;

        @Override
        int ask(NodeClient node) {
            return print(node.invoices().cancelInvoice(CancelInvoiceMsg.newBuilder().setPaymentHash(
                    bytes("PAYMENTHASH", either(paymentHash, paymentHashFlag, "PAYMENTHASH"))).build()));
        }
    }
}
