package lnhub.ops.page;

/**
 * The latest result of one check that the database loses no confirmed commit.
 *
 * @param name    its label in the metrics
 * @param problem what it means when the check fails, in one sentence
 * @param remedy  what to do then
 */
public record DatabaseCheck(String name, boolean failed, String problem, String remedy) {
}
