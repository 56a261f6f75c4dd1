package lnhub.protocol.wire;

/** A message of quiescence, of the interactive transaction protocol or of splicing (BOLT 2). */
public sealed interface SpliceMessage extends ChannelMessage permits Stfu, SpliceInit, SpliceAck, SpliceLocked,
        StartBatch, TxConstructionMessage, TxSignatures, TxInitRbf, TxAckRbf, TxAbort {
}
