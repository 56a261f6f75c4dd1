package lnhub.protocol.channel.kit;

import lnhub.protocol.channel.Command;

/** What can be wrong with a node that ends a channel on chain; a table that does not notice tests nothing. */
public enum ChainFault {
    NONE,
    /** It does not hear of what spends the outputs of a commitment: second stages of the peer's go unpunished. */
    DEAF_TO_SECOND_STAGES,
    /** It has lost which HTLCs were in revoked commitments. */
    NO_REVOKED_HTLCS,
    /** It does not use preimages. */
    NO_PREIMAGES,
    /** What takes outputs is published only when the peer's delay for its own is over. */
    LATE,
    /** It publishes each transaction once, whatever becomes of it. */
    NEVER_AGAIN,
    /** It gives up an HTLC without waiting for the blocks that whoever asks has seen already. */
    HASTY {
        @Override
        public Command heard(Command command) {
            return command instanceof Command.UpstreamExpiring expiring
                    ? new Command.UpstreamExpiring(expiring.origin(), 0) : command;
        }
    },
    /** It accepts every fee rate, whatever that leaves of HTLCs. */
    ANY_RATE,
    /** It does not know what its mempool asks for. */
    NO_MINIMUM,
    /** A mutual close pays what was agreed and no more, whatever blocks ask for later. */
    NO_CHILD_OF_A_CLOSE,
    /** A channel that has agreed on a close cannot be closed by force. */
    AGREED_IS_FINAL,
    /** It goes on paying with a coin that somebody else has spent. */
    SPENT_COIN,
    /** It knows that it has lost data only while the block that has shown it is in the chain. */
    FORGETS_LOSS,
    /** Once it has closed by force it publishes its commitment, but not the funding transaction that this spends. */
    FORGETS_FUNDING,
    /** It does not hear that a reorganisation has removed a splice. */
    DEAF_TO_UNDONE_SPLICE {
        @Override
        public Command heard(Command command) {
            return command instanceof Command.FundingUnconfirmed ? new Command.Sign() : command;
        }
    },
    /** Its channel is not told that the operator was told no. */
    OPENS_ANYWAY;

    /** What a channel hears instead of this. */
    public Command heard(Command command) {
        return command;
    }
}
