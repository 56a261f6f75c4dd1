/**
 * Building one transaction together with a peer (BOLT 2, "Interactive Transaction Construction"): the turns, their
 * limits, who pays which fee, and the witnesses. It knows nothing of commitments or of a channel's state.
 */
package lnhub.protocol.interactivetx;
