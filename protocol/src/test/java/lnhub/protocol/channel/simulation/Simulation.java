package lnhub.protocol.channel.simulation;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.fsm.Channel;
import lnhub.protocol.channel.kit.CoinSpend;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Entity;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SignerMode;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.ValidatingSigner;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.MessageCodec;
import lnhub.protocol.wire.Ping;
import lnhub.protocol.wire.Pong;

/**
 * Nodes with pure channels under a schedule of faults: messages are late, mail between the channels of a node is late,
 * repeated, lost or reordered, processes die between persisting and acting, connections break and are noticed late,
 * they come before a channel is caught up or replace another, signers are late, processes that were taken for dead wake
 * up, some with their connections. {@link Invariants} hold after every step, {@link Quiescence} at the end.
 */
class Simulation {
    private static final int[] FEERATES = {500, 1_000, 2_500, 5_000};
    private static final int[] DEATHS = {0, 4, 10, 25};
    private static final int[] LATE_SIGNER_PERCENT = {0, 10, 40};

    /** What the schedules must contain to test the driver. */
    enum Situation { LATE_ANSWER, ANSWER_LOST_AT_A_CRASH, CONNECTION_BEFORE_CAUGHT_UP, CONNECTION_REPLACED }

    final Schedule schedule;
    final Topology topology;
    public final List<SimNode> nodes = new ArrayList<>();
    final List<Cable> cables = new ArrayList<>();
    final List<Payment> payments = new ArrayList<>();
    final Set<Situation> reached = EnumSet.noneOf(Situation.class);
    final Invariants invariants;
    final Fault fault;
    private final Map<Bytes32, Payment> byHash = new LinkedHashMap<>();
    private final Map<SimNode, Map<Bytes32, ChannelRef>> refs = new HashMap<>();
    final Sleepers sleepers = new Sleepers(this);
    private final Postman postman;
    int paymentsLeft;
    private int blocksLeft = 4;
    private final Closes closes;
    /** How often, in two thousand, a process dies before or after a write, an answer of the signer or an effect. */
    private final int deaths;
    private final int lateSignerPercent;
    private final Map<Entity, Host> hosts = new HashMap<>();
    boolean calm;
    private SignerMode mode = SignerMode.NONE;

    Simulation(Schedule schedule, Fault fault) {
        this.schedule = schedule;
        this.fault = fault;
        this.topology = Topology.random(schedule);
        this.paymentsLeft = 2 + schedule.below(7);
        this.closes = new Closes(schedule);
        this.postman = new Postman(this, schedule.percent(40));
        this.deaths = DEATHS[schedule.below(DEATHS.length)];
        this.lateSignerPercent = LATE_SIGNER_PERCENT[schedule.below(LATE_SIGNER_PERCENT.length)];
        this.invariants = new Invariants(this::preimage, 20);
        for (int i = 0; i < topology.nodes(); i++) {
            nodes.add(new SimNode(new TestNode(i), byHash));
        }
        for (Topology.Edge edge : topology.edges()) {
            add(nodes.get(edge.funder()), edge);
            add(nodes.get(edge.fundee()), edge);
        }
        for (int a = 0; a < nodes.size(); a++) {
            for (int b = a + 1; b < nodes.size(); b++) {
                List<Topology.Edge> between = topology.between(a, b);
                if (!between.isEmpty()) {
                    cables.add(new Cable(nodes.get(a), nodes.get(b), between));
                }
            }
        }
    }

    private void add(SimNode node, Topology.Edge edge) {
        Journal journal = edge.journal(node.keys);
        Entity entity = new Entity(journal, fault);
        node.entities.put(journal.ref, entity);
        node.edges.put(journal.ref, edge);
        refs.computeIfAbsent(node, n -> new HashMap<>())
                .put(((Live) entity.state).funded().params().channelId(), journal.ref);
        invariants.watch(journal);
    }

    private Optional<Bytes32> preimage(Bytes32 hash) {
        return Optional.ofNullable(byHash.get(hash)).map(payment -> Onions.preimage(payment.number));
    }

    /** Before it runs. */
    void signWith(SignerMode signers) {
        mode = signers;
        nodes.stream().filter(node -> mode != SignerMode.NONE && isHonest(node)).forEach(node -> {
            ValidatingSigner signer = new ValidatingSigner(node.keys, mode,
                    node.entities.values().stream().map(entity -> entity.state).toList());
            if (mode == SignerMode.TIGHT) {
                signer.limit("dailyBudgetSat", schedule.pick(0, 30_000, 600_000))
                        .limit("maxInFlightSat", schedule.pick(6_000, 50_000, 500_000));
            }
        });
    }

