/**
 * What a client asks of channels from their opening to their close: single and batch openings, PSBT funding, and
 * closing. The rules of BOLT 2 are in the protocol module.
 */
package lnhub.actors.funding;
