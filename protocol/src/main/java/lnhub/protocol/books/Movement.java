package lnhub.protocol.books;

import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * What a transaction means to one channel.
 *
 * @param output the channel's output that it creates (an opening) or spends
 * @param height of its block; 0 while the channel does not know one
 * @param transferMsat into the channel; negative for what leaves it, to the wallet or to another address
 * @param feeMsat that the channel pays besides. What the wallet pays only the wallet knows
 */
public record Movement(Kind kind, ChannelRef channel, OutPoint output, Bytes32 txid, int height, long transferMsat,
        long feeMsat) {
    /** The names are stored. */
    public enum Kind {
        OPENING(EntryKind.OPENING, EntryKind.OPENING_FEE),
        PUSH(EntryKind.PUSH, EntryKind.OPENING_FEE),
        SPLICE(EntryKind.SPLICE, EntryKind.SPLICE_FEE),
        CLOSING(EntryKind.CLOSING, EntryKind.CLOSING_FEE),
        ANCHOR(EntryKind.ANCHOR, EntryKind.ANCHOR),
        SWEEP(EntryKind.SWEEP, EntryKind.SWEEP_FEE);

        private final EntryKind transfer;
        private final EntryKind fee;

        Kind(EntryKind transfer, EntryKind fee) {
            this.transfer = transfer;
            this.fee = fee;
        }

        EntryKind transfer() {
            return transfer;
        }

        EntryKind fee() {
            return fee;
        }
    }

    /** At this height if it knows none. */
    public Movement orAt(int known) {
        return height > 0 ? this : new Movement(kind, channel, output, txid, known, transferMsat, feeMsat);
    }

    /** Of the channel's balance. */
    public long changeMsat() {
        return transferMsat - feeMsat;
    }
}
