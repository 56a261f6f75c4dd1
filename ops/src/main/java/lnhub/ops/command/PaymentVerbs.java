package lnhub.ops.command;

import com.google.protobuf.ByteString;
import java.io.Console;
import java.math.BigDecimal;
import java.security.SecureRandom;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import lnhub.ops.json.MessageJson;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.PayReq;
import lnhub.ops.lnrpc.PayReqString;
import lnhub.ops.lnrpc.Payment;
import lnhub.ops.lnrpc.Payment.PaymentStatus;
import lnhub.ops.lnrpc.PaymentHash;
import lnhub.ops.routerrpc.SendPaymentRequest;
import lnhub.ops.routerrpc.TrackPaymentRequest;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.Bytes32;
import lnhub.routing.path.RouteLimits;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Invoices and payments. */
final class PaymentVerbs {
    private PaymentVerbs() {
    }

    @Command(name = "addinvoice", description = "Make an invoice.")
    static final class AddInvoice extends Verb {
        @Parameters(arity = "0..1", index = "0", paramLabel = "VALUE", description = "satoshi; 0: the payer chooses")
        private Long value;
        @Option(names = "--amt", description = "satoshi")
        private Long amount;
        @Option(names = "--amt_msat", description = "millisatoshi")
        private long amountMsat;
        @Option(names = "--memo", description = "what it is for", converter = Arguments.Verbatim.class)
        private String memo = "";
        @Option(names = "--preimage", paramLabel = "HEX", description = "32 bytes; without it one is made")
        private String preimage = "";
        @Option(names = "--description_hash", paramLabel = "HEX", description = "in the invoice instead of the memo")
        private String descriptionHash = "";
        @Option(names = "--expiry", paramLabel = "SECONDS", description = "default: 86400, a day")
        private long expiry;
        @Option(names = "--cltv_expiry_delta", paramLabel = "BLOCKS")
        private long cltvExpiryDelta;
        @Option(names = "--private", description = "add routing hints for unannounced channels")
        private boolean hints;
        @Option(names = "--fallback_addr", paramLabel = "ADDR", description = "where to pay on chain instead")
        private String fallback = "";

        @Override
        int ask(NodeClient node) {
            Long sat = value != null ? value : amount;
            return print(node.lightning().addInvoice(Invoice.newBuilder().setMemo(memo)
                    .setValue(sat == null ? 0 : sat).setValueMsat(amountMsat)
                    .setRPreimage(bytes("--preimage", preimage))
                    .setDescriptionHash(bytes("--description_hash", descriptionHash))
                    .setExpiry(expiry).setCltvExpiry(cltvExpiryDelta).setPrivate(hints)
                    .setFallbackAddr(fallback).build()));
        }
    }

