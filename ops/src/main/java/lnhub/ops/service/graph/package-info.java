/** The RPCs that read the network graph. */
package lnhub.ops.service.graph;
