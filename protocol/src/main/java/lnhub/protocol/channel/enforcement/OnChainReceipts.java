package lnhub.protocol.channel.enforcement;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.Receipt;
import lnhub.protocol.channel.Receipts;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.OutPoint;

/**
 * Which HTLCs for this node a close has paid.
 *
 * @param outputs of the peer's HTLCs in the commitment that confirmed, by their ids
 */
record OnChainReceipts(OnChain state, Map<Long, OutPoint> outputs) {

    /** At the channel's end: what is not claimed by then never will be. */
    List<Receipt> all() {
        return Receipts.ofRemaining(state.funded().commitments(), this::isCollected);
    }

    /** Those that no reorganisation will change. An invoice need not wait for the channel's other outputs. */
    List<Receipt> buried(int height, int depth) {
        if (!ChainFacts.isBuried(state.facts().spend().orElseThrow().height(), height, depth)) {
            return List.of();
        }
        return all().stream().filter(receipt -> state.funded().commitments().received().get(receipt.htlcId())
                        .flatMap(Htlc.Received::preimage).isPresent())
                .filter(receipt -> !outputs.containsKey(receipt.htlcId()) || taken(receipt.htlcId())
                        .filter(taken -> ChainFacts.isBuried(taken.height(), height, depth)).isPresent())
                .toList();
    }

    private Optional<ChainFacts.Taken> taken(long htlcId) {
        return Optional.ofNullable(outputs.get(htlcId)).map(state.facts().taken()::get);
    }

    private boolean isCollected(Htlc.Received htlc) {
        if (outputs.containsKey(htlc.id())) {
            return taken(htlc.id()).filter(ChainFacts.Taken::preimage).isPresent();
        }
        return switch (state.spend().orElseThrow()) {
            case FundingSpend.Ours ours -> switch (ours.age()) {
                case CURRENT -> !View.LOCAL.carries(htlc);
                case OUTDATED -> false;
                case FUTURE -> !View.LOCAL_NEXT.carries(htlc);
            };
            case FundingSpend.Peers peers -> !(peers.number() == state.funded().commitments().remote().number()
                    ? View.REMOTE : View.REMOTE_SIGNED).carries(htlc);
            // The penalty takes the peer's balance too.
            case FundingSpend.Revoked _ -> true;
            // It has no HTLCs, and we removed this one as its invoice had said.
            case FundingSpend.MutualClose _ -> true;
            // After a loss of data it may still have been in the commitment, unless we had signed its removal.
            case FundingSpend.PeersFuture _, FundingSpend.Unknown _ -> !View.REMOTE_SIGNED.carries(htlc);
        };
    }
}
