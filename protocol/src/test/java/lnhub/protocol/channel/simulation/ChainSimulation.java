package lnhub.protocol.channel.simulation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.AnchorChild;
import lnhub.protocol.channel.kit.Entity;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Ledgerbook;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.SignerMode;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.Warning;

/**
 * The simulation on a chain: blocks are mined, now and then undone, channels are closed by force. One node may be an
 * adversary that publishes commitments it has revoked, withholds preimages or goes silent. At the end blocks are mined
 * until every channel of the honest nodes rests; then none of them may have lost anything but fees and dust.
 */
public class ChainSimulation extends Simulation {
    /** What the one node that is not honest does. */
    enum Adversary {
        NONE, CHEATER, SILENT, WITHHOLDER,
        /** Speaks to nobody any more, and shows its preimages on chain when the HTLCs have expired. */
        LATE,
        /** Proposes the highest fee rate where it has opened a channel without anchors: HTLCs would go to miners. */
        RAISER
    }

    /** A commitment that was published by a cheater. */
    private record Cheat(Rogue rogue, Rogue.Kept which, boolean grabs) {
    }

    /** Its upper byte (BOLT 3, "Commitment Transaction"). */
    private static final int COMMITMENT_LOCK_TIME = 0x20;
    private static final int MOST_BLOCKS = 60;
    private static final int MOST_FINAL_BLOCKS = 500;
    private static final int LOWEST_PER_KW = 253;
    private static final int DEEPEST_REORGANISATION = 5;
    /** Less than most HTLCs of a schedule. */
    private static final long DUST_AGAINST_RAISER_MSAT = 10_000_000;
    /** More than a commitment costs at the highest rate. */
    private static final long RICH_MSAT = 400_000_000;

    public final SimChain chain = new SimChain();
    final Adversary adversary;
    public final Weather weather;
    private final SimChainFault chainFault;
    private final SimNode villain;
    private final Map<ChannelRef, Rogue> rogues = new LinkedHashMap<>();
    private final List<Cheat> cheats = new ArrayList<>();
    private final ChainQuiescence end;
    private final Troubles troubles;
    private final FeeLimits limits;
    private final Command raise = new Command.ChangeFeerate(ChannelPolicy.DEFAULT.maxFeeratePerKw());
    /** Whether a process that was taken for dead has sent the latest list to the sweeper. Nobody repeats that one. */
    private final Map<ChannelRef, Boolean> listedByFormerHost = new HashMap<>();
    private int blocks;
    /** Whether an adversary speaks to nobody any more. */
    boolean silenced;
    /** Since when a channel was told each block as it came. */
    private final Map<ChannelRef, Integer> followedSince = new HashMap<>();

    ChainSimulation(Schedule schedule, SimChainFault chainFault) {
        this(schedule, Fault.NONE, chainFault, chainFault.adversary(), chainFault.weather());
    }

    /** @param wanted empty: any adversary, or none. @param forecast empty: any weather */
    ChainSimulation(Schedule schedule, Fault fault, SimChainFault chainFault, Optional<Adversary> wanted,
            Optional<Weather> forecast) {
        super(schedule, fault);
        this.chainFault = chainFault;
        Adversary drawn = schedule.pick(List.of(Adversary.values()));
        this.adversary = wanted.orElse(drawn);
        this.villain = topology.edges().stream()
                .filter(edge -> adversary == Adversary.RAISER && edge.format().htlcPaysFee())
                .max(Comparator.comparingLong(Topology.Edge::capacitySat)).map(edge -> nodes.get(edge.funder()))
                .orElse(schedule.pick(nodes));
        Weather outside = schedule.pick(List.of(Weather.values()));
        this.weather = forecast.orElse(outside);
        invariants.onChain = true;
        long dustMsat = adversary == Adversary.RAISER ? DUST_AGAINST_RAISER_MSAT
                : ChannelPolicy.DEFAULT.maxDustExposureMsat();
        nodes.forEach(node -> node.keys.policy =
                chainFault.policy(Records.with(node.keys.policy, "maxDustExposureMsat", dustMsat)));
        this.troubles = new Troubles(this);
        this.limits = new FeeLimits(dustMsat, troubles);
        for (Topology.Edge edge : topology.edges()) {
            chain.open(live(nodes.get(edge.funder()), edge));
        }
        for (SimNode node : nodes) {
            chain.earn(node.keys, weather);
            node.entities.forEach((ref, entity) -> {
                if (isVillain(node, Adversary.CHEATER)) {
                    rogues.put(ref, new Rogue(node.keys, ref));
                    rogues.get(ref).keep(ref, entity.state);
                }
            });
            node.answers = deliver -> answers(node, deliver);
            node.greedy = isVillain(node, Adversary.LATE);
        }
        this.end = new ChainQuiescence(this);
    }

