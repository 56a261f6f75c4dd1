/**
 * The fee engine: from balances and flows it decides what each channel asks, and which peers to refill. It keeps
 * nothing and applies nothing; a round's state and time are arguments.
 */
package lnhub.routing.fees;
