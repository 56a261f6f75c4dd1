/**
 * The rules of a signer that does not trust the hub: which requests it grants, and what it must remember for that.
 * {@link lnhub.protocol.signer.rules.Rules} is the way in. No key is here: what is granted is signed by the same code
 * as without these rules. Storage, time and the chain are the caller's.
 */
package lnhub.protocol.signer.rules;
