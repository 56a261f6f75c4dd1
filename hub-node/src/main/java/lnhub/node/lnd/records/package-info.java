/**
 * lnd's records as plain Java records, and what stands in the way of importing them. Start at {@code LndNode}. Nothing
 * here writes, or needs a secret of the operator's.
 */
package lnhub.node.lnd.records;
