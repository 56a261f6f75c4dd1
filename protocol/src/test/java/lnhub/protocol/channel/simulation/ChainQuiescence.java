package lnhub.protocol.channel.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.ForwardRecord;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.enforcement.ChainClaims;
import lnhub.protocol.channel.kit.Entity;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.Truc;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/**
 * The end of a simulation on a chain: blocks have been mined until every channel of the honest nodes rests, and none of
 * them may have lost anything but fees and dust.
 */
final class ChainQuiescence {
    /** What is smaller is dust, or not worth a fee. */
    private static final long LEFT_ALONE_SAT = 1_000;

    private final ChainSimulation simulation;
    private final SimChain chain;
    private final Map<SimNode, Long> beganMsat = new HashMap<>();

    /** Made before anything happens: remembers who has what. */
    ChainQuiescence(ChainSimulation simulation) {
        this.simulation = simulation;
        this.chain = simulation.chain;
        simulation.nodes.forEach(node -> beganMsat.put(node, wealthMsat(node)));
    }

    boolean isReached() {
        return chain.ledger.height() > latestExpiry() && simulation.nodes.stream().filter(simulation::isHonest)
                .allMatch(node -> node.mail.isEmpty() && node.entities.values().stream().allMatch(this::rests));
    }

    private long latestExpiry() {
        return simulation.payments.stream().mapToLong(payment -> payment.offer.cltvExpiry()).max().orElse(0) + 10;
    }

    /** What a silent peer has offered, and we cannot claim, is for it to end. */
    private boolean rests(Entity entity) {
        return chain.heard(entity.ref()) == chain.ledger.height() && switch (entity.state) {
            case Closed closed -> true;
            case OnChain onChain -> isLeftAlone(onChain, entity);
            case Live live -> live.funded().commitments().offered().isEmpty()
                    && live.funded().commitments().received().htlcs().stream().allMatch(htlc ->
                            simulation.silenced && (htlc.preimage().isEmpty()
                                    || htlc.amountMsat() < LEFT_ALONE_SAT * 1000));
            case Unfunded unfunded -> true;
        };
    }

    /** An HTLC that is not worth a fee is given up two weeks after its expiry: too many blocks for a schedule. */
    private static boolean isLeftAlone(OnChain state, Entity entity) {
        List<Claim> open = ChainClaims.of(state, entity.journal.node.signer(entity.ref())).map(ChainClaims::open)
                .orElse(List.of());
        return !open.isEmpty() && open.stream().allMatch(claim -> claim.amountSat() < LEFT_ALONE_SAT);
    }

    // --- what must hold now ---

    void check() {
        simulation.nodes.stream().filter(simulation::isHonest).forEach(this::check);
        simulation.payments.forEach(this::concluded);
        CalmFees.check(simulation);
    }

    private void check(SimNode node) {
        node.entities.values().forEach(entity -> {
            if (!rests(entity)) {
                Invariants.fail("nothing stuck", entity.ref() + ": " + entity.state + "\nrefused: "
                        + chain.book.refusals);
            }
        });
        if (node.entities.values().stream().noneMatch(entity -> entity.state instanceof OnChain)) {
            chain.sweeper(node.keys).kept().forEach(coin ->
                    Invariants.fail("no coin stays locked", node + " keeps " + coin + " for nothing"));
        }
        long earned = node.history.values().stream().mapToLong(ForwardRecord::feeMsat).sum();
        long paid = node.payments.values().stream().filter(payment -> payment.outcome()
                .filter(Settlement::isFulfilled).isPresent()).mapToLong(payment -> payment.offer.amountMsat()).sum();
        long gained = wealthMsat(node) - beganMsat.get(node);
        long slack = slackMsat(node);
        if (gained < node.receivedMsat - paid - slack) {
            Invariants.fail("nothing is lost on chain", node + " gained " + gained + " msat, earned " + earned
                    + ", was paid " + node.receivedMsat + ", paid " + paid + ", fees and dust explain " + slack
                    + "\nrefused: " + chain.book.refusals);
        }
        long smallMsat = simulation.payments.stream().filter(payment -> payment.route.contains(node))
                .mapToLong(payment -> payment.offer.amountMsat()).filter(msat -> msat < LEFT_ALONE_SAT * 1000).sum();
        node.keys.validator.ifPresent(signer ->
                signer.checkAccounts(node.receivedMsat - gained - slack, paid + slack, smallMsat));
    }

    /** Off chain and on chain, the fees of its own claims not counted. */
    private long wealthMsat(SimNode node) {
        Set<Bytes> scripts = new HashSet<>();
        long offChain = 0;
        for (Entity entity : node.entities.values()) {
            scripts.add(node.keys.closeScript(entity.ref()));
            boolean spent = chain.spender(node.edges.get(entity.ref()).funding(entity)).isPresent();
            offChain += !spent && entity.state instanceof Live live ? live.funded().commitments().localMsat() : 0;
        }
        return offChain + chain.book.grossSat(node.keys, scripts) * 1000;
    }

    /** What a commitment that was confirmed lacks to the capacity: its fee, anchors, dust. Rounding comes on top. */
    private long slackMsat(SimNode node) {
        long slack = 0;
        for (Map.Entry<ChannelRef, Entity> entry : node.entities.entrySet()) {
            Topology.Edge edge = node.edges.get(entry.getKey());
            Optional<ChainTransaction> spender = chain.spender(edge.funding(entry.getValue()));
            if (spender.isPresent()) {
                long outputsSat = spender.get().outputs().stream().mapToLong(o -> o.amountSat()).sum();
                long anchorsSat = edge.format() != CommitmentFormat.ZERO_FEE ? 660 : spender.get().outputs().stream()
                        .filter(o -> o.scriptPubkey().equals(Truc.ANCHOR_SCRIPT)).mapToLong(o -> o.amountSat()).sum();
                slack += (edge.capacitySat() - outputsSat + anchorsSat + 2_500) * 1000;
            }
        }
        return slack;
    }

    /** Between honest nodes a preimage travels all the way, unless the HTLC was too small for an output. */
    private void concluded(Payment payment) {
        boolean honest = payment.route.stream().allMatch(simulation::isHonest);
        boolean got = payment.payee.fulfilled.contains(payment.number);
        boolean knows = payment.outcome().filter(Settlement::isFulfilled).isPresent();
        if (honest && got && !knows && payment.offer.amountMsat() > 5_000_000) {
            Invariants.fail("a preimage travels up", payment + " was paid out; its payer knows " + payment.outcome());
        }
        if (knows && !got) {
            Invariants.fail("a preimage travels up", payment + " was not paid out; its payer knows a preimage");
        }
    }
}
