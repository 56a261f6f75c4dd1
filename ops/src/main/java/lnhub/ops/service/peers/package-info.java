/** The RPCs about peers. */
package lnhub.ops.service.peers;
