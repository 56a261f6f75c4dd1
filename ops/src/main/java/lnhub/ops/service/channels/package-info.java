/** The RPCs that list, splice and close channels. */
package lnhub.ops.service.channels;
