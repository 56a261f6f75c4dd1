package lnhub.protocol.channel.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.enforcement.ChainClaims;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Ledgerbook;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.simulation.SimChain;
import lnhub.protocol.claims.AnchorClaim;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.ClaimResult;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.FundedChannel;
import lnhub.protocol.claims.OurCommitmentClaims;
import lnhub.protocol.claims.PeerCommitmentClaims;
import lnhub.protocol.claims.TestChain;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** A channel while its {@link Scenario} runs: the hub's end, the peer who acts against it, and what became of it. */
public final class ScenarioChannel {
    private static final long CAPACITY_SAT = 400_000_000;
    /** What the peer pays the hub after the commitment that it will cheat with. */
    private static final long CHEATED_SAT = 10_000_000;
    /** The upstream channel needs so many blocks to claim with a preimage. */
    private static final int UPSTREAM_BLOCKS = 3;
    /** Of an overpaid forward. */
    private static final long PAID_ON_MSAT = 400_000;

    final ChannelPlan plan;
    final End hub;
    final OutPoint funding;
    /** Payments of different channels need different numbers, or their onions are replays. */
    private final long firstPayment;
    private final Pair pair;
    private final End peer;
    private final SimChain chain;
    private final Rogue rogue;
    private final Rogue.Kept commitment;
    /** In the order of the plan. Each has an amount of its own, by which its output is found. */
    private final List<Long> amounts = new ArrayList<>();
    /** By hash, the block after which the hub told the preimage upstream. */
    private final Map<Bytes32, Integer> collected = new HashMap<>();
    private final Set<OutPoint> peerTried = new HashSet<>();
    final Set<Bytes32> pins = new HashSet<>();
    final Set<OutPoint> pinnedUnseen = new HashSet<>();

    ScenarioChannel(ChannelPlan plan, int number, TestNode hubNode, SimChain chain) {
        this.plan = plan;
        this.chain = chain;
        this.firstPayment = 10_000L * number;
        TestNode peerNode = new TestNode(number);
        pair = plan.hubFunds ? new Pair(hubNode, peerNode, number) : new Pair(peerNode, hubNode, number);
        pair.announced = false;
        pair.checksTransactions = false;
        pair.opened(plan.format, CAPACITY_SAT, (plan.hubFunds ? CAPACITY_SAT - plan.hubSat : plan.hubSat) * 1000);
        hub = plan.hubFunds ? pair.alice : pair.bob;
        peer = pair.peerOf(hub);
        funding = pair.funding;
        chain.open((Live) hub.state());
        addHtlcs();
        rogue = new Rogue(peerNode, peer.ref);
        rogue.keep(peer.ref, peer.state());
        commitment = rogue.kept().getFirst();
        if (plan.revoked) {
            pair.hold = false;
            pair.pay(peer, firstPayment, CHEATED_SAT * 1000);
            pair.exchange();
            assertThat(peer.commitments().localNumber()).as("the cheater has revoked its commitment")
                    .isGreaterThan(commitment.number());
        }
        pair.disconnect();
        hub.effects.clear();
    }

    private void addHtlcs() {
        pair.hold = true;
        for (ChannelPlan.Htlc htlc : plan.htlcs) {
            long sat = htlc.sat();
            while (amounts.contains(sat)) {
                sat++;
            }
            amounts.add(sat);
            if (plan.overpaid.contains(htlc)) {
                overpay(firstPayment + amounts.size(), sat, TestNode.HEIGHT + htlc.expiry());
            } else if (htlc.incoming()) {
                pair.pay(peer, firstPayment + amounts.size(), sat * 1000, TestNode.HEIGHT + htlc.expiry());
            } else {
                pair.forward(hub, firstPayment + amounts.size(), sat * 1000, TestNode.HEIGHT + htlc.expiry(),
                        TestNode.HEIGHT + htlc.upstreamExpiry());
            }
        }
        pair.exchange();
        assertThat(hub.commitments().offered().htlcs().size() + hub.commitments().received().htlcs().size())
                .as("HTLCs that the channel has taken").isEqualTo(plan.htlcs.size());
        hub.effects.clear();
        peer.effects.clear();
    }

