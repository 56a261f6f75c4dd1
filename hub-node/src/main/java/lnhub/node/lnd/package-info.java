/**
 * Moving in from lnd: its channels become the hub's, are verified and written, and the move is tied to a start or
 * undone (ops/decisions/lnd-import.md). lnd's formats are in {@code store} and {@code records}, its wallet in
 * {@code sweep}, and the questions to the operator in {@code lnhub.node.command}.
 */
package lnhub.node.lnd;
