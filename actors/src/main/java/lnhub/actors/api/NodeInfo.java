package lnhub.actors.api;

import java.time.Instant;
import java.util.List;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;

/** @param network "regtest", "signet", "testnet", "testnet4" or "mainnet". @param uris nodeId@host:port */
public record NodeInfo(PublicKey nodeId, String alias, int rgbColor, String version, String network, int blockHeight,
        Bytes32 blockHash, Instant blockTime, boolean syncedToChain, boolean syncedToGraph, int pendingChannels,
        int activeChannels, int inactiveChannels, int peers, List<String> uris, Features features) {
}
