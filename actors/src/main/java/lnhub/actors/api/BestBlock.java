package lnhub.actors.api;

import lnhub.protocol.units.Bytes32;

/** The tip of the chain. */
public record BestBlock(int height, Bytes32 hash) {
}
