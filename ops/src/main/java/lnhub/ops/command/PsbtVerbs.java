package lnhub.ops.command;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import lnhub.ops.json.JsonInput;
import lnhub.ops.lnrpc.OutPoint;
import lnhub.ops.walletrpc.FinalizePsbtRequest;
import lnhub.ops.walletrpc.FinalizePsbtResponse;
import lnhub.ops.walletrpc.FundPsbtRequest;
import lnhub.ops.walletrpc.FundPsbtResponse;
import lnhub.ops.walletrpc.PsbtCoinSelect;
import lnhub.ops.walletrpc.TxTemplate;
import lnhub.ops.walletrpc.UtxoLease;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Transactions that others sign too (BIP 174), written in base 64; lncli has them below {@code wallet psbt}. */
final class PsbtVerbs {
    private static final int DEFAULT_TARGET = 6;

    private PsbtVerbs() {
    }

    @Command(name = "psbt", description = "Transactions that others sign too.",
        subcommands = {Fund.class, FundTemplate.class, Finalize.class})
    static final class Psbt {
        @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
        private boolean help;
    }

    /** What both ways of funding ask for. */
    abstract static class Funding extends Verb {
        @Option(names = "--template_psbt", paramLabel = "BASE64", description = "what is to be paid")
        String template;
        @Option(names = "--conf_target", paramLabel = "BLOCKS", description = "within which it confirms (default: 6)")
        private int target;
        @Option(names = "--sat_per_vbyte", description = "fee rate, instead")
        private long satPerVbyte;
        @Option(names = "--min_confs", description = "confirmations at least of the coins (default: 1)")
        private int leastConfirmations;

        final ByteString base64(String name, String text) {
            try {
                return ByteString.copyFrom(Base64.getDecoder().decode(text));
            } catch (IllegalArgumentException e) {
                throw wrong(name + " must be in base 64");
            }
        }

        final int fund(NodeClient node, FundPsbtRequest.Builder request) {
            request.setMinConfs(leastConfirmations);
            if (satPerVbyte != 0) {
                request.setSatPerVbyte(satPerVbyte);
            } else {
                request.setTargetConf(target == 0 ? DEFAULT_TARGET : target);
            }
            FundPsbtResponse funded = node.walletKit().fundPsbt(request.build());
            line("{%n    \"psbt\": \"%s\",%n    \"change_output_index\": %d,%n    \"locks\": [%s]%n}",
                    Base64.getEncoder().encodeToString(funded.getFundedPsbt().toByteArray()),
                    funded.getChangeOutputIndex(), funded.getLockedUtxosList().stream().map(Funding::lock)
                            .collect(Collectors.joining(", ")));
            return ExitCode.OK;
        }

        private static String lock(UtxoLease lease) {
            return "{\"id\": \"" + HexFormat.of().formatHex(lease.getId().toByteArray()) + "\", \"outpoint\": \""
                    + lease.getOutpoint().getTxidStr() + ":" + lease.getOutpoint().getOutputIndex()
                    + "\", \"expiration\": " + lease.getExpiration() + ", \"pk_script\": \""
                    + Base64.getEncoder().encodeToString(lease.getPkScript().toByteArray()) + "\", \"value\": "
                    + lease.getValue() + "}";
        }
    }

    @Command(name = "fund", description = "Pay with coins of the wallet; it signs and publishes nothing yet.")
    static final class Fund extends Funding {
        @Option(names = "--outputs", paramLabel = "JSON", description = "instead: {\"ADDRESS\": SATOSHI, ...}")
        private String outputs;
        @Option(names = "--inputs", paramLabel = "JSON", description = "coins that pay: [\"TXID:INDEX\", ...]")
        private String inputs = "";

        @Override
        int ask(NodeClient node) {
            if ((template == null) == (outputs == null)) {
                throw wrong("either --template_psbt or --outputs says what is to be paid");
            }
            return fund(node, template != null
                    ? FundPsbtRequest.newBuilder().setPsbt(base64("--template_psbt", template))
                    : FundPsbtRequest.newBuilder().setRaw(raw()));
        }

        private TxTemplate raw() {
            TxTemplate.Builder raw = TxTemplate.newBuilder();
            try {
                JsonInput.merge("{\"outputs\":" + outputs + "}", raw);
            } catch (InvalidProtocolBufferException e) {
                throw wrong("--outputs must be {\"ADDRESS\": SATOSHI, ...}: " + e.getMessage());
            }
            List<String> coins = List.of(inputs.replaceAll("[\\[\\]\"\\s]", "").split(","));
            coins.stream().filter(coin -> !coin.isEmpty()).map(this::channelPoint)
                    .forEach(coin -> raw.addInputs(OutPoint.newBuilder()
                            .setTxidStr(coin.getFundingTxidStr()).setOutputIndex(coin.getOutputIndex())));
            return raw.build();
        }
    }

    @Command(name = "fundtemplate", description = "Add what a transaction lacks that others pay for, too.")
    static final class FundTemplate extends Funding {
        @Option(names = "--change_output_index",
                description = "the output that gets what is left; -1 (default): a new one")
        private int change = -1;

        @Override
        int ask(NodeClient node) {
            if (template == null) {
                throw wrong("--template_psbt is missing");
            }
            PsbtCoinSelect.Builder begun = PsbtCoinSelect.newBuilder().setPsbt(base64("--template_psbt", template));
            return fund(node, FundPsbtRequest.newBuilder().setCoinSelect(
                    change < 0 ? begun.setAdd(true) : begun.setExistingOutputIndex(change)));
        }
    }

    @Command(name = "finalize", description = "Sign as the last one; publish it with wallet publishtx.")
    static final class Finalize extends Verb {
        @Parameters(arity = "0..1", paramLabel = "BASE64", description = "the transaction")
        private String psbt;
        @Option(names = "--funded_psbt", paramLabel = "BASE64", description = "the same")
        private String psbtFlag;

        @Override
        int ask(NodeClient node) {
            ByteString funded;
            try {
                funded = ByteString.copyFrom(Base64.getDecoder().decode(either(psbt, psbtFlag, "BASE64")));
            } catch (IllegalArgumentException e) {
                throw wrong("the transaction must be in base 64");
            }
            FinalizePsbtResponse done = node.walletKit().finalizePsbt(
                    FinalizePsbtRequest.newBuilder().setFundedPsbt(funded).build());
            Map<String, String> answer = new LinkedHashMap<>();
            answer.put("psbt", Base64.getEncoder().encodeToString(done.getSignedPsbt().toByteArray()));
            answer.put("final_tx", HexFormat.of().formatHex(done.getRawFinalTx().toByteArray()));
            return print(answer);
        }
    }
}
