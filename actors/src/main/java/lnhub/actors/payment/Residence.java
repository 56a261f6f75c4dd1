package lnhub.actors.payment;

/**
 * An invoice's place in memory.
 *
 * @param read says that it was read from the journal, see {@link InvoiceTurns}
 * @param leave asks for {@link InvoiceCommand.Stop}: memory is only for invoices that exist
 * @param stay sends {@link InvoiceCommand.Wake}, without which the shard takes the entity for idle
 */
record Residence(Runnable read, Runnable leave, Runnable stay) {
}
