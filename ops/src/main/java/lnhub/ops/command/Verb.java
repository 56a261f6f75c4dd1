package lnhub.ops.command;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.ConnectException;
import java.util.HexFormat;
import javax.net.ssl.SSLHandshakeException;
import lnhub.ops.access.OwnRefusal;
import lnhub.ops.json.MessageJson;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.OutPoint;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;

/**
 * One of lncli's verbs: asks a running node and prints its answer. Exit status 0 when the node did it, 1 when it
 * refused or could not be asked, 2 when the command line was wrong.
 */
abstract class Verb extends LocalVerb {
    /** What the gRPC client says of a connection that ended without an error of its own. */
    private static final String CLOSED = "Network closed for unknown reason";

    @Mixin
    private NodeOptions asked;

    /** @return the exit status */
    abstract int ask(NodeClient node);

    @Override
    public final Integer call() throws IOException {
        NodeClient node = asked.connect(spec());
        try (node) {
            return ask(node);
        } catch (StatusRuntimeException e) {
            progress(explain(e, node.hasOnlyRead()));
            return ExitCode.SOFTWARE;
        }
    }

    final NodeOptions options() {
        return asked;
    }

    /** What to do when it is not known whether the node did it. */
    String beforeRepeating() {
        return "look before you repeat it";
    }

    /** @param onlyRead whether no call can have changed anything, so that no outcome is in doubt */
    private String explain(StatusRuntimeException failure, boolean onlyRead) {
        Status status = failure.getStatus();
        String rpcServer = asked.server();
        if (status.getCode() == Status.Code.UNAVAILABLE && status.getCause() instanceof SSLHandshakeException) {
            return "what answers at " + rpcServer + " does not have the certificate " + asked.certificate()
                    + " (" + status.getCause().getMessage() + "): is --data-folder that of this node?";
        }
        if (status.getCode() == Status.Code.UNAVAILABLE && status.getCause() instanceof ConnectException) {
            return "no node answers at " + rpcServer + ": is one running there (hub start, or hub demo --stay),"
                    + " and is --rpcserver right?";
        }
        if (isCut(status)) {
            return "the connection to " + rpcServer + " ended before the answer came"
                    + (onlyRead ? "" : ": what was asked for may have been done, so " + beforeRepeating())
                    + (!asked.isPlaintext() ? "" : ". Or the node lets nobody in"
                    + " without a certificate and a macaroon, and there is no " + asked.certificate()
                    + ": say with --data-folder where its data are");
        }
        String why = (status.getDescription() == null ? status.getCode() : status.getDescription())
                + " (" + status.getCode() + ")";
        if (onlyRead && (status.getCode() == Status.Code.DEADLINE_EXCEEDED || isBroken(failure))) {
            return why;
        }
        // With that code the node says that it may yet do what was asked for, and what to do about it.
        return status.getCode() == Status.Code.DEADLINE_EXCEEDED ? "the outcome is not known: " + why
                : isBroken(failure) ? "the outcome is not known: " + why + "; " + beforeRepeating()
                : "the node refused: " + why;
    }

    /** Something has failed on the way, in the node or in a proxy before it, at a point that nobody tells. */
    private static boolean isBroken(StatusRuntimeException failure) {
        Status.Code code = failure.getStatus().getCode();
        return code == Status.Code.INTERNAL || code == Status.Code.UNKNOWN
                || code == Status.Code.UNAVAILABLE && !OwnRefusal.is(failure);
    }

    /** Nobody here cancels a call. A node that is stopped does, and what it has begun goes on. */
    private static boolean isCut(Status status) {
        String why = String.valueOf(status.getDescription());
        return status.getCode() == Status.Code.CANCELLED || status.getCode() == Status.Code.UNAVAILABLE
                && (status.getCause() != null || CLOSED.equals(why) || why.contains("GOAWAY"));
    }

    final int print(Message... answer) {
        spec().commandLine().getOut().println(MessageJson.lncli(answer));
        return ExitCode.OK;
    }

    /** @param text txid:index, as listchannels prints it */
    final ChannelPoint channelPoint(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0 || !text.substring(colon + 1).matches("[0-9]{1,5}")) {
            throw wrong("chan_point must be TXID:INDEX, got " + text);
        }
        return ChannelPoint.newBuilder().setFundingTxidStr(text.substring(0, colon))
                .setOutputIndex(Integer.parseInt(text.substring(colon + 1))).build();
    }

    /** @param text txid:index, as listunspent prints it */
    final OutPoint coin(String text) {
        if (!text.matches("[0-9a-fA-F]{64}:[0-9]{1,9}")) {
            throw wrong("a coin must be TXID:INDEX, got " + text);
        }
        int colon = text.indexOf(':');
        return OutPoint.newBuilder().setTxidStr(text.substring(0, colon))
                .setOutputIndex(Integer.parseInt(text.substring(colon + 1))).build();
    }

    /** A transaction id as people write it: the bytes that the API sends, backwards. */
    static String txid(ByteString bytes) {
        byte[] reversed = bytes.toByteArray();
        for (int i = 0; i < reversed.length / 2; i++) {
            byte swapped = reversed[i];
            reversed[i] = reversed[reversed.length - 1 - i];
            reversed[reversed.length - 1 - i] = swapped;
        }
        return HexFormat.of().formatHex(reversed);
    }
}
