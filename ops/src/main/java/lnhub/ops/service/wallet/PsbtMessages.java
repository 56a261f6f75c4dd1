package lnhub.ops.service.wallet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import lnhub.actors.chain.Wallet;
import lnhub.actors.funding.PsbtCalls;
import lnhub.actors.funding.PsbtCalls.Fund;
import lnhub.actors.funding.PsbtCalls.Template;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.lnrpc.OutPoint;
import lnhub.ops.walletrpc.FundPsbtRequest;
import lnhub.ops.walletrpc.PsbtCoinSelect;
import lnhub.ops.walletrpc.TxTemplate;
import lnhub.ops.walletrpc.UtxoLease;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** PSBTs and leases in lnd's messages. */
final class PsbtMessages {
    /** Under which lnd, and lncli, lease UTXOs when the client gives no id. */
    private static final Bytes32 LND_LEASE_ID =
            Bytes32.fromHex("ede19a92ed321a4705f8a1cccc1d4f6182545d4bb4fae08bd5937831b7e38f98");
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
        if (!(request.getMaxFeeRatio() >= 0)) {
            throw Refusals.invalid("max_fee_ratio must be 0 or more, got " + request.getMaxFeeRatio());
        }
        Bytes32 id = Requests.optional32("custom_lock_id", request.getCustomLockId()).orElse(LND_LEASE_ID);
        Refusals.check(!request.getInputLeaseNoExpiry() || !id.equals(LND_LEASE_ID) && !id.equals(Bytes32.ZEROES),
                "custom lock ID required for no-expiry input leases: custom_lock_id must be 32 random bytes");
        return new Fund(template(request), feerate(request, feeWithin),
                CoinWishes.leastConfirmations(request.getMinConfs(), request.getSpendUnconfirmed()),
                request.getMaxFeeRatio(), id,
                leaseSeconds(request.getLockExpirationSeconds(), request.getInputLeaseNoExpiry()));
    }

    static long leaseSeconds(long seconds, boolean noExpiry) {
        Refusals.check(!noExpiry || seconds == 0, "no-expiry cannot be combined with a duration");
        return seconds == 0 ? PsbtCalls.USUAL_LEASE_S : seconds;
    }

    static int perKw(long satPerKw) {
        return Requests.within("sat_per_kw", satPerKw, LEAST_PER_KW, MOST_PER_KW);
    }

    private static Template template(FundPsbtRequest request) {
        return switch (request.getTemplateCase()) {
            case PSBT -> new Template.Whole(Bytes.wrap(request.getPsbt().toByteArray()));
            case RAW -> payments(request.getRaw());
            case COIN_SELECT -> begun(request.getCoinSelect());
            case TEMPLATE_NOT_SET -> throw Refusals.invalid("transaction template missing, need to specify either PSBT"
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
            case CHANGEOUTPUT_NOT_SET -> throw Refusals.invalid("coin_select must say where change goes: either add or"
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
        return Requests.feeratePerKw(request.getSatPerVbyte(), 0).orElseThrow(() -> Refusals.invalid(
                "fee definition missing, need to specify either target_conf, sat_per_vbyte or sat_per_kw"));
    }

    static List<UtxoLease> leases(List<PsbtCalls.Leased> leases) {
        return leases.stream().map(leased -> UtxoLease.newBuilder().setId(Messages.bytes(leased.lease().name()))
                .setOutpoint(WalletMessages.outPoint(leased.utxo().outPoint())).setExpiration(leased.lease().untilS())
                .setPkScript(Messages.bytes(leased.utxo().scriptPubkey())).setValue(leased.utxo().amountSat())
                .setNoExpiry(leased.lease().untilS() >= Wallet.NO_EXPIRY).build()).toList();
    }
}
