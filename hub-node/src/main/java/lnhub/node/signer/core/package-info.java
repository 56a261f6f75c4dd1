/** The signer's process: it decides one request at a time, commits, and only then signs and answers. */
package lnhub.node.signer.core;