    public boolean isHonest(SimNode node) {
        return true;
    }

    /** Runs the whole schedule. @throws AssertionError when an invariant is broken */
    void run() {
        Quiescence quiescence = new Quiescence(this);
        nodes.forEach(node -> node.entities.keySet().forEach(ref -> catchUp(node, ref)));
        cables.stream().filter(cable -> schedule.percent(80)).forEach(this::plug);
        if (schedule.percent(70)) {
            quiescence.drain();
        }
        int steps = 150 + schedule.below(300);
        for (int i = 0; i < steps; i++) {
            schedule.nextStep();
            step();
            if (mode == SignerMode.TIGHT && i == steps / 4) {
                schedule.pick(nodes).keys.validator.ifPresent(ValidatingSigner::stop);
            }
            nodes.forEach(node -> node.entities.values().forEach(entity ->
                    Invariants.bounded(entity, payments.size())));
        }
        calm = true;
        cables.stream().filter(cable -> !cable.late.isEmpty()).forEach(this::unplug);
        sleepers.wakeAll();
        nodes.forEach(node -> List.copyOf(node.entities.values()).stream().filter(Entity::isStale)
                .forEach(entity -> crash(node, entity)));
        conclude(quiescence);
    }

    void conclude(Quiescence quiescence) {
        quiescence.reach();
        quiescence.check();
        nodes.forEach(this::crashNode);
        quiescence.reach();
        quiescence.check();
    }

    void step() {
        int dice = schedule.below(100);
        if (dice < 45) {
            deliverAny();
        } else if (dice < 78) {
            postman.deliverAny();
        } else if (dice < 84) {
            pay();
        } else if (dice < 90) {
            plug();
        } else {
            mischief(dice - 90);
        }
    }

    private void mischief(int dice) {
        SimNode node = schedule.pick(nodes);
        Entity entity = schedule.pick(List.copyOf(node.entities.values()));
        switch (dice) {
            case 0 -> interrupt(schedule.pick(cables));
            case 1 -> {
                sleepers.fallAsleep(node, entity);
                crash(node, entity);
            }
            case 2 -> {
                rarely(20, () -> crashNode(node));
                rarely(60, () -> sleepers.freeze(node, cableOf(node, entity.ref())));
            }
            case 3, 4 -> tick(node);
            case 5 -> handle(node, entity, new Command.ChangeFeerate(FEERATES[schedule.below(FEERATES.length)]));
            case 6 -> rarely(50, this::block);
            case 7, 8 -> rarely(sleepers.isEmpty() ? 0 : 100, sleepers::wakeAny);
            default -> rarely(mode == SignerMode.TIGHT ? 30 : closes.percent(), () -> close(node, entity));
        }
    }

    private void close(SimNode node, Entity entity) {
        Command.Close order = closes.order(entity.state);
        if (mode == SignerMode.TIGHT && !schedule.percent(30)) {
            order = Records.with(order, "deliveryScript", Optional.of(CoinSpend.toStranger(0).scriptPubkey()));
            node.closedToStranger.add(entity.ref());
        }
        handle(node, entity, order);
    }

    private void rarely(int chance, Runnable action) {
        if (schedule.percent(chance)) {
            action.run();
        }
    }

    // --- the world ---

    private void pay() {
        if (paymentsLeft > 0) {
            paymentsLeft--;
            Payment payment = Payment.random(payments.size() + 1, nodes, topology, schedule, finalExpiry());
            payment.preimageStays = invariants.onChain;
            payments.add(payment);
            byHash.put(payment.offer.paymentHash(), payment);
            SimNode payer = nodes.stream().filter(n -> n.entities.containsKey(payment.first)).findFirst().orElseThrow();
            payer.payments.put(payment.origin, payment);
            payer.mail.add(payment.mail());
            schedule.trace(() -> payer + " starts " + payment + " to " + payment.payee);
        }
    }

    /** cltv_expiry of the last HTLC of a payment that begins now. */
    long finalExpiry() {
        return TestNode.HEIGHT + 400;
    }

    void block() {
        if (blocksLeft > 0) {
            blocksLeft--;
            for (SimNode node : nodes) {
                node.keys.height++;
                List.copyOf(node.entities.values()).forEach(entity ->
                        handle(node, entity, new Command.NewBlock(node.keys.height)));
            }
        }
    }

    /** Whatever is owed is repeated. */
    void tick(SimNode node) {
        node.offerAgain();
        List.copyOf(node.entities.values()).forEach(entity -> handle(node, entity, new Command.PayDebts()));
    }

