package lnhub.actors.gossip;

import akka.Done;
import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Unspent;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.gossip.NetworkView;
import lnhub.routing.gossip.Outcome;

/** What the gossip actor tells itself: answers it waited for, and the passing of time. */
sealed interface GossipInternal extends GossipCommand {

    /** A turn is over. @param outcomes one per task, in order */
    record TurnOver(NetworkView view, List<Outcome> outcomes) implements GossipInternal {
    }

    /** The first sight of the chain. */
    record Start(Tip tip) implements GossipInternal {
    }

    record FundingAnswer(ShortChannelId shortChannelId, Optional<Unspent> unspent) implements GossipInternal {
    }

    /** The block of the funding output is pruned. */
    record FundingPruned(ShortChannelId shortChannelId) implements GossipInternal {
    }

    /** The chain's answer about a stored channel, unless it has failed. */
    record Rechecked(FundingRecheck.Funding funding, boolean unspent, Optional<Throwable> failure)
            implements GossipInternal {
    }

    /** The next page of the stored graph. */
    record Stored(GraphStore.Page page) implements GossipInternal {
    }

    /** Time to store the graph. */
    record StoreDue() implements GossipInternal {
    }

    /** The process stops, and waits a little for the graph to be stored. */
    record Stopping(CompletableFuture<Done> stored) implements GossipInternal {
    }

    /** The chain could not be asked; nothing is known. @param shortChannelId none if it was about the tip */
    record ChainFailed(Optional<ShortChannelId> shortChannelId, Throwable cause) implements GossipInternal {
    }

    /** @param done completed once the block has been dealt with */
    record BlockConnected(int height, List<OutPoint> spent, CompletableFuture<Void> done) implements GossipInternal {
    }

    /** @param height of the block that is gone */
    record BlockDisconnected(int height, CompletableFuture<Void> done) implements GossipInternal {
    }

    /** Time to ask the chain again. */
    record AskChain() implements GossipInternal {
    }

    /** Time to pass on what was accepted. */
    record Flush() implements GossipInternal {
    }

    /** Time to ask connections that were full whether they have room. */
    record AskForRoom() implements GossipInternal {
    }

    /** The gossip actors of all members of this node, ourselves among them. */
    record Listed(Set<ActorRef<MemberMessage>> members) implements GossipInternal {
    }

    /** Time to ask other members again that have not answered. */
    record AskMembers() implements GossipInternal {
    }

    /** Time to look for peers that do not answer, and for updates of ours that grow old. */
    record Tick() implements GossipInternal {
    }

    /** The first channel_update of a public channel has waited long enough for its announcement. */
    record FirstUpdateDue(ShortChannelId shortChannelId) implements GossipInternal {
    }

    /** The channel has been unusable for as long as we hide it. */
    record DisableDue(ShortChannelId shortChannelId) implements GossipInternal {
    }
}