    private void overpay(long payment, long sat, int expiry) {
        hub.node.relay = TestNode.always(hub.node.ref(1));
        pair.offer(peer, payment, sat * 1000, expiry, Onions.build(payment, List.of(
                Onions.between(hub.node, pair.scid, PAID_ON_MSAT, TestNode.HEIGHT + 1),
                Onions.last(peer.node, PAID_ON_MSAT, TestNode.HEIGHT + 1, payment))).onion());
    }

    private ChannelPlan.Htlc planned(long amountMsat) {
        return plan.htlcs.get(amounts.indexOf(amountMsat / 1000));
    }

    /** What the rest of the hub and its operator tell the channel by this block. They repeat it until it is done. */
    List<Command> commands(int block) {
        List<Command> commands = new ArrayList<>();
        if (hub.state() instanceof Live live) {
            live.funded().commitments().received().htlcs().stream()
                    .filter(htlc -> htlc.preimage().isEmpty() && planned(htlc.amountMsat()).preimageAt() <= block)
                    .forEach(htlc -> commands.add(new Command.Settle(htlc.id(), new Settlement.Fulfilled(
                            pair.preimage(htlc.paymentHash()).orElseThrow()), Optional.empty())));
            live.funded().commitments().offered().htlcs().stream()
                    .filter(htlc -> planned(htlc.amountMsat()).upstreamExpiry() - UPSTREAM_BLOCKS == block)
                    .forEach(htlc -> commands.add(
                            new Command.UpstreamExpiring(htlc.origin(), TestNode.HEIGHT + block)));
        }
        if (plan.hubClosesAt <= block && hub.state() instanceof Normal) {
            commands.add(new Command.ForceClose(OnChain.BY_OPERATOR));
        }
        plan.bump.filter(bump -> bump.getKey() == block).ifPresent(bump -> commands.add(bump.getValue()));
        return commands;
    }

    void toldUpstream(Settlement settlement, int block) {
        if (settlement instanceof Settlement.Fulfilled(Bytes32 preimage, _, _)) {
            collected.putIfAbsent(Hashes.sha256(preimage.unsafeArray()), block);
        }
    }

    // --- the peer ---

    void peerActs(int block, long blocksAskPerKw) {
        Optional<Ledgerbook.Mined> closed = closedBy();
        if (closed.isEmpty() && plan.peerClosesAt <= block) {
            publishCommitment(blocksAskPerKw);
        }
        if (closed.isEmpty() || plan.peer == ChannelPlan.Peer.GONE) {
            return;
        }
        List<Claim> open = peerClaims(closed.get(), block).stream().filter(claim ->
                claim.isMature(TestNode.HEIGHT + block + 1) && chain.book.spends(Set.of(claim.outPoint())).isEmpty())
                .toList();
        if (plan.peerBatches && !open.isEmpty()) {
            take(open, blocksAskPerKw);
        } else {
            open.forEach(claim -> take(List.of(claim), blocksAskPerKw));
        }
    }

    private void publishCommitment(long blocksAskPerKw) {
        List<Bytes> transactions = new ArrayList<>(List.of(commitment.transaction()));
        if (!plan.peerPaysForCommitment && !plan.format.funderPaysFee()) {
            // No mempool takes it alone. The least child leaves the rest to the hub, which must outbid that child.
            long leastSat = (plan.format.commitmentWeight(plan.htlcs.size()) + 1_000) / 4;
            AnchorClaim.of(ChainClaims.channel(peer.commitments()), commitment.commitment())
                    .filter(_ -> chain.ledger.waitingSpends(List.of(funding)).isEmpty())
                    .flatMap(anchor -> signed(List.of(anchor), leastSat)).ifPresent(transactions::add);
        }
        if (plan.peerPaysForCommitment) {
            AnchorClaim.of(ChainClaims.channel(peer.commitments()), commitment.commitment()).flatMap(anchor ->
                    signed(List.of(anchor), 2 * blocksAskPerKw * (2_000 + 172L * plan.htlcs.size()) / 1000))
                    .ifPresent(transactions::add);
        }
        chain.publish(peer.node, transactions);
    }

