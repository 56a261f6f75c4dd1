package lnhub.protocol.channel.simulation;

import java.util.List;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.channel.kit.ChainFault;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SplicedPair;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.TlvStream;

/** What can be wrong with a node that splices. A simulation that does not notice tests nothing. */
enum SpliceFault {
    NONE,
    /** Its tx_signatures leaves before the record is durable, so a crash can lose that record. */
    SIGNS_BEFORE_THE_JOURNAL {
        @Override
        void crashes(SplicedPair.Side side) {
            if (side.end.journal.records().getLast().events().contains(new Event.SpliceSignaturesSent())) {
                side.end.journal.forgetLast();
            }
        }
    },
    /** Its channel_reestablish says nothing of a splice. */
    NO_NEXT_FUNDING {
        @Override
        Message sends(Message message) {
            return message instanceof ChannelReestablish sync ? Records.with(sync, "tlvs", TlvStream.EMPTY) : message;
        }
    },
    /** It goes on watching a candidate that a reorganisation has replaced. */
    DEAF_TO_REORGANISATIONS {
        @Override
        void plant(SplicedPair.Side side) {
            side.chain.fault = ChainFault.DEAF_TO_UNDONE_SPLICE;
        }
    },
    /** A buried splice deletes all revoked HTLCs, also those of commitments on its own output. */
    PRUNES_ALL {
        @Override
        void plant(SplicedPair.Side side) {
            side.chain.listener = side.chain.listener.andThen(effect -> {
                if (effect instanceof Effect.PruneRevoked) {
                    Funded funded = side.funded();
                    side.end.entity.state = ((Live) side.end.state()).with(funded.with(Records.with(funded.debts(),
                            "revoked", new RevokedQueue(funded.debts().revoked().stored(), List.of()))));
                }
            });
        }
    },
    /** It forgets the txid of a splice that the peer has begun and aborted: the burial then deletes too much. */
    FORGETS_THE_PEERS_ABORTED_SPLICE {
        @Override
        void steps(SplicedPair.Side side) {
            forgetTxidIf(side, false);
        }
    },
    /** It forgets the txid of its own splice, which the peer has aborted and then proposes at its own cost. */
    FORGETS_ITS_OWN_ABORTED_SPLICE {
        @Override
        void steps(SplicedPair.Side side) {
            forgetTxidIf(side, true);
        }
    },
    /** It stops watching a revoked commitment that has outputs which it cannot explain. */
    GIVES_UP_UNEXPLAINED_OUTPUTS {
        @Override
        void plant(SplicedPair.Side side) {
            side.chain.listener = side.chain.listener.andThen(effect -> {
                if (effect instanceof Effect.Alert(String text) && text.contains("do not remember")) {
                    side.chain.fault = ChainFault.DEAF_TO_SECOND_STAGES;
                }
            });
        }
    };

    private static void forgetTxidIf(SplicedPair.Side side, boolean initiator) {
        Funded funded = side.funded();
        funded.splices().incomplete().filter(attempt -> attempt.initiator() == initiator).ifPresent(attempt ->
                side.end.entity.state = ((Live) side.end.state()).with(Records.with(funded, "splices",
                        Records.with(funded.splices(), "used", funded.splices().used().stream()
                                .filter(used -> !used.txid().equals(attempt.txid())).toList()))));
    }

    void steps(SplicedPair.Side side) {
    }

    void plant(SplicedPair.Side side) {
    }

    void crashes(SplicedPair.Side side) {
    }

    Message sends(Message message) {
        return message;
    }
}