    // --- connections ---

    void plug() {
        List<Cable> down = cables.stream().filter(cable -> !cable.up && isUsable(cable)).toList();
        if (!down.isEmpty()) {
            plug(schedule.pick(down));
        }
    }

    /** Whether both of its ends are there. */
    boolean isUsable(Cable cable) {
        return true;
    }

    void plug(Cable cable) {
        schedule.trace(() -> cable + " connects");
        cable.up = true;
        tellBoth(cable, Host.connected(++cable.number, closes.features()), 100);
    }

    /** A connection breaks. Or another one replaces it, and what was on its way arrives all the same. */
    private void interrupt(Cable cable) {
        if (!cable.up || !cable.late.isEmpty() || schedule.percent(60)) {
            unplug(cable);
            return;
        }
        int former = cable.number;
        SimNode to = schedule.percent(50) ? cable.a : cable.b;
        List<Message> stalled =
                cable.to(to).stream().map(End::decode).filter(ChannelMessage.class::isInstance).toList();
        cable.cut();
        plug(cable);
        stalled.forEach(message -> deliver(cable, former, to, message));
    }

    /** The connection breaks; not everybody notices before the next one. */
    void unplug(Cable cable) {
        schedule.trace(() -> cable + " breaks");
        cable.cut();
        tellBoth(cable, Host.disconnected(cable.number), calm ? 100 : 75);
    }

    private void tellBoth(Cable cable, Host.Arrival arrival, int chance) {
        for (Topology.Edge edge : cable.edges) {
            for (SimNode node : List.of(cable.a, cable.b)) {
                if (schedule.percent(chance)) {
                    receive(node, node.entities.get(node.keys.ref(edge.index())), arrival);
                }
            }
        }
    }

    private void deliverAny() {
        List<Cable> busy = cables.stream()
                .filter(cable -> !cable.to(cable.a).isEmpty() || !cable.to(cable.b).isEmpty()).toList();
        if (!busy.isEmpty()) {
            Cable cable = schedule.pick(busy);
            boolean toA = cable.to(cable.b).isEmpty() || !cable.to(cable.a).isEmpty() && schedule.percent(50);
            deliver(cable, toA ? cable.a : cable.b);
        }
    }

    void deliver(Cable cable, SimNode to) {
        deliver(cable, cable.number, to, End.decode(cable.to(to).remove()));
    }

    private void deliver(Cable cable, int connection, SimNode to, Message message) {
        switch (message) {
            case ChannelMessage channel ->
                    arrive(cable, to, refs.get(to).get(channel.channelId()), Host.received(connection, channel));
            case ErrorMessage error ->
                    arrive(cable, to, refs.get(to).get(error.channelId()), Host.told(new Command.PeerError("as told")));
            case Ping ping -> cable.send(to, MessageCodec.encode(new Pong(ping.numPongBytes())));
            case Pong pong -> arrive(cable, to, to.keys.ref(pong.ignoredLength()), Host.pong(connection));
            default -> { }
        }
    }

    /** The length of the pong tells which channel has asked for it. */
    void ping(SimNode node, Entity entity, int connection) {
        Cable cable = cableOf(node, entity.ref());
        if (connection == cable.number) {
            cable.send(node, MessageCodec.encode(new Ping(node.edges.get(entity.ref()).index(), 0)));
        }
    }

    private void arrive(Cable cable, SimNode to, ChannelRef ref, Host.Arrival arrival) {
        Entity late = cable.late.get(ref);
        if (late == null) {
            receive(to, to.entities.get(ref), arrival);
        } else {
            sleepers.receive(to, late, arrival);
        }
    }

    Cable cableOf(SimNode node, ChannelRef ref) {
        return cables.stream().filter(cable -> cable.has(node) && cable.edges.contains(node.edges.get(ref)))
                .findFirst().orElseThrow();
    }

    // --- entities ---

    void open(SimNode node, SimNode.Mail mail) {
        switch (mail) {
            case SimNode.Mail.ToChannel(ChannelRef ref, Command command) ->
                    handle(node, node.entities.get(ref), command);
            case SimNode.Mail.FromSigner(ChannelRef ref) -> {
                Entity entity = node.entities.get(ref);
                work(node, entity, () -> host(node, entity).answered());
            }
            case SimNode.Mail.ToNode note -> {
                schedule.trace(() -> node + " gets " + note.effect());
                node.receive(note);
            }
        }
    }

    Host host(SimNode node, Entity entity) {
        return hosts.computeIfAbsent(entity, _ -> new Host(this, node, entity));
    }

