package lnhub.actors.channel;

import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Receipt;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/** The node's own payments and invoices, as channels see them. No method blocks. */
public interface Payees {

    /** An HTLC for this node: answered with {@link lnhub.protocol.channel.Command.Settle}, as often as it is told. */
    void deliver(ChannelRef channel, Effect.Deliver delivery);

    /** Answered with {@link lnhub.protocol.channel.Command.ForwardsStored}, as often as it is told. */
    void resolve(ChannelRef channel, Receipt receipt);

    void taken(Origin.Local payment, ChannelRef channel);

    /** @param failure an encoded failure message (BOLT 4), clear */
    void refused(Origin.Local payment, ChannelRef channel, Bytes failure);

    /** Repeated until {@link lnhub.protocol.channel.Command.SettleAcked}. */
    void settled(Origin.Local payment, ChannelRef channel, Settlement outcome);
}
