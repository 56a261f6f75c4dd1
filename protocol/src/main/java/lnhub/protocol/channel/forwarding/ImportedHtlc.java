package lnhub.protocol.channel.forwarding;

import java.util.List;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.onion.PayloadResult;
import lnhub.protocol.onion.PeelResult;
import lnhub.protocol.onion.PeeledOnion;
import lnhub.protocol.units.ChannelRef;

/** An incoming HTLC that lnd has dealt with, as it would be recorded if this node had. */
public final class ImportedHtlc {
    /** Where an HTLC goes is decided already. */
    private static final Relay NO_CHOICE = (_, _, _, _) -> new Relay.Choice.Decline(Relay.BUSY);

    private final Htlc.Received htlc;
    private final IncomingOnion onion;

    /** @throws IllegalArgumentException if its onion is not for this node */
    public ImportedHtlc(Htlc.Received htlc, Context.NodeKey nodeKey) {
        if (!(nodeKey.peelAccepted(htlc.onion(), htlc.paymentHash(), htlc.pathKey())
                instanceof PeelResult.Peeled(PeeledOnion peeled))) {
            throw new IllegalArgumentException("the onion of incoming HTLC " + htlc.id() + " cannot be peeled");
        }
        this.htlc = htlc;
        this.onion = IncomingOnion.of(htlc, peeled, nodeKey, NO_CHOICE);
    }

    /** @throws IllegalArgumentException if its onion asks for no forward that could be repeated */
    public Htlc.Received carriedBy(ChannelRef outgoing, long amountOutMsat) {
        if (!(onion.result() instanceof PayloadResult.Valid(HopPayload.Forward _))) {
            throw new IllegalArgumentException("the payload of incoming HTLC " + htlc.id() + " is not a forward's");
        }
        return htlc.assigned(new Assignment.ToChannel(onion.peeled().sharedSecret(), outgoing, amountOutMsat,
                List.of(), 0, onion.isBlinded()));
    }

    /** The peer is told once it has reconnected. */
    public Htlc.Received ended(Settlement outcome) {
        return htlc.settling(ReturnPath.of(htlc, onion).answer(outcome));
    }
}
