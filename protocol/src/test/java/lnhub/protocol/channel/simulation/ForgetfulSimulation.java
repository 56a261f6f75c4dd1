package lnhub.protocol.channel.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.Entity;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/**
 * The simulation on a chain with a node whose database is replaced by an older one: a failover to a replica that was
 * behind, say. It must not pay an HTLC twice, nor publish what it has revoked. What it has forgotten to claim is lost.
 */
final class ForgetfulSimulation extends ChainSimulation {
    private static final int MOST_LOST = 12;

    private final SimNode forgetful;
    /** Its records, in the order in which they were written. */
    private final List<Journal> written = new ArrayList<>();
    /** Of each of its channels the latest commitment that it has ever had. */
    private final Map<ChannelRef, Long> latest = new HashMap<>();
    private final boolean trusts;
    private boolean hasForgotten;

    ForgetfulSimulation(Schedule schedule, Fault fault) {
        this(schedule, fault, SimChainFault.NONE);
    }

    ForgetfulSimulation(Schedule schedule, Fault fault, SimChainFault chainFault) {
        super(schedule, fault, chainFault, Optional.of(Adversary.NONE), Optional.empty());
        this.trusts = fault == Fault.TRUSTED_DATABASE;
        this.forgetful = schedule.pick(nodes);
        invariants.forgetful = Optional.of(forgetful.keys);
    }

    @Override
    void appended(SimNode node, Entity entity) {
        super.appended(node, entity);
        if (node == forgetful) {
            written.add(entity.journal);
            if (entity.state instanceof Live live) {
                latest.merge(entity.ref(), live.funded().commitments().localNumber(), Math::max);
            }
        }
    }

    @Override
    void step() {
        if (!hasForgotten && written.size() > MOST_LOST && schedule.percent(2)) {
            forget(1 + schedule.below(MOST_LOST));
        }
        super.step();
    }

    /** Nothing that ran on the former database goes on: see DatabaseEpoch. */
    private void forget(int records) {
        schedule.trace(() -> forgetful + " loses its last " + records + " records");
        hasForgotten = true;
        for (int i = 0; i < records; i++) {
            written.removeLast().forgetLast();
        }
        invariants.recordsLost();
        sleepers.forget(forgetful);
        forgetful.mail.clear();
        forgetful.forgetReceipts();
        List.copyOf(forgetful.entities.values()).forEach(entity -> crash(forgetful, entity));
    }

    @Override
    void handle(SimNode node, Entity entity, Command command) {
        // An operator who closes by force before the peer has spoken has decided that the database is the latest.
        // The planted fault hides whether it has, and must be noticed by what a channel does unasked.
        boolean decides = command instanceof Command.ForceClose && node == forgetful
                && (trusts || !entity.link.trust().isMatchedByPeer());
        if (!decides) {
            super.handle(node, entity, command);
        }
    }

    @Override
    void disconnects(SimNode node, Entity entity, String reason) {
        if (node != forgetful && !(reason.contains("too old") && cableOf(node, entity.ref()).has(forgetful))) {
            super.disconnects(node, entity, reason);
        }
        unplug(cableOf(node, entity.ref()));
    }

    @Override
    public boolean isHonest(SimNode node) {
        return node != forgetful && super.isHonest(node);
    }

    @Override
    void outside(SimNode node, Entity entity, Effect effect) {
        if (node == forgetful && entity.state instanceof OnChain ended
                && ended.funded().commitments().localNumber() < latest.getOrDefault(entity.ref(), 0L)) {
            Bytes revoked = Signed.localCommitment(ended.funded().commitments(),
                    node.keys.signer(entity.ref()));
            if (effect.equals(new Effect.PublishTx(revoked)) || effect.equals(new Effect.PublishAgain(revoked))) {
                Invariants.fail("never publish a revoked commitment", entity.ref() + " has forgotten "
                        + latest.get(entity.ref()) + ": " + ended.reason());
            }
        }
        super.outside(node, entity, effect);
    }
}
