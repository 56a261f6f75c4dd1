package lnhub.ops.service.wallet;

import java.util.List;
import java.util.Optional;
import lnhub.actors.api.WalletApi;
import lnhub.ops.api.Messages;
import lnhub.ops.lnrpc.OutputDetail;
import lnhub.ops.lnrpc.OutputScriptType;
import lnhub.ops.lnrpc.PreviousOutPoint;
import lnhub.ops.lnrpc.Transaction;
import lnhub.protocol.units.Bytes;

/** One transaction of the wallet in lnd's message. */
final class TransactionMessages {
    private static final int OP_0 = 0x00;
    private static final int OP_1 = 0x51;
    private static final int OP_16 = 0x60;
    private static final int OP_RETURN = 0x6a;

    private TransactionMessages() {
    }

    static Transaction transaction(WalletApi.Transaction tx) {
        var message = Transaction.newBuilder().setTxHash(Messages.txid(tx.txid())).setAmount(tx.amountSat())
                .setNumConfirmations(tx.confirmations()).setBlockHash(tx.blockHash().map(Messages::txid).orElse(""))
                .setBlockHeight(tx.height()).setTimeStamp(tx.time().getEpochSecond()).setTotalFees(tx.feeSat())
                .setRawTxHex(tx.raw().toHex()).setLabel(tx.label())
                .addAllDestAddresses(tx.outputs().stream().map(WalletApi.Output::address).flatMap(Optional::stream)
                        .toList());
        List<WalletApi.Output> outputs = tx.outputs();
        for (int i = 0; i < outputs.size(); i++) {
            WalletApi.Output output = outputs.get(i);
            message.addOutputDetails(OutputDetail.newBuilder().setOutputType(type(output.scriptPubkey()))
                    .setAddress(output.address().orElse("")).setPkScript(output.scriptPubkey().toHex())
                    .setOutputIndex(i).setAmount(output.amountSat()).setIsOurAddress(output.ours()));
        }
        tx.inputs().forEach(input -> message.addPreviousOutpoints(PreviousOutPoint.newBuilder()
                .setOutpoint(Messages.outPoint(input.outPoint())).setIsOurOutput(input.ours())));
        return message.build();
    }

    /** By the first byte and the length: nothing else fits what addresses stand for. */
    private static OutputScriptType type(Bytes script) {
        int first = script.isEmpty() ? -1 : script.at(0) & 0xFF;
        int length = script.length();
        if (first == OP_0 && length == 22) {
            return OutputScriptType.SCRIPT_TYPE_WITNESS_V0_PUBKEY_HASH;
        }
        if (first == OP_0 && length == 34) {
            return OutputScriptType.SCRIPT_TYPE_WITNESS_V0_SCRIPT_HASH;
        }
        if (first == OP_1 && length == 34) {
            return OutputScriptType.SCRIPT_TYPE_WITNESS_V1_TAPROOT;
        }
        if (first >= OP_1 && first <= OP_16 && length >= 4 && length <= 42) {
            return OutputScriptType.SCRIPT_TYPE_WITNESS_UNKNOWN;
        }
        return first == OP_RETURN ? OutputScriptType.SCRIPT_TYPE_NULLDATA : older(script);
    }

    private static OutputScriptType older(Bytes script) {
        String hex = script.length() <= 25 ? script.toHex() : "";
        if (hex.matches("76a914.{40}88ac")) {
            return OutputScriptType.SCRIPT_TYPE_PUBKEY_HASH;
        }
        return hex.matches("a914.{40}87") ? OutputScriptType.SCRIPT_TYPE_SCRIPT_HASH
                : OutputScriptType.SCRIPT_TYPE_NON_STANDARD;
    }
}
