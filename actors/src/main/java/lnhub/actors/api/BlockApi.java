package lnhub.actors.api;

import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.Tip;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** The blocks of the node's bitcoind. What it does not have is refused with NOT_FOUND. */
public interface BlockApi {
    CompletionStage<Tip> tip();

    CompletionStage<Bytes32> hash(int height);

    /** As the wire has it, or its header alone. */
    CompletionStage<Bytes> raw(Bytes32 hash, boolean headerOnly);
}
