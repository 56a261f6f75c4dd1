/**
 * What somebody who watches the hub wants to know, gathered from {@link lnhub.actors.api.NodeApi} at a cost that does not
 * grow with how many watch. How it is sent is not known here, and how it looks neither.
 */
package lnhub.ops.page;
