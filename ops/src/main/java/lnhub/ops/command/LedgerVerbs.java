package lnhub.ops.command;

import lnhub.ops.lnrpc.DeleteAllPaymentsRequest;
import lnhub.ops.lnrpc.DeletePaymentRequest;
import lnhub.ops.lnrpc.ListInvoiceRequest;
import lnhub.ops.lnrpc.ListPaymentsRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The node's own payments and invoices by pages. */
final class LedgerVerbs {
    private LedgerVerbs() {
    }

    @Command(name = "listpayments", description = "List the node's payments, the latest ones.")
    static final class ListPayments extends Verb {
        @Option(names = "--include_incomplete", description = "with those that failed or are under way")
        private boolean incomplete;
        @Option(names = "--index_offset", description = "go on before this payment_index (after it when forwards)")
        private long offset;
        @Option(names = "--max_payments", description = "how many at most (default: 100, up to 5000)")
        private long most;
        @Option(names = "--paginate_forwards", description = "the oldest ones first")
        private boolean forwards;
        @Option(names = "--count_total_payments", description = "say how many there are in all")
        private boolean count;
        @Option(names = "--creation_date_start", paramLabel = "TIME", description = TypedPeriod.TIME_HELP,
                converter = TypedPeriod.Start.class)
        private long start;
        @Option(names = "--creation_date_end", paramLabel = "TIME", description = "the same; a day is included",
                converter = TypedPeriod.End.class)
        private long end;
        @Option(names = "--omit_hops", description = "without the hops of their routes")
        private boolean omitHops;

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().listPayments(ListPaymentsRequest.newBuilder()
                    .setIncludeIncomplete(incomplete).setIndexOffset(offset).setMaxPayments(most)
                    .setReversed(!forwards).setCountTotalPayments(count).setCreationDateStart(start)
                    .setCreationDateEnd(end).setOmitHops(omitHops).build()));
        }
    }

    @Command(name = "listinvoices", description = "List the node's invoices, the latest ones.")
    static final class ListInvoices extends Verb {
        @Option(names = "--pending_only", description = "only those that can still be paid")
        private boolean pending;
        @Option(names = "--index_offset", description = "go on before this add_index (after it when forwards)")
        private long offset;
        @Option(names = "--max_invoices", description = "how many at most (default: 100, up to 5000)")
        private long most;
        @Option(names = "--paginate-forwards", description = "the oldest ones first")
        private boolean forwards;
        @Option(names = "--creation_date_start", paramLabel = "TIME", description = TypedPeriod.TIME_HELP,
                converter = TypedPeriod.Start.class)
        private long start;
        @Option(names = "--creation_date_end", paramLabel = "TIME", description = "the same; a day is included",
                converter = TypedPeriod.End.class)
        private long end;

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().listInvoices(ListInvoiceRequest.newBuilder().setPendingOnly(pending)
                    .setIndexOffset(offset).setNumMaxInvoices(most).setReversed(!forwards).setCreationDateStart(start)
                    .setCreationDateEnd(end).build()));
        }
    }

    @Command(name = "deletepayments", description = "Take payments off the list. None of them is ever paid again.")
    static final class DeletePayments extends Verb {
        @Option(names = "--all", description = "all that have failed")
        private boolean all;
        @Option(names = "--include_non_failed", description = "with --all: those that have succeeded, too")
        private boolean succeeded;
        @Option(names = "--payment_hash", paramLabel = "HEX", description = "this one, however it ended")
        private String paymentHash;
        @Option(names = "--failed_htlcs_only", description = "not the payments, but their attempts that have failed")
        private boolean onlyAttempts;

        @Override
        int ask(NodeClient node) {
            if (all == (paymentHash != null) || succeeded && !all) {
                throw wrong("either --all, if need be with --include_non_failed, or --payment_hash is needed");
            }
            // Of all payments and only their attempts the node wants to hear the latter alone.
            return all ? print(node.lightning().deleteAllPayments(DeleteAllPaymentsRequest.newBuilder()
                    .setAllPayments(succeeded && !onlyAttempts).setFailedPaymentsOnly(!succeeded)
                    .setFailedHtlcsOnly(onlyAttempts).build()))
                    : print(node.lightning().deletePayment(DeletePaymentRequest.newBuilder()
                            .setPaymentHash(bytes("--payment_hash", paymentHash)).setFailedHtlcsOnly(onlyAttempts)
                            .build()));
        }
    }
}
