package lnhub.persistence.kryo;

import java.util.stream.Stream;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.candidates.FormerFunding;
import lnhub.protocol.channel.candidates.PendingSplice;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.candidates.Splices;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.FundingSignatures;
import lnhub.protocol.interactivetx.Owner;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.wire.SpliceAck;
import lnhub.protocol.wire.SpliceInit;
import lnhub.protocol.wire.SpliceLocked;
import lnhub.protocol.wire.StartBatch;
import lnhub.protocol.wire.Stfu;
import lnhub.protocol.wire.TxAbort;
import lnhub.protocol.wire.TxAckRbf;
import lnhub.protocol.wire.TxAddInput;
import lnhub.protocol.wire.TxAddOutput;
import lnhub.protocol.wire.TxComplete;
import lnhub.protocol.wire.TxInitRbf;
import lnhub.protocol.wire.TxRemoveInput;
import lnhub.protocol.wire.TxRemoveOutput;
import lnhub.protocol.wire.TxSignatures;

/** 1000 to 1059: the messages, events and state of splicing. All of them came with cluster version 2. */
final class SpliceRegistrations {
    private SpliceRegistrations() {
    }

    static void wire(KryoRegistry.Builder table) {
        add(table, 1000, Stfu.class);
        add(table, 1001, SpliceInit.class);
        add(table, 1002, SpliceAck.class);
        add(table, 1003, SpliceLocked.class);
        add(table, 1004, StartBatch.class);
        add(table, 1005, TxAddInput.class);
        add(table, 1006, TxAddOutput.class);
        add(table, 1007, TxRemoveInput.class);
        add(table, 1008, TxRemoveOutput.class);
        add(table, 1009, TxComplete.class);
        add(table, 1010, TxSignatures.class);
        add(table, 1011, TxInitRbf.class);
        add(table, 1012, TxAckRbf.class);
        add(table, 1013, TxAbort.class);
    }

    static void channel(KryoRegistry.Builder table) {
        add(table, 1020, Funding.Spliced.class);
        add(table, 1021, FundingSignatures.class);
        add(table, 1022, TransactionOutput.class);
        add(table, 1023, SharedTransaction.class);
        add(table, 1024, SharedTransaction.Input.class);
        add(table, 1025, SharedTransaction.Output.class);
        add(table, 1026, SpliceAttempt.class);
        add(table, 1027, PendingSplice.class);
        add(table, 1028, PendingSplice.Confirmation.class);
        add(table, 1029, FormerFunding.class);
        add(table, 1030, Splices.class);
        add(table, 1031, Splices.Receipt.class);
        table.enumeration(1032, Owner.class, owner -> switch (owner) {
            case LOCAL -> 1;
            case REMOTE -> 2;
            case SHARED -> 3;
        });
        table.enumeration(1033, SpliceAttempt.Stage.class, stage -> switch (stage) {
            case NEGOTIATED -> 1;
            case COMMITTED -> 2;
            case SIGNED -> 3;
            case COMPLETE -> 4;
        });
        Stream.of(Owner.values()).forEach(owner -> table.since(2, owner));
        Stream.of(SpliceAttempt.Stage.values()).forEach(stage -> table.since(2, stage));
        add(table, 1040, Event.SpliceNegotiated.class);
        add(table, 1041, Event.SpliceCommitmentSent.class);
        add(table, 1042, Event.SpliceCommitmentsReceived.class);
        add(table, 1043, Event.SpliceSignaturesSent.class);
        add(table, 1044, Event.SpliceCompleted.class);
        add(table, 1045, Event.SpliceAborted.class);
        add(table, 1046, Event.SpliceConfirmed.class);
        add(table, 1047, Event.SplicePlaced.class);
        add(table, 1048, Event.SpliceUnconfirmed.class);
        add(table, 1049, Event.SpliceLockSent.class);
        add(table, 1050, Event.SpliceLockReceived.class);
        add(table, 1051, Event.SpliceBuried.class);
        add(table, 1052, Event.RevokedPruned.class);
    }

    private static void add(KryoRegistry.Builder table, int id, Class<? extends Record> type) {
        table.register(id, type, 1).since(2, type);
    }
}