    void handle(SimNode node, Entity entity, Command command) {
        receive(node, entity, Host.told(command));
    }

    private void receive(SimNode node, Entity entity, Host.Arrival arrival) {
        if (node.entities.get(entity.ref()) != entity) {
            return;
        }
        host(node, entity).add(arrival);
        if (dies()) {
            sleepers.fallAsleep(node, entity);
            crash(node, entity);
        } else {
            work(node, entity, () -> { });
        }
    }

    /** The channel's turn. */
    void work(SimNode node, Entity entity, Runnable first) {
        first.run();
        host(node, entity).run();
    }

    boolean dies() {
        return !calm && schedule.below(2_000) < deaths;
    }

    boolean isSignerLate() {
        return !calm && schedule.percent(lateSignerPercent);
    }

    Decision decide(Entity entity, ChannelState state, Command command, Link link, Context context) {
        return fault.decided(state, command, Channel.decide(state, command, fault.believed(link), context));
    }

    /** Who cannot append stops at once and is recovered. */
    boolean commit(SimNode node, Entity entity, Event.Recorded record) {
        boolean done = entity.append(record);
        schedule.trace(() -> done ? "    records " + Trace.of(record.events()) : "    is fenced");
        if (done) {
            invariants.appended(entity.journal);
            appended(node, entity);
        } else if (node.entities.get(entity.ref()) == entity) {
            crash(node, entity);
        }
        return done;
    }

    /** An event of this entity has just become durable. */
    void appended(SimNode node, Entity entity) {
    }

    /** An effect that is for somebody in this node, or for the chain. */
    void outside(SimNode node, Entity entity, Effect effect) {
        Mailing.of(entity.ref(), effect).ifPresent(node.mail::add);
    }

    void perform(SimNode node, Entity entity, Effect effect) {
        schedule.trace(() -> "    " + Trace.of(effect));
        switch (effect) {
            case Effect.Send send -> send(node, entity, send.message());
            case Effect.SendBinding send -> send(node, entity, send.message());
            // The signer has judged whether it may refuse.
            case Effect.Disconnect(String reason) when reason.contains("cannot sign") -> {
                if (host(node, entity).uses(cableOf(node, entity.ref()).number)) {
                    unplug(cableOf(node, entity.ref()));
                }
            }
            case Effect.Disconnect disconnect -> disconnects(node, entity, disconnect.reason());
            case Effect.RequestSign _ when cableOf(node, entity.ref()).late.get(entity.ref()) == entity ->
                    host(node, entity).add(Host.told(new Command.Sign()));
            default -> outside(node, entity, effect);
        }
    }

    private void send(SimNode node, Entity entity, Message message) {
        Cable cable = cableOf(node, entity.ref());
        if (cable.up && host(node, entity).uses(cable.number)) {
            invariants.sent(entity.journal, message);
            cable.send(node, MessageCodec.encode(message));
        }
    }

    /** Between honest nodes that know all they have signed there is no reason to. */
    void disconnects(SimNode node, Entity entity, String reason) {
        Invariants.fail("no violation", reason);
    }

    /** The entity dies, and its connection. */
    void crash(SimNode node, Entity entity) {
        schedule.trace(() -> node + " " + entity.ref() + " dies");
        if (hosts.containsKey(entity) && hosts.get(entity).awaitsSigner()) {
            reached.add(Situation.ANSWER_LOST_AT_A_CRASH);
        }
        recover(node, entity);
        Cable cable = cableOf(node, entity.ref());
        if (cable.up && !cable.late.containsKey(entity.ref())) {
            unplug(cable);
        }
    }

    /** The channel gets another incarnation. */
    void recover(SimNode node, Entity entity) {
        node.mail.removeIf(mail -> mail.ref().equals(entity.ref()) && (mail.isSign() || mail.isFromChain()
                || mail instanceof SimNode.Mail.FromSigner));
        node.entities.put(entity.ref(), new Entity(entity.journal, fault));
        catchUp(node, entity.ref());
    }

    /** A channel that has recovered uses no connection before this. */
    void catchUp(SimNode node, ChannelRef ref) {
        node.mail.add(new SimNode.Mail.ToChannel(ref, new Command.CaughtUp(node.keys.height)));
    }

    void crashNode(SimNode node) {
        schedule.trace(() -> node + " dies");
        List<Entity> all = List.copyOf(node.entities.values());
        all.forEach(entity -> sleepers.fallAsleep(node, entity));
        node.mail.clear();
        all.forEach(entity -> crash(node, entity));
    }
}
