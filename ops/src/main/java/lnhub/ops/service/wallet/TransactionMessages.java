package lnhub.ops.service.wallet;

import java.util.Optional;
import java.util.function.Function;
import lnhub.actors.rpc.TransactionQueries.Listed;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Messages;
import lnhub.ops.lnrpc.OutputDetail;
import lnhub.ops.lnrpc.OutputScriptType;
import lnhub.ops.lnrpc.PreviousOutPoint;
import lnhub.ops.lnrpc.Transaction;
import lnhub.ops.walletrpc.GetTransactionRequest;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** One transaction of the wallet in lnd's message. */
final class TransactionMessages {
    private static final int OP_0 = 0x00;
    private static final int OP_1 = 0x51;
    private static final int OP_16 = 0x60;
    private static final int OP_RETURN = 0x6a;

    private TransactionMessages() {
    }

    static Bytes32 txid(GetTransactionRequest request) {
        Refusals.check(request.getTxid().matches("[0-9a-fA-F]{64}"), "txid must be 64 hexadecimal digits");
        return Bytes32.fromHex(request.getTxid()).reversed();
    }

    /** A row without its raw transaction gives no inputs and outputs. */
    static Transaction transaction(Listed listed, Function<Bytes, Optional<String>> addressOf) {
        var row = listed.row();
        var message = Transaction.newBuilder().setTxHash(Messages.txid(row.txid())).setAmount(row.amountSat())
                .setNumConfirmations(listed.confirmations())
                .setBlockHash(listed.confirmations() == 0 ? "" : Messages.txid(row.blockHash()))
                .setBlockHeight(row.height()).setTimeStamp(row.timeS()).setTotalFees(listed.feeSat())
                .setRawTxHex(row.raw().toHex()).setLabel(listed.label());
        if (row.raw().isEmpty()) {
            return message.build();
        }
        ChainTransaction tx = ChainTransaction.parse(row.raw());
        for (int i = 0; i < tx.outputs().size(); i++) {
            TransactionOutput output = tx.outputs().get(i);
            Optional<String> address = addressOf.apply(output.scriptPubkey());
            address.ifPresent(message::addDestAddresses);
            message.addOutputDetails(OutputDetail.newBuilder().setOutputType(type(output.scriptPubkey()))
                    .setAddress(address.orElse("")).setPkScript(output.scriptPubkey().toHex())
                    .setOutputIndex(i).setAmount(output.amountSat()).setIsOurAddress(row.ourOutputs().get(i)));
        }
        for (int i = 0; i < tx.inputs().size(); i++) {
            message.addPreviousOutpoints(PreviousOutPoint.newBuilder().setIsOurOutput(row.ourInputs().get(i))
                    .setOutpoint(Messages.outPoint(tx.inputs().get(i).outPoint())));
        }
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