    @Command(name = "lookupinvoice", description = "Show an invoice by its payment hash.")
    static final class LookupInvoice extends Verb {
        @Parameters(arity = "0..1", paramLabel = "RHASH")
        private String paymentHash;
        @Option(names = "--rhash", paramLabel = "HEX", description = "the payment hash")
        private String paymentHashFlag;

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().lookupInvoice(PaymentHash.newBuilder()
                    .setRHash(bytes("RHASH", either(paymentHash, paymentHashFlag, "RHASH"))).build()));
        }
    }

    @Command(name = "decodepayreq", description = "Show what an invoice says.")
    static final class DecodePayReq extends Verb {
        @Parameters(arity = "0..1", paramLabel = "PAY_REQ")
        private String payReq;
        @Option(names = "--pay_req")
        private String payReqFlag;

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().decodePayReq(
                    PayReqString.newBuilder().setPayReq(either(payReq, payReqFlag, "PAY_REQ")).build()));
        }
    }

    /** What payinvoice and sendpayment share. */
    abstract static class Pay extends Verb {
        @Option(names = "--fee_limit", paramLabel = "SAT", description = "default: 5 %% of the amount, of up to"
                + " 1000 sat all of it")
        private Long feeLimitSat;
        @Option(names = "--fee_limit_percent", paramLabel = "PERCENT", description = "the same, of the amount")
        private Integer feeLimitPercent;
        @Option(names = "--timeout", paramLabel = "TIME", description = "how long to try, such as 90, 90s or 5m"
                + " (default: 60s)")
        private String timeout = "0";
        @Option(names = "--outgoing_chan_id", paramLabel = "CHAN_ID", description = "one that may be the first",
                converter = Arguments.ChannelId.class)
        private List<Long> outgoing = List.of();
        @Option(names = "--last_hop", paramLabel = "PUBKEY", description = "with whom a payment to itself comes back")
        private String lastHop = "";
        @Option(names = "--allow_self_payment", description = "to move money from one channel into another")
        private boolean toItself;
        @Option(names = "--data", paramLabel = "TYPE=HEX", split = ",", description = "records for the payee's"
                + " applications, types from 65536 on")
        private Map<Long, String> data = Map.of();
        @Option(names = "--max_parts", description = "into how many parts to split at most (default: 16)")
        private int maxParts;
        @Option(names = "--max_shard_size_sat", paramLabel = "SAT", description = "the most that one part may bring")
        private long maxPartSat;
        @Option(names = "--max_shard_size_msat", paramLabel = "MSAT", description = "the same in millisatoshi")
        private long maxPartMsat;
        @Option(names = "--cltv_limit", paramLabel = "BLOCKS")
        private int cltvLimit;
        @Option(names = {"-f", "--force"}, description = "pay an invoice without asking, even at a terminal")
        private boolean force;
        @Option(names = "--json", description = "accepted as lncli has it: the answer always is JSON")
        private boolean json;
        @Option(names = "--inflight_updates", description = "print every change, not only the last")
        private boolean inFlightUpdates;

        /** @param amountSat for an invoice without an amount */
        final int payInvoice(NodeClient node, SendPaymentRequest.Builder request, String invoice, long amountSat) {
            PayReq decoded = node.lightning().decodePayReq(PayReqString.newBuilder().setPayReq(invoice).build());
            long amountMsat = decoded.getNumMsat() != 0 ? decoded.getNumMsat() : amountSat * 1000;
            Console person = System.console();
            if (!force && amountMsat > 0 && person != null && person.isTerminal()
                    && !isConfirmed(person, decoded, amountMsat)) {
                progress("nothing was paid");
                return 1;
            }
            return pay(node, request.setPaymentRequest(invoice), amountMsat);
        }

        /** As JSON, in which a stranger's description cannot move the cursor. */
        private boolean isConfirmed(Console person, PayReq invoice, long amountMsat) {
            Map<String, Object> shown = new LinkedHashMap<>();
            shown.put("amount_sat", BigDecimal.valueOf(amountMsat).divide(BigDecimal.valueOf(1000)));
            shown.put("fee_limit_sat", feeLimitMsat(amountMsat) / 1000);
            shown.put("payee", invoice.getDestination());
            shown.put("description", invoice.getDescription());
            MessageJson.lncli(shown).lines().forEach(this::progress);
            String answer = person.readLine("Confirm payment (yes/no): ");
            return answer != null && answer.strip().matches("(?i)y|yes");
        }

        final int pay(NodeClient node, SendPaymentRequest.Builder request, long amountMsat) {
            if (maxPartSat != 0 && maxPartMsat != 0) {
                throw wrong("either --max_shard_size_sat or --max_shard_size_msat can be given, and not both");
            }
            request.setMaxShardSizeMsat(maxPartSat * 1000 + maxPartMsat);
            data.forEach((type, value) -> request.putDestCustomRecords(type, bytes("--data", value)));
            return last(node.router().sendPaymentV2(request.setFeeLimitMsat(feeLimitMsat(amountMsat))
                    .setTimeoutSeconds(seconds("--timeout", timeout)).setMaxParts(maxParts).setCltvLimit(cltvLimit)
                    .addAllOutgoingChanIds(outgoing).setLastHopPubkey(bytes("--last_hop", lastHop))
                    .setAllowSelfPayment(toItself).setNoInflightUpdates(!inFlightUpdates).build()));
        }

        private long feeLimitMsat(long amountMsat) {
            if (feeLimitSat != null && feeLimitPercent != null) {
                throw wrong("either --fee_limit or --fee_limit_percent can be given, and not both");
            }
            if (feeLimitPercent != null) {
                return amountMsat / 100 * feeLimitPercent;
            }
            return feeLimitSat != null ? feeLimitSat * 1000 : RouteLimits.defaultFeeMsat(amountMsat);
        }

        final int last(Iterator<Payment> updates) {
            int status = 1;
            while (updates.hasNext()) {
                Payment payment = updates.next();
                print(payment);
                status = payment.getStatus() == PaymentStatus.SUCCEEDED ? 0 : 1;
            }
            return status;
        }
    }

    @Command(name = "payinvoice", description = "Pay an invoice; exit status 0 once it is paid.")
    static final class PayInvoice extends Pay {
        @Parameters(arity = "0..1", paramLabel = "PAY_REQ")
        private String payReq;
        @Option(names = "--pay_req")
        private String payReqFlag;
        @Option(names = "--amt", paramLabel = "SAT", description = "for an invoice without an amount")
        private long amountSat;

        @Override
        int ask(NodeClient node) {
            return payInvoice(node, SendPaymentRequest.newBuilder().setAmt(amountSat),
                    either(payReq, payReqFlag, "PAY_REQ"), amountSat);
        }
    }

    @Command(name = "sendpayment", description = "Pay an invoice, or a node by its id and a payment hash.")
    static final class SendPayment extends Pay {
        @Option(names = "--pay_req", description = "an invoice; then nothing else but --amt is needed")
        private String payReq;
        @Option(names = {"-d", "--dest"}, paramLabel = "PUBKEY")
        private String destination;
        @Option(names = {"-a", "--amt"}, paramLabel = "SAT")
        private long amountSat;
        @Option(names = {"-r", "--payment_hash"}, paramLabel = "HEX")
        private String paymentHash;
        @Option(names = "--final_cltv_delta", paramLabel = "BLOCKS")
        private int finalCltvDelta;
        @Option(names = "--pay_addr", paramLabel = "HEX", description = "the payment secret")
        private String paymentSecret = "";
        @Option(names = "--keysend", description = "without an invoice: the payment brings its own preimage")
        private boolean keysend;

        @Override
        String beforeRepeating() {
            return paymentHash == null ? super.beforeRepeating()
                    : "look with trackpayment " + paymentHash + " before you repeat it";
        }

        @Override
        int ask(NodeClient node) {
            var request = SendPaymentRequest.newBuilder().setAmt(amountSat).setFinalCltvDelta(finalCltvDelta)
                    .setPaymentAddr(bytes("--pay_addr", paymentSecret));
            if (payReq != null) {
                return payInvoice(node, request, payReq, amountSat);
            }
            ByteString dest = bytes("--dest", either(destination, null, "--dest or --pay_req"));
            if (keysend && paymentHash != null) {
                throw wrong("--keysend makes a new payment with a hash of its own, so --payment_hash cannot be given:"
                        + " trackpayment " + paymentHash + " says what became of that one");
            }
            if (keysend) {
                byte[] preimage = new byte[Bytes32.SIZE];
                new SecureRandom().nextBytes(preimage);
                request.putDestCustomRecords(HopPayload.Final.KEYSEND_PREIMAGE, ByteString.copyFrom(preimage));
                paymentHash = Hashes.sha256(preimage).toHex();
                progress("should this be interrupted, " + beforeRepeating());
            }
            ByteString hash = bytes("--payment_hash", either(paymentHash, null, "--payment_hash"));
            return pay(node, request.setDest(dest).setPaymentHash(hash), amountSat * 1000);
        }
    }

    @Command(name = "trackpayment", description = "Follow a payment to its end.")
    static final class TrackPayment extends Pay {
        @Parameters(paramLabel = "HASH", description = "the payment hash")
        private String paymentHash;

        @Override
        int ask(NodeClient node) {
            return last(node.router().trackPaymentV2(TrackPaymentRequest.newBuilder()
                    .setPaymentHash(bytes("HASH", paymentHash)).setNoInflightUpdates(true).build()));
        }
    }
}
