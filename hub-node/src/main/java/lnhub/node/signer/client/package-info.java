/** The hub's connection to its signer. It runs in the hub, and the signer does not trust it. */
package lnhub.node.signer.client;
