package lnhub.protocol.signer.rules;

import java.util.List;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** A part of the signer's durable state. It replaces the row with an equal key; an empty one deletes that. */
public sealed interface Row permits SignedChannel, Account, Budgets, Row.Forgotten, Row.Prepaid, Row.Tip,
        Row.WalletIndexes, Row.RevokedHtlcs {

    Object key();

    default boolean isEmpty() {
        return false;
    }

    /** A channel that has ended. Its secrets are out, so no other may ever have its keys. */
    record Forgotten(ChannelRef ref) implements Row {
        @Override
        public Object key() {
            return SignedChannel.keyOf(ref);
        }
    }

    /**
     * What has been charged for transactions that spend this output. At most one of them confirms, so a repetition or
     * a replacement is charged only what it costs more.
     */
    record Prepaid(OutPoint input, long sat, long atMs) implements Row {
        @Override
        public Object key() {
            return input;
        }

        @Override
        public boolean isEmpty() {
            return sat == 0;
        }
    }

    /** The last block that was taken as buried. @param hash in internal byte order */
    record Tip(int height, Bytes32 hash) implements Row {
        @Override
        public Object key() {
            return Tip.class;
        }
    }

    /** The first index of each branch of the wallet from which on no address is known to have been paid. */
    record WalletIndexes(int external, int change) implements Row {
        @Override
        public Object key() {
            return WalletIndexes.class;
        }
    }

    /** Added to those of the channel, and replaces none. They grow with each HTLC, so they are kept on disk only. */
    record RevokedHtlcs(ChannelRef ref, List<RevokedHtlc> htlcs) implements Row {
        @Override
        public Object key() {
            return this;
        }
    }
}
