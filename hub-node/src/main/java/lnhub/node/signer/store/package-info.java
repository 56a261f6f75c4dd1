/** The signer's database, and the lease that lets one of its processes write to it. */
package lnhub.node.signer.store;