    /** Of its own balance only a revoked one: the rest changes nothing for the hub. */
    private List<Claim> peerClaims(Ledgerbook.Mined closed, int block) {
        Function<CommitmentHtlc, Optional<Bytes32>> preimages = htlc -> pair.preimage(htlc.paymentHash())
                .filter(_ -> planned(htlc.amountMsat()).preimageAt() <= block);
        FundedChannel channel = ChainClaims.channel(peer.commitments());
        List<Claim> claims = new ArrayList<>();
        if (closed.transaction().txid().equals(commitment.commitment().txid())) {
            OurCommitmentClaims own = new OurCommitmentClaims(channel,
                    peer.node.signer(peer.ref).commitmentPoint(commitment.number()));
            claims.addAll(own.of(commitment.commitment(), commitment.htlcSignatures(), closed.height(), preimages));
            chain.book.chain().stream().filter(_ -> plan.revoked).forEach(mined -> claims.addAll(
                    own.ofSecondStage(commitment.commitment(), mined.transaction(), mined.height()).values()));
        } else {
            Commitments.Remote remote = peer.commitments().remote();
            claims.addAll(PeerCommitmentClaims.of(channel, CommitmentTransactions.remote(peer.commitments(),
                    remote.point(), remote.number(), View.REMOTE), closed.transaction(), remote.point(),
                    closed.height(), preimages));
        }
        claims.removeIf(claim -> claim.kind() == Claim.Kind.TO_REMOTE
                || claim.kind() == Claim.Kind.DELAYED && !plan.revoked
                || amounts.contains(claim.amountSat()) && !planned(claim.amountSat() * 1000).isAtStake());
        return claims;
    }

    private void take(List<Claim> claims, long blocksAskPerKw) {
        List<OutPoint> outputs = claims.stream().map(Claim::outPoint).toList();
        if (plan.peer == ChannelPlan.Peer.PINS_UNSEEN) {
            pinnedUnseen.addAll(outputs);
            return;
        }
        boolean pinning = plan.peer == ChannelPlan.Peer.PINS;
        boolean waits = chain.ledger.waitingSpends(outputs).stream()
                .anyMatch(waiting -> chain.book.isMadeBy(waiting.txid(), peer.node));
        if (!waits && (peerTried.addAll(outputs) || !pinning)) {
            long racingSat = 2 * blocksAskPerKw * (claims.stream().mapToLong(Claim::weight).sum() + 600) / 1000;
            long feeSat = pinning ? plan.pinSat : plan.bidSat > 0 ? plan.bidSat : racingSat;
            // To sign with each block what no mempool takes would be most of a run's time.
            if (claims.getFirst().secondStage().filter(Claim.SecondStage::alone).isEmpty()
                    && chain.ledger.mempool(Set.copyOf(outputs)).stream().anyMatch(tx -> tx.feeSat() >= feeSat)) {
                return;
            }
            signed(claims, feeSat).ifPresent(raw -> {
                chain.publish(peer.node, List.of(raw));
                if (pinning) {
                    pins.add(ChainTransaction.parse(raw).txid());
                }
            });
        }
    }

    /** The peer has UTXOs without end. */
    private Optional<Bytes> signed(List<Claim> claims, long feeSat) {
        Bytes script = peer.node.coinScript();
        ClaimResult result;
        if (claims.getFirst().secondStage().filter(Claim.SecondStage::alone).isPresent()) {
            result = ClaimTransaction.build(ClaimRequest.of(claims, script, 0, Long.MAX_VALUE));
        } else {
            long coinSat = feeSat + 1_000;
            OutPoint coin = chain.ledger.pay(script, coinSat, 1).getFirst();
            chain.book.paid(coin, coinSat, script);
            result = ClaimTransaction.paying(claims,
                    List.of(new FeeInput(coin, coinSat, FeeInput.P2WPKH_WITNESS_SIZE)), script, feeSat, 1);
        }
        return result instanceof ClaimTransaction built ? Optional.of(TestChain.signCoins(
                built.signed(peer.node.signer(peer.ref)), peer.node.key, chain.book::paidSat))
                : Optional.empty();
    }

