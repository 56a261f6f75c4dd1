/** The RPCs of the fee engine. */
package lnhub.ops.service.fees;
