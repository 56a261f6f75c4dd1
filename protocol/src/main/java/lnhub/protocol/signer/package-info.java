/**
 * The holders of the node key and of each channel's keys, and what a channel asks of its signer. The wallet's keys are
 * not here, nor is where keys come from.
 */
package lnhub.protocol.signer;
