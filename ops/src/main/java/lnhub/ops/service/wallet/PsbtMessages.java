package lnhub.ops.service.wallet;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.IntUnaryOperator;
import lnhub.actors.api.PsbtApi;
import lnhub.actors.api.PsbtApi.Fund;
import lnhub.actors.api.PsbtApi.Template;
import lnhub.actors.api.TransactionApi.SendOutputs;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.lnrpc.OutPoint;
import lnhub.ops.walletrpc.FundPsbtRequest;
import lnhub.ops.walletrpc.FundPsbtResponse;
import lnhub.ops.walletrpc.PsbtCoinSelect;
import lnhub.ops.walletrpc.SendOutputsRequest;
import lnhub.ops.walletrpc.TxTemplate;
import lnhub.ops.walletrpc.UtxoLease;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Transactions that others sign too, in lnd's messages. */
final class PsbtMessages {
    private static final int LEAST_PER_KW = 253;
    private static final int MOST_PER_KW = 25_000_000;

    private PsbtMessages() {
    }

    static lnhub.protocol.transactions.OutPoint outPoint(String name, OutPoint coin) {
        Bytes32 txid = coin.getTxidBytes().isEmpty()
                ? Requests.bytes32(name + ".txid_str", coin.getTxidStr()).reversed()
                : Requests.bytes32(name + ".txid_bytes", coin.getTxidBytes());
        return new lnhub.protocol.transactions.OutPoint(txid, coin.getOutputIndex());
    }

    /** All change goes to P2WPKH, which the wallet has: some clients want P2TR and cannot be told otherwise. */
    static Fund fund(FundPsbtRequest request, IntUnaryOperator feeWithin) {
        Requests.refuse(request, "coin_selection_strategy");
        WalletMessages.checkAccount(request.getAccount());
        long seconds = request.getLockExpirationSeconds();
        if (!(request.getMaxFeeRatio() >= 0)) {
            throw Requests.invalid("max_fee_ratio must be 0 or more, got " + request.getMaxFeeRatio());
        }
        return new Fund(template(request), feerate(request, feeWithin),
                CoinWishes.leastConfirmations(request.getMinConfs(), request.getSpendUnconfirmed()),
                request.getMaxFeeRatio(),
                Requests.optional32("custom_lock_id", request.getCustomLockId()).orElse(PsbtApi.USUAL_NAME),
                seconds == 0 ? PsbtApi.USUAL_LEASE_S : seconds);
    }

    /** Whoever names no fee rate pays as the chain estimates. */
    static SendOutputs sendOutputs(SendOutputsRequest request) {
        Requests.refuse(request, "coin_selection_strategy");
        if (request.getOutputsCount() == 0) {
            throw Requests.invalid("must specify at least one output to create");
        }
        return new SendOutputs(request.getOutputsList().stream().map(output -> new TransactionOutput(
                Requests.checkSat("outputs.value", output.getValue()),
                Bytes.wrap(output.getPkScript().toByteArray()))).toList(),
                request.getSatPerKw() == 0 ? OptionalInt.empty() : OptionalInt.of(perKw(request.getSatPerKw())),
                CoinWishes.leastConfirmations(request.getMinConfs(), request.getSpendUnconfirmed()));
    }

    private static int perKw(long satPerKw) {
        return Requests.within("sat_per_kw", satPerKw, LEAST_PER_KW, MOST_PER_KW);
    }

    private static Template template(FundPsbtRequest request) {
        return switch (request.getTemplateCase()) {
            case PSBT -> new Template.Whole(Bytes.wrap(request.getPsbt().toByteArray()));
            case RAW -> payments(request.getRaw());
            case COIN_SELECT -> begun(request.getCoinSelect());
            case TEMPLATE_NOT_SET -> throw Requests.invalid("transaction template missing, need to specify either PSBT"
                    + " or raw TX template");
        };
    }

    private static Template payments(TxTemplate raw) {
        Map<String, Long> amountsSat = new HashMap<>();
        raw.getOutputsMap().forEach((address, sat) -> amountsSat.put(address, Requests.checkSat("outputs", sat)));
        return new Template.Payments(raw.getInputsList().stream().map(coin -> outPoint("inputs", coin)).toList(),
                amountsSat);
    }

    private static Template begun(PsbtCoinSelect begun) {
        Bytes psbt = Bytes.wrap(begun.getPsbt().toByteArray());
        return switch (begun.getChangeOutputCase()) {
            case EXISTING_OUTPUT_INDEX -> new Template.Begun(psbt, Requests.within("existing_output_index",
                    begun.getExistingOutputIndex(), 0, Integer.MAX_VALUE));
            case ADD -> new Template.Begun(psbt, -1);
            case CHANGEOUTPUT_NOT_SET -> throw Requests.invalid("coin_select must say where change goes: either add or"
                    + " existing_output_index");
        };
    }

    private static int feerate(FundPsbtRequest request, IntUnaryOperator feeWithin) {
        if (request.getTargetConf() != 0) {
            return feeWithin.applyAsInt(request.getTargetConf());
        }
        if (request.getSatPerKw() != 0) {
            return perKw(request.getSatPerKw());
        }
        return Requests.feeratePerKw(request.getSatPerVbyte(), 0).orElseThrow(() -> Requests.invalid(
                "fee definition missing, need to specify either target_conf, sat_per_vbyte or sat_per_kw"));
    }

    static FundPsbtResponse funded(PsbtApi.Funded funded) {
        return FundPsbtResponse.newBuilder().setFundedPsbt(Messages.bytes(funded.psbt()))
                .setChangeOutputIndex(funded.change())
                .addAllLockedUtxos(funded.leased().stream().map(PsbtMessages::lease).toList()).build();
    }

    static UtxoLease lease(PsbtApi.LeasedCoin coin) {
        return UtxoLease.newBuilder().setId(Messages.bytes(coin.name()))
                .setOutpoint(WalletMessages.outPoint(coin.outPoint())).setExpiration(coin.untilS())
                .setPkScript(Messages.bytes(coin.scriptPubkey())).setValue(coin.amountSat()).build();
    }
}
