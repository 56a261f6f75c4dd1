/**
 * A signer's folder, and the adoption of a node's channels. It prepares what {@code lnhub.node.signer} runs on, and
 * decides no request.
 */
package lnhub.node.signersetup;
