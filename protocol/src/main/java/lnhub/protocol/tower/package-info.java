/**
 * A client's side of the protocol of lnd's watchtowers: the messages, and the justice transaction of a revoked
 * commitment. No BOLT describes it; lnd's packages wtwire, blob and lookout do. Nothing here sends or stores.
 */
package lnhub.protocol.tower;
