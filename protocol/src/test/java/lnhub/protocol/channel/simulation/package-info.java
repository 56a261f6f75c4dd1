/**
 * Drives whole nodes of pure channels by a seed, under faults, and checks the invariants after each step.
 */
package lnhub.protocol.channel.simulation;
