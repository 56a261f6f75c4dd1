/** The RPCs for invoices and offers. */
package lnhub.ops.service.invoices;