    private static Live live(SimNode node, Topology.Edge edge) {
        return (Live) node.entities.get(node.keys.ref(edge.index())).state;
    }

    private boolean isVillain(SimNode node, Adversary kind) {
        return node == villain && adversary == kind;
    }

    @Override
    void signWith(SignerMode signers) {
        super.signWith(signers);
        int lag = (int) (schedule.seed % 2);
        nodes.forEach(node -> node.keys.validator.ifPresent(signer -> signer.follow(chain.ledger, lag)));
    }

    @Override
    public boolean isHonest(SimNode node) {
        return node != villain || adversary == Adversary.NONE;
    }

    private boolean isGone(SimNode node) {
        return silenced && isVillain(node, Adversary.SILENT);
    }

    private Boolean answers(SimNode node, Effect.Deliver deliver) {
        return !isVillain(node, Adversary.WITHHOLDER)
                && (!isVillain(node, Adversary.LATE) || node.keys.height >= deliver.cltvExpiry());
    }

    // --- what happens ---

    @Override
    long finalExpiry() {
        return chain.ledger.height() + 55 + schedule.below(15);
    }

    @Override
    void step() {
        if (schedule.percent(14)) {
            chainMischief(schedule.below(100));
        } else {
            super.step();
        }
        if (adversary == Adversary.RAISER) {
            // It gains most when HTLCs of others are there.
            villain.entities.values().stream().filter(entity -> entity.state instanceof Normal open
                    && !open.funded().commitments().received().isEmpty() && schedule.percent(20)).forEach(this::raise);
        }
    }

    private void chainMischief(int dice) {
        SimNode node = schedule.pick(nodes);
        if (dice < 70) {
            settleDown();
            block();
        } else if (dice < 76 && chain.ledger.height() > TestNode.HEIGHT + DEEPEST_REORGANISATION) {
            int depth = 1 + schedule.below(DEEPEST_REORGANISATION);
            // Without a longer branch to replace the blocks, reorganisations would add up to one of any depth.
            if (blocks + depth < MOST_BLOCKS) {
                reorganise(depth);
            }
        } else if (dice < 84) {
            handle(node, schedule.pick(List.copyOf(node.entities.values())),
                    new Command.ForceClose(OnChain.BY_OPERATOR));
        } else if (dice < 92 && adversary == Adversary.CHEATER) {
            cheat();
        } else if (adversary == Adversary.RAISER) {
            raise(schedule.pick(List.copyOf(villain.entities.values())));
        } else if ((adversary == Adversary.SILENT || adversary == Adversary.LATE) && schedule.percent(40)) {
            silence();
        }
    }

    /** Most nodes are far quicker than blocks are. */
    private void settleDown() {
        if (schedule.percent(60)) {
            nodes.forEach(node -> List.copyOf(node.entities.values()).stream().filter(Entity::isStale)
                    .forEach(entity -> crash(node, entity)));
            nodes.forEach(this::tick);
            new Quiescence(this).drain();
        }
    }

    @Override
    void block() {
        if (blocks < MOST_BLOCKS || calm) {
            blocks++;
            cheats.forEach(this::grab);
            troubles.beforeBlock();
            List<Bytes> mined = chain.ledger.mine(troubles::isLeftOut);
            int height = chain.ledger.height();
            chain.book.mined(height, mined);
            schedule.trace(() -> "block " + height + " with " + mined.stream()
                    .map(raw -> ChainTransaction.parse(raw).txid().reversed().toHex().substring(0, 12)).toList());
            troubles.afterBlock(height);
            for (SimNode node : nodes) {
                node.keys.height = height;
                node.entities.keySet().forEach(ref -> chain.mined(ref, height, mined));
                tellOfBlocks(node, height);
            }
        }
    }

    /** @param height at which who is deaf for longer hears nothing */
    private void tellOfBlocks(SimNode node, int height) {
        node.entities.keySet().stream().filter(ref -> troubles.hears(ref, height)).forEach(ref -> {
            if (chain.heard(ref) < chain.ledger.height() - 1) {
                followedSince.put(ref, chain.ledger.height());
            }
            chain.news(ref, chainFault == SimChainFault.SKIPPED_BLOCKS).forEach(news ->
                    node.mail.add(new SimNode.Mail.ToChannel(ref, news)));
        });
    }

