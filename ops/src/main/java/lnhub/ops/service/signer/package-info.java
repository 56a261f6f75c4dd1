/** The RPCs that sign and derive keys. */
package lnhub.ops.service.signer;
