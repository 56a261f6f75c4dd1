/** The RPCs of the on-chain wallet. */
package lnhub.ops.service.wallet;