    private void reorganise(int depth) {
        int height = chain.ledger.height();
        schedule.trace(() -> "reorganisation of " + depth + " blocks");
        nodes.forEach(node -> tellOfBlocks(node, Integer.MAX_VALUE));
        chain.ledger.undo(depth);
        chain.book.undone(height - depth + 1);
        for (SimNode node : nodes) {
            node.keys.height = height - depth;
            for (int undone = height; undone > height - depth; undone--) {
                for (ChannelRef ref : node.entities.keySet()) {
                    node.mail.add(new SimNode.Mail.ToChannel(ref, new Command.BlocksUndone(undone)));
                }
            }
        }
        for (int i = 0; i <= depth; i++) {
            block();
        }
    }

    private void cheat() {
        Rogue rogue = schedule.pick(List.copyOf(rogues.values()));
        Rogue.Kept which = schedule.pick(rogue.kept());
        schedule.trace(() -> villain + " publishes commitment " + which.number() + " of " + rogue);
        chain.publish(villain.keys, AnchorChild.packageOf(which.transaction(), chain.ledger, chain.book));
        cheats.add(new Cheat(rogue, which, schedule.percent(60)));
    }

    /** A cheater's scripts give it something only where its commitment was confirmed. */
    private void grab(Cheat cheat) {
        Optional<Ledgerbook.Mined> confirmed = chain.book.chain().stream().filter(mined ->
                mined.transaction().txid().equals(cheat.which().commitment().txid())).findFirst();
        if (cheat.grabs() && confirmed.isPresent()) {
            cheat.rogue().earnOnce(chain.ledger, chain.book);
            for (Bytes claim : cheat.rogue().claims(cheat.which(), confirmed.get().height(), chain.ledger.height(),
                    chain.book, this::preimage)) {
                chain.publish(villain.keys, List.of(claim));
            }
        }
    }

    private Optional<Bytes32> preimage(CommitmentHtlc htlc) {
        return payments.stream().filter(payment -> payment.offer.paymentHash().equals(htlc.paymentHash()))
                .filter(payment -> payment.payee.fulfilled.contains(payment.number))
                .map(payment -> Onions.preimage(payment.number)).findFirst();
    }

    private void raise(Entity entity) {
        if (entity.state instanceof Normal open && entity.link.isUp() && !entity.isStale()
                && open.funded().params().funder() && open.funded().params().format().htlcPaysFee()
                && open.funded().commitments().localMsat() > RICH_MSAT) {
            schedule.trace(() -> villain + " raises the fee rate of " + entity.ref());
            handle(villain, entity, raise);
        }
    }

    private void silence() {
        schedule.trace(() -> villain + " goes silent");
        silenced = true;
        cables.stream().filter(cable -> cable.has(villain) && cable.up).forEach(this::unplug);
        if (adversary == Adversary.SILENT) {
            villain.mail.clear();
        }
    }

    // --- how it differs from a simulation without a chain ---

    @Override
    boolean isUsable(Cable cable) {
        return !silenced || !cable.has(villain);
    }

    @Override
    void handle(SimNode node, Entity entity, Command command) {
        if (!isGone(node)) {
            entity.state = chainFault.believed(entity.state, command);
            troubles.told(entity.ref(), command);
            chainFault.heard(command, node.edges.get(entity.ref()).funding(entity))
                    .ifPresent(heard -> super.handle(node, entity, heard));
        }
    }

    @Override
    void work(SimNode node, Entity entity, Runnable first) {
        if (!isGone(node)) {
            node.keys.followedSince = followedSince.getOrDefault(entity.ref(), TestNode.HEIGHT);
            node.keys.mempoolMinimum = chainFault.minimum(entity.state, troubles.minimumPerKw);
            int tip = node.keys.height;
            // A process that lags does not know that it does.
            node.keys.height = weather == Weather.LAGGING ? Math.min(tip, chain.heard(entity.ref())) : tip;
            super.work(node, entity, first);
            node.keys.height = tip;
        }
    }

    @Override
    Decision decide(Entity entity, ChannelState state, Command command, Link link, Context context) {
        if (command != raise || !(state instanceof Normal open) || !link.isUp()) {
            return super.decide(entity, state, command, link, context);
        }
        Update fee = new Update.Fee(villain.keys.policy.maxFeeratePerKw());
        return Decision.of(link.proposing(fee), new Effect.Send(fee.toMessage(open.funded().params().channelId())),
                new Effect.RequestSign(0, 0));
    }

    @Override
    boolean commit(SimNode node, Entity entity, Event.Recorded record) {
        List<Event> events = chainFault.recorded(record.events());
        return events.isEmpty() || super.commit(node, entity, new Event.Recorded(events));
    }

