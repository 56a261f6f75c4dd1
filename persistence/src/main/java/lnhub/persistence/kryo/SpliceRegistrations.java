package lnhub.persistence.kryo;

import java.util.List;
import java.util.Optional;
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

/** 1000 to 1059: the messages, events and state of splicing. */
final class SpliceRegistrations {
    private static final int USED_TXIDS = Capability.USED_SPLICE_TXIDS.clusterVersion();

    private record SplicesV1(Optional<PendingSplice> pending, List<FormerFunding> former,
            List<Splices.Receipt> receipts, long obsoleteBelow) {
        static SplicesV1 of(Splices now) {
            return new SplicesV1(now.pending(), now.former(), now.receipts(), now.obsoleteBelow());
        }

        Splices now() {
            return new Splices(pending, former, receipts, obsoleteBelow, List.of());
        }
    }

    private SpliceRegistrations() {
    }

    static void wire(KryoRegistry.Builder table) {
        table.register(1000, Stfu.class, 1);
        table.register(1001, SpliceInit.class, 1);
        table.register(1002, SpliceAck.class, 1);
        table.register(1003, SpliceLocked.class, 1);
        table.register(1004, StartBatch.class, 1);
        table.register(1005, TxAddInput.class, 1);
        table.register(1006, TxAddOutput.class, 1);
        table.register(1007, TxRemoveInput.class, 1);
        table.register(1008, TxRemoveOutput.class, 1);
        table.register(1009, TxComplete.class, 1);
        table.register(1010, TxSignatures.class, 1);
        table.register(1011, TxInitRbf.class, 1);
        table.register(1012, TxAckRbf.class, 1);
        table.register(1013, TxAbort.class, 1);
    }

    static void channel(KryoRegistry.Builder table) {
        table.register(1020, Funding.Spliced.class, 1);
        table.register(1021, FundingSignatures.class, 1);
        table.register(1022, TransactionOutput.class, 1);
        table.register(1023, SharedTransaction.class, 1);
        table.register(1024, SharedTransaction.Input.class, 1);
        table.register(1025, SharedTransaction.Output.class, 1);
        table.register(1026, SpliceAttempt.class, 1);
        table.register(1027, PendingSplice.class, 1);
        table.register(1028, PendingSplice.Confirmation.class, 1);
        table.register(1029, FormerFunding.class, 1);
        table.register(1030, Splices.class, 2).former(Splices.class, 1, SplicesV1.class, SplicesV1::now)
                .since(USED_TXIDS, Splices.class, SplicesV1::of);
        table.register(1034, Splices.UsedTxid.class, 1).since(USED_TXIDS, Splices.UsedTxid.class);
        table.register(1031, Splices.Receipt.class, 1);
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
        table.register(1040, Event.SpliceNegotiated.class, 1);
        table.register(1041, Event.SpliceCommitmentSent.class, 1);
        table.register(1042, Event.SpliceCommitmentsReceived.class, 1);
        table.register(1043, Event.SpliceSignaturesSent.class, 1);
        table.register(1044, Event.SpliceCompleted.class, 1);
        table.register(1045, Event.SpliceAborted.class, 1);
        table.register(1046, Event.SpliceConfirmed.class, 1);
        table.register(1047, Event.SplicePlaced.class, 1);
        table.register(1048, Event.SpliceUnconfirmed.class, 1);
        table.register(1049, Event.SpliceLockSent.class, 1);
        table.register(1050, Event.SpliceLockReceived.class, 1);
        table.register(1051, Event.SpliceBuried.class, 1);
        table.register(1052, Event.RevokedPruned.class, 1);
        table.register(1053, Event.SpliceTxidUsed.class, 1).since(USED_TXIDS, Event.SpliceTxidUsed.class);
    }
}
