package lnhub.ops.api;

import com.google.protobuf.ByteString;
import lnhub.actors.api.NetworkApi.NetworkNode;
import lnhub.ops.lnrpc.NodeInfo;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;

/** Single nodes and channels of the network in lnd's messages. */
final class LookupMessages {
    private LookupMessages() {
    }

    static NodeInfo node(NetworkNode found, boolean withChannels) {
        var message = NodeInfo.newBuilder().setNode(GraphMessages.node(found.node()))
                .setNumChannels(found.channelCount()).setTotalCapacity(found.capacitySat());
        if (withChannels) {
            found.channels().forEach(channel -> message.addChannels(GraphMessages.edge(channel)));
        }
        return message.build();
    }

    /** @param text txid:index, as explorers show it */
    static OutPoint outPoint(String name, String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0 || !text.substring(colon + 1).matches("[0-9]{1,9}")) {
            throw Requests.invalid(name + " must be TXID:INDEX");
        }
        return new OutPoint(Requests.bytes32(name, text.substring(0, colon)).reversed(),
                Integer.parseInt(text.substring(colon + 1)));
    }

    static Bytes text(ByteString msg) {
        if (msg.isEmpty()) {
            throw Requests.invalid("msg must be the text that is signed");
        }
        return Bytes.wrap(msg.toByteArray());
    }
}
