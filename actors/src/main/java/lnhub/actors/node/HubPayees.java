package lnhub.actors.node;

import lnhub.actors.chain.ChainView;
import lnhub.actors.channel.Payees;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.invoice.Invoices;
import lnhub.actors.offer.OfferInvoices;
import lnhub.actors.payment.Payments;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Receipt;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** Hands what channels tell of the node's own money to invoices and payments. */
record HubPayees(Invoices invoices, OfferInvoices ofOffers, Payments payments, ChainView chain, NodeChannels channels)
        implements Payees {
    private static final ShortChannelId UNNAMED = new ShortChannelId(0);

    @Override
    public void deliver(ChannelRef channel, Effect.Deliver delivery) {
        ShortChannelId name = channels.get(channel).map(NodeChannel::shortChannelId).orElse(UNNAMED);
        // If the database does not answer, the channel delivers the HTLC again.
        ofOffers.of(delivery).ifPresentOrElse(found -> found.thenAccept(invoice ->
                        invoices.receive(invoice, channel, delivery, chain.likelyHeight(), chain.height(), name)),
                () -> invoices.receive(channel, delivery, chain.likelyHeight(), chain.height(), name));
    }

    @Override
    public void resolve(ChannelRef channel, Receipt receipt) {
        invoices.resolve(channel, receipt);
    }

    @Override
    public void taken(Origin.Local payment, ChannelRef channel) {
        payments.taken(payment);
    }

    @Override
    public void refused(Origin.Local payment, ChannelRef channel, Bytes failure) {
        payments.refused(payment, channel, failure);
    }

    @Override
    public void settled(Origin.Local payment, ChannelRef channel, Settlement outcome) {
        payments.settled(payment, channel, outcome);
    }
}
