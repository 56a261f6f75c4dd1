/** The binary form of the records that the signer sends and stores. */
package lnhub.node.signer.codec;
