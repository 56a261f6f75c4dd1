package lnhub.ops.command;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import lnhub.ops.json.JsonInput;
import lnhub.ops.lnrpc.BatchOpenChannelRequest;
import lnhub.ops.lnrpc.PendingUpdate;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Several channels with one transaction, all or none. */
@Command(name = "batchopenchannel", description = "Open channels to several peers with one transaction, all or none.")
final class BatchOpenChannel extends Verb {
    /** People write them in hexadecimal, and JSON has base 64 for bytes. */
    private static final Pattern IDS = Pattern.compile(
            "(\"(?:node_pubkey|pending_chan_id)\"\\s*:\\s*\")([0-9a-fA-F]{64,66})\"");

    @Parameters(paramLabel = "JSON",
            description = "[{\"node_pubkey\": \"...\", \"local_funding_amount\": SATOSHI}, ...]")
    private String channels;
    @Option(names = "--sat_per_vbyte", description = "fee rate; without it as the chain estimates")
    private long satPerVbyte;
    @Option(names = "--conf_target", paramLabel = "BLOCKS", description = "within so many, instead of a fee rate")
    private int target;
    @Option(names = "--min_confs", description = "confirmations at least of the coins that pay (default: 1)")
    private int leastConfirmations;
    @Option(names = "--label", description = "written beside the transaction", converter = Arguments.Verbatim.class)
    private String label = "";

    @Override
    int ask(NodeClient node) {
        var request = BatchOpenChannelRequest.newBuilder();
        try {
            JsonInput.merge("{\"channels\":" + IDS.matcher(channels).replaceAll(found -> found.group(1)
                    + Base64.getEncoder().encodeToString(bytes("node_pubkey", found.group(2)).toByteArray()) + "\"")
                    + "}", request);
        } catch (InvalidProtocolBufferException e) {
            throw wrong("JSON must be [{\"node_pubkey\": \"...\", \"local_funding_amount\": SATOSHI}, ...]: "
                    + e.getMessage());
        }
        for (PendingUpdate pending : node.lightning().batchOpenChannel(request.setSatPerVbyte(satPerVbyte)
                .setTargetConf(target).setMinConfs(leastConfirmations).setLabel(label).build())
                .getPendingChannelsList()) {
            Map<String, String> channel = new LinkedHashMap<>();
            channel.put("funding_txid", txid(pending.getTxid()));
            channel.put("funding_output_index", Integer.toString(pending.getOutputIndex()));
            print(channel);
        }
        return ExitCode.OK;
    }

    @Override
    String beforeRepeating() {
        return "look with pendingchannels before you repeat it";
    }
}
