/** Fee strategies, and their comparison in the market of {@code lnhub.load.market}. */
package lnhub.load.fees;
