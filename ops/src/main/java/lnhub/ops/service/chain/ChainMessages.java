package lnhub.ops.service.chain;

import com.google.protobuf.ByteString;
import java.util.Optional;
import lnhub.actors.chain.Tip;
import lnhub.actors.rpc.ChainNotifier.Place;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.chainrpc.BlockEpoch;
import lnhub.ops.chainrpc.ConfDetails;
import lnhub.ops.chainrpc.ConfEvent;
import lnhub.ops.chainrpc.Outpoint;
import lnhub.ops.chainrpc.Reorg;
import lnhub.ops.chainrpc.SpendDetails;
import lnhub.ops.chainrpc.SpendEvent;
import lnhub.ops.chainrpc.SpendRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/** Where transactions are in the chain, in lnd's messages. Ids are sent as bitcoin's wire has them. */
final class ChainMessages {
    private ChainMessages() {
    }

    /** One of zeros means none. */
    static Optional<Bytes32> txid(String name, ByteString value) {
        return Requests.optional32(name, value).filter(txid -> !txid.equals(Bytes32.ZEROES));
    }

    /** Nothing that is counted so has come near the half of what the field can hold. */
    static int number(int value) {
        return value < 0 ? Integer.MAX_VALUE : value;
    }

    static Optional<OutPoint> outPoint(SpendRequest request) {
        return txid("outpoint.hash", request.getOutpoint().getHash())
                .map(txid -> new OutPoint(txid, request.getOutpoint().getIndex()));
    }

    static ConfEvent confirmed(Optional<Place> place) {
        return place.map(there -> ConfEvent.newBuilder().setConf(ConfDetails.newBuilder()
                .setRawTx(Messages.bytes(there.transaction().raw())).setBlockHash(Messages.bytes(there.blockHash()))
                .setBlockHeight(there.height()).setTxIndex(there.index())).build())
                .orElseGet(() -> ConfEvent.newBuilder().setReorg(Reorg.getDefaultInstance()).build());
    }

    static SpendEvent spent(Optional<Place> place) {
        return place.map(there -> {
            OutPoint output = there.transaction().inputs().get(there.input()).outPoint();
            return SpendEvent.newBuilder().setSpend(SpendDetails.newBuilder()
                    .setSpendingOutpoint(Outpoint.newBuilder().setHash(Messages.bytes(output.txid()))
                            .setIndex(output.index()))
                    .setRawSpendingTx(Messages.bytes(there.transaction().raw()))
                    .setSpendingTxHash(Messages.bytes(there.transaction().txid()))
                    .setSpendingInputIndex(there.input()).setSpendingHeight(there.height())).build();
        }).orElseGet(() -> SpendEvent.newBuilder().setReorg(Reorg.getDefaultInstance()).build());
    }

    /** Without either of the two lnd takes no block for known. */
    static Optional<Tip> known(BlockEpoch request) {
        Requests.refuse(request);
        Optional<Bytes32> hash = Requests.optional32("hash", request.getHash()).filter(h -> !h.equals(Bytes32.ZEROES));
        return request.getHeight() == 0 ? Optional.empty() : hash.map(given -> new Tip(
                Requests.within("height", Integer.toUnsignedLong(request.getHeight()), 1, Integer.MAX_VALUE), given));
    }

    static BlockEpoch block(Tip block) {
        return BlockEpoch.newBuilder().setHash(Messages.bytes(block.hash())).setHeight(block.height()).build();
    }
}
