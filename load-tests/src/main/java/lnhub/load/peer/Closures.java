package lnhub.load.peer;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.transactions.CommitmentNumber;

/**
 * Channels whose money was spent on chain though no peer has closed them.
 *
 * @param revoked those of them that a commitment of the hub has closed which it had revoked
 */
public record Closures(int all, int revoked) {

    /** @param height of the first block that is looked at */
    public static Closures since(int height, Coins coins, List<SyntheticPeer> peers) throws InterruptedException {
        // With what still waits to be mined.
        coins.mineBlocks(1);
        return in(coins.transactionsSince(height), peers.stream().flatMap(peer -> peer.channels().stream()).toList());
    }

    /** @param transactions as bitcoind shows them */
    static Closures in(Iterable<JsonNode> transactions, List<SyntheticChannel> channels) {
        Map<String, SyntheticChannel> open = new HashMap<>();
        channels.forEach(channel -> open.put(channel.point(), channel));
        int all = 0;
        int revoked = 0;
        for (JsonNode transaction : transactions) {
            for (JsonNode input : transaction.path("vin")) {
                SyntheticChannel spent = open.get(input.path("txid").asText() + ":" + input.path("vout").asInt());
                if (spent != null) {
                    all++;
                    revoked += isRevoked(spent, input.path("sequence").asLong(), transaction.path("locktime").asLong())
                            ? 1 : 0;
                }
            }
        }
        return new Closures(all, revoked);
    }

    private static boolean isRevoked(SyntheticChannel channel, long sequence, long lockTime) {
        ChannelParams params = channel.commitments().params();
        // Whoever is played has opened the channel.
        OptionalLong number = CommitmentNumber.read((int) sequence, (int) lockTime,
                params.local().basepoints().payment(), params.remote().basepoints().payment());
        return number.isPresent() && number.getAsLong() < channel.commitments().remote().number();
    }
}
