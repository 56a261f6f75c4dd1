/** Drives the fee engine of {@code lnhub.routing.fees}: gathers its signals, stores its rounds, and explains them. */
package lnhub.actors.fees;
