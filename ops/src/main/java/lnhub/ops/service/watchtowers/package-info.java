/** The RPCs of the watchtower client. */
package lnhub.ops.service.watchtowers;