    // --- what became of it ---

    public Optional<Ledgerbook.Mined> closedBy() {
        return Optional.ofNullable(chain.book.spends(Set.of(funding)).get(funding));
    }

    public boolean isPeers(Bytes transaction) {
        return transaction.equals(commitment.transaction());
    }

    /** The HTLCs at stake that the hub neither has, nor was paid for upstream. */
    List<ChannelPlan.Htlc> lost() {
        return IntStream.range(0, amounts.size()).filter(index -> plan.htlcs.get(index).isAtStake() && !isWon(index))
                .mapToObj(plan.htlcs::get).toList();
    }

    /** The hub's HTLCs that the peer has taken for good. */
    long paidSat() {
        return keptByPeerSat(false);
    }

    /** Its own HTLCs that a cheater has got back. A signer counts every output of a revoked commitment as ours. */
    long unpunishedHtlcsSat() {
        return plan.revoked ? keptByPeerSat(true) : 0;
    }

    private long keptByPeerSat(boolean incoming) {
        ChainTransaction closed = closedBy().orElseThrow().transaction();
        return IntStream.range(0, closed.outputs().size()).filter(output -> !isHubs(closed.outPoint(output)))
                .mapToLong(output -> closed.outputs().get(output).amountSat())
                .filter(sat -> amounts.contains(sat) && planned(sat * 1000).incoming() == incoming).sum();
    }

    /** Those that the hub has, but took only when the peer could have: a peer that outbids it would have them. */
    List<ChannelPlan.Htlc> wonLate() {
        List<ChannelPlan.Htlc> late = new ArrayList<>();
        closedBy().map(Ledgerbook.Mined::transaction).ifPresent(closed -> {
            for (int output = 0; output < closed.outputs().size(); output++) {
                int index = amounts.indexOf(closed.outputs().get(output).amountSat());
                OutPoint outPoint = closed.outPoint(output);
                if (index >= 0 && !isCollected(index) && isHubs(outPoint)
                        && chain.book.spends(Set.of(outPoint)).get(outPoint).height()
                                > TestNode.HEIGHT + plan.htlcs.get(index).lastSafeBlock()) {
                    late.add(plan.htlcs.get(index));
                }
            }
        });
        return late;
    }

    private boolean isCollected(int index) {
        ChannelPlan.Htlc htlc = plan.htlcs.get(index);
        return !htlc.incoming() && collected.getOrDefault(Onions.hash(firstPayment + index + 1), Scenario.NEVER)
                <= htlc.upstreamExpiry() - UPSTREAM_BLOCKS;
    }

    private boolean isWon(int index) {
        return isCollected(index) || closedBy().filter(closed -> IntStream
                        .range(0, closed.transaction().outputs().size())
                        .filter(output -> closed.transaction().outputs().get(output).amountSat() == amounts.get(index))
                        .anyMatch(output -> isHubs(closed.transaction().outPoint(output)))).isPresent();
    }

    /** Whether the peer keeps the balance of a revoked commitment that has confirmed. */
    boolean isUnpunished() {
        return plan.revoked && closedBy().filter(closed -> closed.transaction().txid()
                .equals(commitment.commitment().txid()) && !isHubs(closed.transaction()
                        .outPoint(commitment.commitment().toHolderOutput().orElseThrow()))).isPresent();
    }

    /** Also by a penalty for the output of the cheater's HTLC transaction. */
    private boolean isHubs(OutPoint output) {
        return Optional.ofNullable(chain.book.spends(Set.of(output)).get(output)).map(Ledgerbook.Mined::transaction)
                .filter(spend -> chain.book.isMadeBy(spend.txid(), hub.node) || isHubs(spend.outPoint(0))).isPresent();
    }
}
