package lnhub.protocol.wire;

/** One turn in building a transaction together (BOLT 2, "Interactive Transaction Construction"). */
public sealed interface TxConstructionMessage extends SpliceMessage
        permits TxAddInput, TxAddOutput, TxRemoveInput, TxRemoveOutput, TxComplete {
}
