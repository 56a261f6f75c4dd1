package lnhub.ops.command;

import java.util.Comparator;
import java.util.List;
import lnhub.actors.chain.SpendingLimits;
import lnhub.ops.lnrpc.ListUnspentRequest;
import lnhub.ops.lnrpc.NewAddressRequest;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.Utxo;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.sweep.UtxoWorth;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** Pays small UTXOs to a new address of the wallet. Repeating it merges the next ones, so it needs no request id. */
@Command(name = "consolidate", description = "Merge up to 500 UTXOs below 60,000 sat into one.")
final class Consolidate extends Verb {
    private static final int WEIGHT_PER_VBYTE = 4;

    @Option(names = "--sat_per_vbyte", required = true, description = "fee rate; UTXOs that would lose half of their"
            + " value are left out")
    private int satPerVbyte;

    @Override
    int ask(NodeClient node) {
        if (satPerVbyte < 1) {
            throw wrong("--sat_per_vbyte must be at least 1, got " + satPerVbyte);
        }
        long inputFeeSat = (long) satPerVbyte * FeeInput.P2WPKH_WEIGHT / WEIGHT_PER_VBYTE;
        List<Utxo> small = node.lightning()
                .listUnspent(ListUnspentRequest.newBuilder().setMinConfs(1).setMaxConfs(Integer.MAX_VALUE).build())
                .getUtxosList().stream()
                .filter(utxo -> UtxoWorth.isSmall(utxo.getAmountSat()) && utxo.getAmountSat() > 2 * inputFeeSat)
                .sorted(Comparator.comparingLong(Utxo::getAmountSat).reversed()).toList();
        if (small.size() < 2) {
            progress("nothing was merged: fewer than two small confirmed UTXOs are worth twice their fee at "
                    + satPerVbyte + " sat/vB");
            return ExitCode.SOFTWARE;
        }
        List<Utxo> merged = small.subList(0, Math.min(small.size(), SpendingLimits.MAX_INPUTS));
        progress("merging " + merged.size() + " of " + small.size() + " UTXOs");
        return print(node.lightning().sendCoins(SendCoinsRequest.newBuilder().setSendAll(true)
                .setAddr(node.lightning().newAddress(NewAddressRequest.getDefaultInstance()).getAddress())
                .setSatPerVbyte(satPerVbyte).addAllOutpoints(merged.stream().map(Utxo::getOutpoint).toList())
                .build()));
    }
}
