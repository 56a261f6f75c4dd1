/** The RPCs for forwards and forwarding policies. */
package lnhub.ops.service.forwarding;
