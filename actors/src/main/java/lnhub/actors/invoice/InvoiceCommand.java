package lnhub.actors.invoice;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** What can be asked of the entity of one payment hash. */
public sealed interface InvoiceCommand {
    /** Itself, if it comes again and again until it is answered: of such copies only one waits. */
    default Optional<InvoiceCommand> repeated() {
        return Optional.of(this).filter(command -> command instanceof Receive || command instanceof Resolve);
    }

    record Add(StoredInvoice invoice, ActorRef<InvoiceAnswer> replyTo) implements InvoiceCommand {
    }

    record Lookup(ActorRef<InvoiceAnswer> replyTo) implements InvoiceCommand {
    }

    /**
     * The operator gives the preimage of a hold invoice that is paid. Whoever sends this has found the entity by it.
     *
     * @param blockHeight that the chain may have reached
     */
    record Settle(Bytes32 preimage, int blockHeight, ActorRef<InvoiceAnswer> replyTo) implements InvoiceCommand {
        /** Without the preimage. */
        @Override
        public String toString() {
            return "Settle";
        }
    }

    /** Somebody is about to call it too old, by his own clock: unless it is paid, no other clock may let it be. */
    record Expire(ActorRef<InvoiceAnswer> replyTo) implements InvoiceCommand {
    }

    /** The operator wants no payment for this invoice any more. */
    record Cancel(ActorRef<InvoiceAnswer> replyTo) implements InvoiceCommand {
    }

    /**
     * An HTLC has arrived for us. The answer is a {@code Settle} for its channel.
     *
     * @param blockHeight that the chain may have reached
     * @param tip of the best block that is known
     * @param name that the network has for the channel, 0: not known
     */
    record Receive(ChannelRef channel, Effect.Deliver delivery, int blockHeight, int tip, ShortChannelId name)
            implements InvoiceCommand {
        private static final ShortChannelId UNNAMED = new ShortChannelId(0);

        public Receive(ChannelRef channel, Effect.Deliver delivery, int blockHeight, int tip) {
            this(channel, delivery, blockHeight, tip, UNNAMED);
        }

        /** While the chain is in sight. */
        public Receive(ChannelRef channel, Effect.Deliver delivery, int blockHeight) {
            this(channel, delivery, blockHeight, blockHeight);
        }

        Arrival arrival(long nowMs) {
            return new Arrival(name, blockHeight, delivery.cltvExpiry(), delivery.payload().totalMsat(), nowMs);
        }

        HtlcKey htlc() {
            return new HtlcKey(channel, delivery.htlcId());
        }
    }

    /** A channel's receipt for an HTLC. It is repeated until the answer, a {@code ForwardsStored}, has come. */
    record Resolve(HtlcKey htlc, boolean collected) implements InvoiceCommand {
    }

    /** To itself: go on with what waited for a write. */
    record Next() implements InvoiceCommand {
    }

    /** To itself: has the rest of a payment come? */
    record Look() implements InvoiceCommand {
    }

    /** Keeps the entity in memory. */
    record Wake() implements InvoiceCommand {
    }

    /** From its shard, once it asked to leave memory. */
    record Stop() implements InvoiceCommand {
    }

    /** An HTLC for an invoice that is stored only once it is paid. */
    record ReceiveUnstored(StoredInvoice invoice, Receive receive) implements InvoiceCommand {
    }
}
