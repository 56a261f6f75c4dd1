package lnhub.node.signer.wire;

import lnhub.protocol.units.ChannelRef;

/** What only a caller with the signer's own certificate may ask. */
public sealed interface OperatorCall {

    record GetStatus() implements OperatorCall {
    }

    /** @param fees whether it raises the fee budget, and not that of spending */
    record Approve(boolean fees, long sat) implements OperatorCall {
    }

    record Resume() implements OperatorCall {
    }

    /** The reply has our latest commitment, signed. From then on the channel revokes nothing. */
    record SignCommitment(ChannelRef channel) implements OperatorCall {
    }

    /** The reply has the channels. */
    record ListChannels() implements OperatorCall {
    }
}
