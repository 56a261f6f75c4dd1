/** The RPCs for blocks, confirmations and spends. */
package lnhub.ops.service.chain;
