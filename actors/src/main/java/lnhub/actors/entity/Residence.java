package lnhub.actors.entity;

/**
 * An invoice's place in memory.
 *
 * @param read says that it was read from the journal, see {@link lnhub.actors.invoice.InvoiceTurns}
 * @param leave asks for {@link lnhub.actors.invoice.InvoiceCommand.Stop}: memory is only for invoices that exist
 * @param stay sends {@link lnhub.actors.invoice.InvoiceCommand.Wake}, without which the shard takes the entity for idle
 */
public record Residence(Runnable read, Runnable leave, Runnable stay) {
}
