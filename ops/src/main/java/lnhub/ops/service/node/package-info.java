/** The RPCs about the node itself, its processes and its macaroons. */
package lnhub.ops.service.node;
