package lnhub.actors.api;

import java.util.OptionalLong;

/**
 * In millionths of the amount.
 *
 * @param theirsPpm empty until the peer has announced it
 * @param pinned whether the fee engine leaves ours alone
 */
public record FeeRates(long oursPpm, OptionalLong theirsPpm, boolean pinned) {
}
