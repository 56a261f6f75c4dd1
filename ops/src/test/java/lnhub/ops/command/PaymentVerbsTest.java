package lnhub.ops.command;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands about invoices and payments. */
@Tag("ci")
class PaymentVerbsTest extends VerbsFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            addinvoice --amt 1000 --memo coffee  | AddInvoice value: 1000 memo: 'coffee'
            lookupinvoice beef                   | LookupInvoice r_hash: x'beef'
            decodepayreq lnbcrt1                 | DecodePayReq pay_req: 'lnbcrt1'
            addholdinvoice beef 1000 --memo swap | AddHoldInvoice hash: x'beef' value: 1000 memo: 'swap'
            addholdinvoice --amt_msat 5 beef     | AddHoldInvoice hash: x'beef' value_msat: 5
            cancelinvoice --paymenthash beef     | CancelInvoice payment_hash: x'beef'
            settleinvoice beef                   | SettleInvoice preimage: x'beef'
            payinvoice lnbcrt1 | DecodePayReq pay_req: 'lnbcrt1'; \
                SendPaymentV2 payment_request: 'lnbcrt1' fee_limit_msat: 100000 no_inflight_updates: true
            payinvoice lnbcrt1 --allow_self_payment --outgoing_chan_id 5 --outgoing_chan_id 6 --last_hop 02aa \
                --fee_limit_percent 1 --timeout 1m30s | DecodePayReq pay_req: 'lnbcrt1'; \
                SendPaymentV2 payment_request: 'lnbcrt1' fee_limit_msat: 20000 no_inflight_updates: true \
                allow_self_payment: true outgoing_chan_ids: [5, 6] last_hop_pubkey: x'02aa' timeout_seconds: 90
            sendpayment --dest 02aa --amt 10 --payment_hash beef | SendPaymentV2 dest: x'02aa' amt: 10 \
                payment_hash: x'beef' fee_limit_msat: 10000 no_inflight_updates: true
            listpayments --include_incomplete                 | ListPayments include_incomplete: true reversed: true
            listinvoices                                      | ListInvoices reversed: true
            listinvoices --paginate-forwards --max_invoices 7 | ListInvoices num_max_invoices: 7
            deletepayments --all                              | DeleteAllPayments failed_payments_only: true
            deletepayments --all --include_non_failed --failed_htlcs_only | DeleteAllPayments failed_htlcs_only: true
            deletepayments --payment_hash beef --failed_htlcs_only \
                | DeletePayment payment_hash: x'beef' failed_htlcs_only: true
            """)
    void sends(String line, String requests) {
        respond("DecodePayReq num_msat: 2000000; SendPaymentV2 status: SUCCEEDED");
        assertSends(line, requests);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            addinvoice         | AddInvoice r_hash: x'beef'      | 0 | "r_hash": "beef"
            cancelinvoice beef | CancelInvoice                   | 0 | {}
            payinvoice lnbcrt1 | SendPaymentV2 status: SUCCEEDED | 0 | "status": "SUCCEEDED"
            payinvoice lnbcrt1 | SendPaymentV2 status: FAILED failure_reason: FAILURE_REASON_NO_ROUTE \
                | 1 | "failure_reason": "FAILURE_REASON_NO_ROUTE"
            """)
    void prints(String line, String responses, int status, String printed) {
        assertPrints(line, responses, status, printed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lookupinvoice xyz                                     | must be hexadecimal
            settleinvoice                                         | PREIMAGE is missing
            deletepayments                                        | either --all
            deletepayments --include_non_failed --payment_hash 00 | either --all
            listinvoices --creation_date_start 20251231           | no plausible
            sendpayment -d 02aa -a 5 -r beef --timeout soon       | --timeout must be a time
            sendpayment -d 02aa -a 5 -r beef --fee_limit 5 --fee_limit_percent 1 | either --fee_limit or
            # Who repeats a keysend payment with its hash must not pay a second hash.
            sendpayment -d 02aa -a 5 -r beef --keysend            | trackpayment beef says what became of that one
            """)
    void refuses(String line, String cause) {
        assertUsageError(line, cause);
    }
}
