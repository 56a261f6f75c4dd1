package lnhub.node.signer.wire;

import java.util.List;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.units.ChannelRef;

/** What a hub sends on its stream. Each gets one {@link Reply}. */
public sealed interface Call {
    /** Far above what one decision of a channel asks for. */
    int MAX_REQUESTS = 4_096;

    record ForChannel(ChannelRef channel, List<SignerRequest> requests) implements Call {
        public ForChannel {
            if (requests.size() > MAX_REQUESTS) {
                throw new IllegalArgumentException(requests.size() + " requests are more than " + MAX_REQUESTS);
            }
        }
    }

    record ForWallet(WalletRequest request) implements Call {
    }

    /** Answered at once, however busy the signer is: it also shows that the signer is alive. */
    record GetStatus() implements Call {
    }
}
