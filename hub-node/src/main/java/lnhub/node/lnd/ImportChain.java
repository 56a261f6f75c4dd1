package lnhub.node.lnd;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.actors.chain.ChainException;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.bitcoind.RpcError;
import lnhub.node.lnd.records.LndChannel;
import lnhub.node.lnd.records.LndNode;
import lnhub.node.lnd.records.LndWallet;
import lnhub.protocol.channel.Event;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** What an import asks bitcoind: whether lnd's folder is recent, whether there is time, and for its closes. */
public final class ImportChain {
    /** A folder that is further behind may be a copy. */
    private static final int MOST_BLOCKS_BEHIND = 6;
    /** About two hours: for the import, the start and the peers' connections. */
    private static final int BLOCKS_TO_START = 12;

    private final Map<OutPoint, Close> closes = new HashMap<>();

    /** @param blockHash in internal byte order */
    record Close(Bytes transaction, Bytes32 blockHash, long atMs) {
    }

    /** Enough for a node without closes. */
    ImportChain() {
    }

    /**
     * @param stoppedSince the operator's word that lnd has not run since its last block
     * @throws IOException if the node must not be imported now
     */
    public static ImportChain check(LndNode node, BitcoindConfig config, boolean stoppedSince)
            throws IOException, InterruptedException {
        ImportChain chain = new ImportChain();
        if (stoppedSince && node.dueHeight().isEmpty() && node.closing().isEmpty()) {
            return chain;
        }
        try (BitcoindRpc bitcoind = new BitcoindRpc(config)) {
            Optional<String> refusal = refusal(node.wallet().lastBlock().map(LndWallet.LastBlock::height),
                    node.dueHeight(), bitcoind.call("getblockchaininfo").path("headers").asInt(), stoppedSince);
            if (refusal.isPresent()) {
                throw new IOException(refusal.get() + "; nothing was changed");
            }
            for (LndChannel channel : node.closing()) {
                chain.closes.put(channel.funding(), fetch(bitcoind, channel));
            }
            return chain;
        } catch (ChainException | RpcError failed) {
            throw new IOException("the import needs bitcoind (hub.chain), to compare its blocks with lnd's: "
                    + failed.getMessage(), failed);
        }
    }

    static Optional<String> refusal(Optional<Integer> lastBlock, OptionalInt dueHeight, int tip,
            boolean stoppedSince) {
        if (lastBlock.orElse(tip) > tip + MOST_BLOCKS_BEHIND) {
            return Optional.of("bitcoind is at block " + tip + ", and lnd has seen block " + lastBlock.get()
                    + ": check hub.chain, or wait until bitcoind is synced");
        }
        if (!stoppedSince && lastBlock.filter(height -> tip - height <= MOST_BLOCKS_BEHIND).isEmpty()) {
            return Optional.of(lastBlock.map(height -> "lnd's last block is " + height + ", and bitcoind is at " + tip)
                    .orElse("lnd's last block is unknown") + ", so this may be an old copy of its folder. Only if lnd"
                    + " has not run anywhere since, add --stopped-since");
        }
        return dueHeight.stream().filter(due -> due - tip < BLOCKS_TO_START).mapToObj(due -> "an HTLC is due at block "
                + due + ", and bitcoind is at " + tip + ": the hub needs " + BLOCKS_TO_START + " blocks to take over."
                + " Start lnd now (after \"hub import-lnd undo\", if a run was interrupted), and let that HTLC end")
                .findFirst();
    }

    private static Close fetch(BitcoindRpc bitcoind, LndChannel channel) throws IOException, InterruptedException {
        LndChannel.Close close = channel.close().orElseThrow();
        String txid = close.txid().reversed().toHex();
        try {
            String block = bitcoind.call("getblockhash", close.height()).asText();
            return new Close(Bytes.fromHex(bitcoind.call("getrawtransaction", txid, false, block).asText()),
                    Bytes32.fromHex(block).reversed(),
                    1000 * bitcoind.call("getblockheader", block).path("time").asLong());
        } catch (RpcError missing) {
            throw new IOException("bitcoind does not have the close " + txid + " of channel " + channel.channelPoint()
                    + " in block " + close.height() + " (" + missing.getMessage() + "): the hub needs the blocks from"
                    + " there on; nothing was changed", missing);
        }
    }

    /** When its balance was last as imported. */
    long openUntilMs(ImportedChannel channel) {
        return Optional.ofNullable(closes.get(channel.lnd().funding())).map(Close::atMs)
                .orElseGet(System::currentTimeMillis);
    }

    /** Empty for an open channel. */
    Optional<Event.FundingSpent> spent(ImportedChannel channel) {
        return channel.lnd().close().map(close -> {
            Close found = closes.get(channel.lnd().funding());
            return new Event.FundingSpent(close.txid(), found.transaction, close.height(), found.blockHash,
                    channel.spend());
        });
    }
}
