/** The RPCs that the status page calls. */
package lnhub.ops.service.page;
