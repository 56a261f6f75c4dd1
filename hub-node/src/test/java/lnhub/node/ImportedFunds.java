package lnhub.node;

import static lnhub.node.ImportNetwork.requirePaid;
import static lnhub.node.ImportedHub.succeed;
import static lnhub.node.InteropNetwork.await;
import static lnhub.node.MovedChannel.RECEIVED_SAT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Brings what was lnd's into the hub's wallet, by sweeps and closes, and accounts for it. */
record ImportedFunds(ImportNetwork network, ImportedHub hub) {
    /** The most that the fees of one close or sweep may be. */
    private static final long FEES_SAT = 30_000;

    void requireSwept(List<JsonNode> utxos) throws IOException {
        sweep(LndBeforeImport.totalSat(utxos));
        assertThat(utxos).noneMatch(utxo -> network.chain().isUnspent(utxo.path("outpoint").path("txid_str").asText()
                + ":" + utxo.path("outpoint").path("output_index").asInt()));
    }

    private void sweep(long sweptSat) throws IOException {
        long dueSat = hub.onChainSat() + sweptSat;
        succeed(hub.sweep());
        network.mine(1);
        await("the sweep to arrive", () -> hub.onChainSat() >= dueSat - FEES_SAT);
        requireArrived("the sweep of " + sweptSat + " sat", dueSat, FEES_SAT);
    }

    /** Its upfront shutdown script is an address of lnd's wallet. */
    void closeToLndsWallet(MovedChannel channel) throws IOException {
        long balanceSat = balanceSat(channel);
        hub.ask("closechannel --chan_point " + channel.funding());
        requireClosed(Map.of(channel, "COOPERATIVE_CLOSE"), hub.onChainSat());
        sweep(balanceSat);
    }

    /** The hub claims the received HTLC with its preimage, and the offered one after its timeout. */
    void forceCloseWithHtlcs(MovedChannel channel, String closeType, Runnable closing) {
        long dueSat = hub.onChainSat() + balanceSat(channel) + RECEIVED_SAT;
        MovedChannel.Held held = channel.hold(hub);
        closing.run();
        network.awaitSpend(channel.funding());
        network.mine(1);
        succeed(hub.tell("settleinvoice " + held.preimage()));
        requireClosed(Map.of(channel, closeType), dueSat);
        requirePaid(channel.peer(), held.received());
        assertThat(Await.get(held.offered()).out()).contains("FAILED");
    }

    /** The peer is stopped, since it is not written to meet a revoked commitment of its own. */
    void breach(MovedChannel channel, String commitment) {
        long dueSat = hub.onChainSat() + PeerProcess.CAPACITY_SAT;
        channel.peer().stop();
        network.chain().call("sendrawtransaction", commitment);
        requireClosed(Map.of(channel, "BREACH_CLOSE"), dueSat);
    }

    long balanceSat(MovedChannel channel) {
        return balanceSat(hub.channel(channel.funding()));
    }

    /** Before any fee: the capacity less what is the peer's, for whoever pays for the commitment. */
    static long balanceSat(JsonNode channel) {
        return channel.path("initiator").asBoolean()
                ? channel.path("capacity").asLong() - channel.path("remote_balance").asLong()
                : channel.path("local_balance").asLong();
    }

    static Map<MovedChannel, String> closedByPeers(List<MovedChannel> channels) {
        return channels.stream().collect(Collectors.toMap(channel -> channel, _ -> "REMOTE_FORCE_CLOSE"));
    }

    /**
     * Mines until the hub is done with these channels.
     *
     * @param closeTypes as closedchannels must name them
     * @param dueSat     what its wallet would then have if there were no fees
     */
    void requireClosed(Map<MovedChannel, String> closeTypes, long dueSat) {
        closeTypes.keySet().forEach(channel -> network.awaitSpend(channel.funding()));
        network.mineUntil(() -> closeTypes.keySet().stream().noneMatch(channel -> closeType(channel).isEmpty()),
                () -> hub.ask("pendingchannels").toString());
        closeTypes.forEach((channel, type) -> assertThat(closeType(channel)).as("%s", channel).isEqualTo(type));
        requireArrived(closeTypes.toString(), dueSat, FEES_SAT * closeTypes.size());
    }

    private String closeType(MovedChannel channel) {
        return ImportNetwork.channel(hub.awaitAnswer("closedchannels"), channel.funding()).path("close_type").asText();
    }

    private void requireArrived(String what, long dueSat, long feesSat) {
        long hasSat = hub.onChainSat();
        System.out.println("after " + what + " the wallet has " + hasSat + " sat, fees " + (dueSat - hasSat));
        assertThat(hasSat).as("the wallet after %s", what).isBetween(dueSat - feesSat, dueSat);
    }
}