    /** Its first tick asks the chain. */
    @Override
    void catchUp(SimNode node, ChannelRef ref) {
        node.mail.add(new SimNode.Mail.ToChannel(ref, new Command.PayDebts()));
    }

    @Override
    void recover(SimNode node, Entity entity) {
        chain.forget(entity.ref());
        followedSince.put(entity.ref(), chain.ledger.height());
        super.recover(node, entity);
    }

    @Override
    void appended(SimNode node, Entity entity) {
        if (isHonest(node)) {
            limits.check(entity);
        }
        Rogue rogue = rogues.get(entity.ref());
        if (rogue != null) {
            rogue.keep(entity.ref(), entity.journal.durable());
        }
    }

    @Override
    void disconnects(SimNode node, Entity entity, String reason) {
        Cable cable = cableOf(node, entity.ref());
        if (adversary == Adversary.RAISER && cable.has(villain)) {
            unplug(cable);
        } else {
            super.disconnects(node, entity, reason);
        }
    }

    @Override
    void perform(SimNode node, Entity entity, Effect effect) {
        if (effect instanceof Effect.SendBinding send && send.message() instanceof ClosingSigned proposal) {
            limits.check(entity, proposal);
        }
        // Every new connection would end over the same update_fee, so the raiser stays away from now on.
        if (effect instanceof Effect.Send(Warning warning) && adversary == Adversary.RAISER
                && cableOf(node, entity.ref()).has(villain) && Expect.text(warning).contains("dust and fees")) {
            silence();
            return;
        }
        super.perform(node, entity, effect);
    }

    @Override
    void outside(SimNode node, Entity entity, Effect effect) {
        boolean claim = effect instanceof Effect.PublishClaim || effect instanceof Effect.PublishClaimAgain;
        boolean again = effect instanceof Effect.PublishAgain || effect instanceof Effect.PublishClaimAgain;
        if (claim && chainFault == SimChainFault.NO_CLAIMS && isHonest(node)
                || again && chainFault == SimChainFault.NEVER_AGAIN) {
            return;
        }
        if (chainFault == SimChainFault.UNSEEN_PREIMAGE && entity.state instanceof OnChain
                && effect instanceof Effect.SettleUpstream settle && settle.settlement().isFulfilled()) {
            return;
        }
        if (effect instanceof Effect.RequestSweeps(ChannelSweeps list) && list.needsUtxos()) {
            listedByFormerHost.put(entity.ref(), node.entities.get(entity.ref()) != entity);
        }
        switch (effect) {
            case Effect.PublishTx publish -> invariants.published(entity.journal, publish.transaction());
            case Effect.PublishAgain publish -> invariants.published(entity.journal, publish.transaction());
            case Effect.PublishClaim publish -> invariants.published(entity.journal,
                    publish.publication().transaction());
            default -> { }
        }
        chain.run(node.keys, entity.ref(), effect).forEach(news ->
                node.mail.add(new SimNode.Mail.ToChannel(entity.ref(), news)));
        super.outside(node, entity, effect);
    }

    // --- the end ---

    /** The formats of the channels that a commitment in the chain has ended, one for each channel. */
    List<CommitmentFormat> forceClosed() {
        return topology.edges().stream().filter(edge -> {
            SimNode funder = nodes.get(edge.funder());
            return chain.spender(edge.funding(funder.entities.get(funder.keys.ref(edge.index()))))
                    .filter(spender -> spender.lockTime() >>> 24 == COMMITMENT_LOCK_TIME).isPresent();
        }).map(Topology.Edge::format).toList();
    }

    @Override
    void conclude(Quiescence quiescence) {
        if (adversary == Adversary.LATE && !silenced) {
            silence();
        }
        quiescence.reach();
        mineUntilAtRest(quiescence);
        if (!end.isReached()) {
            // The child of a zero-fee commitment waits while the estimate costs more than 5 % of our balance.
            int usualPerKw = nodes.getFirst().keys.feeratePerKw;
            nodes.forEach(node -> node.keys.feeratePerKw = LOWEST_PER_KW);
            mineUntilAtRest(quiescence);
            nodes.forEach(node -> node.keys.feeratePerKw = usualPerKw);
        }
        nodes.forEach(node -> node.entities.keySet().stream().filter(ref -> listedByFormerHost.getOrDefault(ref, false))
                .forEach(chain.sweeper(node.keys)::expire));
        end.check();
    }

    private void mineUntilAtRest(Quiescence quiescence) {
        for (int i = 0; i < MOST_FINAL_BLOCKS && (blocks <= 1 || !end.isReached()); i++) {
            block();
            quiescence.reach();
        }
    }
}
