package lnhub.protocol.channel;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;

/**
 * Tells invoices what became of their HTLCs. A receipt becomes a debt with the record that makes the channel forget its
 * HTLC, and is repeated until the invoice has stored it. An HTLC that was failed back needs none.
 */
public final class Receipts {

    private Receipts() {
    }

    /** For those that were fulfilled and are in no unrevoked commitment any more (BOLT 2, "Normal Operation"). */
    public static List<Receipt> ofRemoved(Commitments before, Commitments after) {
        return before.received().htlcs().stream()
                .filter(htlc -> isForPayee(htlc) && htlc.preimage().isPresent()
                        && after.received().get(htlc.id()).isEmpty())
                .map(htlc -> new Receipt(htlc.id(), htlc.paymentHash(), true)).toList();
    }

    /** For a channel that ends. An invoice may have released a preimage that has not arrived here. */
    public static List<Receipt> ofRemaining(Commitments commitments, Predicate<Htlc.Received> collected) {
        return commitments.received().htlcs().stream()
                .filter(htlc -> isForPayee(htlc) && (htlc.isUndecided() || htlc.preimage().isPresent()))
                .map(htlc -> new Receipt(htlc.id(), htlc.paymentHash(), collected.test(htlc))).toList();
    }

    private static boolean isForPayee(Htlc.Received htlc) {
        return htlc.assignment().orElse(null) instanceof Assignment.ToPayee;
    }

    /** Records them as debts, and sends them. */
    public static void owe(List<Receipt> receipts, DecisionDraft draft, Context context) {
        if (!receipts.isEmpty() && context.capabilities().receipts()) {
            draft.event(new Event.ReceiptsOwed(receipts));
            send(receipts, draft);
        }
    }

    /** Those that have not been acknowledged since the last record. */
    public static void send(Collection<Receipt> receipts, DecisionDraft draft) {
        receipts.stream().filter(receipt -> !draft.link().acks().stored().contains(receipt.htlcId()))
                .forEach(receipt -> draft.effect(new Effect.SendReceipt(receipt)));
    }

    /** A zero-conf channel can carry HTLCs before it is given up for want of funding: they are lost with it. */
    public static Decision beforeAbandoning(ChannelState state, Decision decision, Context context) {
        if (!(state instanceof Live live)
                || decision.events().stream().noneMatch(Event.FundingAbandoned.class::isInstance)) {
            return decision;
        }
        DecisionDraft draft = new DecisionDraft(decision.link());
        owe(ofRemaining(live.funded().commitments(), _ -> false), draft, context);
        return draft.decision().and(decision);
    }
}
