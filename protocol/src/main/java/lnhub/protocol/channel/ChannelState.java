package lnhub.protocol.channel;

import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.limits.ClaimWeight;
import lnhub.protocol.claims.FundingSpend;

/**
 * What is durable of a channel, and the machine that it is: which {@link Event} leads from which state to which.
 * All other events leave a channel in its state, or cannot happen in it. "Live" is each state with money in it.
 *
 * <pre>
 * state              event                    next state
 * Unfunded           FundingCreatedSent       AwaitingSignature
 * Unfunded           FundingSignedSent        AwaitingReady
 * Unfunded           Restored                 DataLost
 * Unfunded           Imported                 Normal
 * AwaitingSignature  FundingSignedReceived    AwaitingReady
 * AwaitingReady      FundingConfirmed         Normal
 * AwaitingReady      ChannelReadyReceived     Normal
 * AwaitingReady      NegotiationStarted       NegotiatingClose
 * Normal             NegotiationStarted       NegotiatingClose
 * NegotiatingClose   CommitmentReceived       Normal
 * NegotiatingClose   RevocationReceived       Normal
 * Normal             ClosingAgreed            Closing
 * NegotiatingClose   ClosingAgreed            Closing
 * AwaitingReady      FundingSpent             OnChain
 * Normal             FundingSpent             OnChain
 * NegotiatingClose   FundingSpent             OnChain
 * Closing            FundingSpent             OnChain
 * DataLost           FundingSpent             OnChain
 * Live               ForceCloseStarted        OnChain
 * AwaitingSignature  CloseRepeated            OnChain
 * AwaitingReady      CloseRepeated            OnChain
 * Normal             CloseRepeated            OnChain
 * NegotiatingClose   CloseRepeated            OnChain
 * Closing            CloseRepeated            OnChain
 * AwaitingSignature  DataLost                 DataLost
 * AwaitingReady      DataLost                 DataLost
 * Normal             DataLost                 DataLost
 * NegotiatingClose   DataLost                 DataLost
 * Closing            DataLost                 DataLost
 * Live               FundingAbandoned         Closed
 * OnChain            ChannelClosed            Closed
 * Closed             Restored                 DataLost
 * </pre>
 *
 * {@link #apply} is total, does no cryptography and cannot fail on an event that was decided in this state.
 */
public sealed interface ChannelState permits Unfunded, Live, Closed {
    /** The state of a channel about which nothing has been recorded. */
    ChannelState NEW = new Unfunded();

    ChannelState apply(Event event);

    /**
     * For texts, and for the table that lists channels. It stays what it is when a class gets another name: rows and
     * other nodes' logs have it.
     */
    default String name() {
        return switch (this) {
            case Unfunded state -> "Unfunded";
            case AwaitingSignature state -> "AwaitingSignature";
            case AwaitingReady state -> "AwaitingReady";
            case Normal state -> "Normal";
            case NegotiatingClose state -> "Negotiating";
            case Closing state -> "Closing";
            case OnChain state -> "OnChain";
            case DataLost state -> "DataLost";
            case Closed state -> "Closed";
        };
    }

    /**
     * To be shown only, also in another process. With the onions of HTLCs and of their failures, with offers that
     * were answered, and with outcomes that are owed, a peer can make a state take megabytes.
     */
    default ChannelState shown() {
        return switch (this) {
            case Unfunded unfunded -> unfunded;
            case Live live -> live.with(live.funded().shown());
            case Closed closed -> closed.with(closed.debts().shown());
        };
    }

    default ChannelState apply(Event.Recorded recorded) {
        ChannelState state = this;
        for (Event event : recorded.events()) {
            state = state.apply(event);
        }
        return state;
    }

    /** Its {@link ClaimWeight} as it is now; 0 where claims pay for themselves, or nothing is in flight. */
    default long claimWeight() {
        if (!(this instanceof Live live) || live.funded().awaitsFunding()) {
            return 0;
        }
        Commitments commitments = live.funded().commitments();
        if (!(this instanceof OnChain end) || end.spend().isEmpty()) {
            return ClaimWeight.of(commitments);
        }
        // What is ours on the peer's commitment pays for itself.
        return end.spend().orElseThrow() instanceof FundingSpend.Ours
                ? ClaimWeight.ofConfirmed(commitments, end.facts()) : 0;
    }
}
