package lnhub.actors.invoice;

/**
 * An invoice with its numbers in the operator's list.
 *
 * @param number 1, 2, ... in the order of making
 * @param settled the same in the order of settling, 0 until then
 */
public record ListedInvoice(InvoiceView view, long number, long settled) {
}
