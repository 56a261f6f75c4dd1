package lnhub.actors.gossip;

import akka.actor.typed.javadsl.ActorContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import lnhub.actors.chain.Chain;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.gossip.Outcome;

/**
 * Asks the chain once for the funding output of each stored channel, to find those that were spent while the node was
 * down. That needs no block, so it works on a pruned bitcoind and after a stop of any length.
 */
final class FundingRecheck {
    /** Half of the calls that bitcoind is given at a time: channels that wake up need it too. */
    private static final int AT_ONCE = 4;

    private final ActorContext<GossipCommand> context;
    private final Chain chain;
    private final GossipValidation validation;
    private final Deque<Funding> left = new ArrayDeque<>();
    private int underWay;
    private int leaving;
    private boolean paused = true;

    /** Of a stored channel. */
    record Funding(ShortChannelId shortChannelId, OutPoint outPoint) {
    }

    FundingRecheck(ActorContext<GossipCommand> context, Chain chain, GossipValidation validation) {
        this.context = context;
        this.chain = chain;
        this.validation = validation;
    }

    void add(List<SharedGossip.Funded> stored) {
        stored.forEach(channel -> channel.funding().ifPresent(
                outPoint -> left.add(new Funding(channel.shortChannelId(), outPoint))));
    }

    /** Whether all that was spent has left the graph. */
    boolean isOver() {
        return left.isEmpty() && underWay == 0 && leaving == 0;
    }

    /** Only while blocks are followed, so that every spend is either before the answer or in a block that we see. */
    void resume() {
        paused = false;
        next();
    }

    /** A failure pauses the recheck until it is resumed. */
    void answered(GossipInternal.Rechecked m) {
        underWay--;
        if (m.failure().isPresent()) {
            left.addFirst(m.funding());
            paused = true;
        } else if (!m.unspent()) {
            leaving++;
            validation.submit(view -> new Outcome.Accepted(
                    view.closedLocally(m.funding().shortChannelId()), List.of()), outcome -> leaving--);
        }
        next();
    }

    private void next() {
        while (!paused && underWay < AT_ONCE && !left.isEmpty()) {
            Funding funding = left.remove();
            underWay++;
            // In another block than its id says, it was reorganised.
            context.pipeToSelf(chain.unspentOutput(funding.outPoint()), (output, failure) ->
                    new GossipInternal.Rechecked(funding, failure == null && output
                            .filter(unspent -> unspent.height() == funding.shortChannelId().blockHeight()).isPresent(),
                            Optional.ofNullable(failure)));
        }
    }
}
