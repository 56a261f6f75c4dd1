/**
 * A model of the market for forwards: a graph, payments, and payers who choose routes. It knows no fee strategy, so
 * that none can be favoured by it. Its assumptions are listed in ops/guide/fees.md.
 */
package lnhub.load.market;
