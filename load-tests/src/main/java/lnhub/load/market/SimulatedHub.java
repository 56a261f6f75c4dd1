package lnhub.load.market;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import lnhub.protocol.units.Bytes32;
import lnhub.routing.forward.Candidate;
import lnhub.routing.forward.ForwardCheck;
import lnhub.routing.forward.ForwardDecision;
import lnhub.routing.forward.ForwardFailure;
import lnhub.routing.forward.ForwardLimits;
import lnhub.routing.forward.ForwardRequest;
import lnhub.routing.forward.RelayPolicy;

/** The hub during one run. It forwards by {@link ForwardCheck}; what is public is all that a strategy may use. */
public final class SimulatedHub {
    static final int HOUR_SECONDS = 3_600;
    /** The price of a swap on chain. It restores a balance where no route is cheaper. */
    static final int SWAP_PPM = 2_500;

    private static final long RESTORING_PART_MSAT = 729_000_000;
    private static final Bytes32 ANY_CHANNEL = Bytes32.wrap(new byte[32]);
    private static final ForwardLimits ANY_EXPIRY = new ForwardLimits(1, Integer.MAX_VALUE);
    private static final int LONGEST_DELTA = 0xFFFF;

    private final List<Peer> peers;
    private final RefillPrices refillPrices;
    private final List<Account> accounts;
    private final List<List<Former>> former;
    /** The policies at the end of each hour's adjustment; the first row is from before the start. */
    private final List<RelayPolicy[]> announced = new ArrayList<>();
    private int second;
    private long settled;
    private long failed;
    private long updates;
    private long rebalancingMsat;

    private record Former(RelayPolicy policy, long untilSecond) {
    }

    SimulatedHub(List<Peer> peers, List<Long> openingMsat, RefillPrices refillPrices, Strategy strategy) {
        this.peers = peers;
        this.refillPrices = refillPrices;
        this.accounts = IntStream.range(0, peers.size())
                .mapToObj(peer -> new Account(peers.get(peer).capacityMsat(), openingMsat.get(peer))).toList();
        this.former = peers.stream().<List<Former>>map(_ -> new ArrayList<>()).toList();
        announced.add(peers.stream().map(strategy::opening).toArray(RelayPolicy[]::new));
    }

    /** The other methods name a peer by its place in this list. */
    public List<Peer> peers() {
        return peers;
    }

    public Account account(int peer) {
        return accounts.get(peer);
    }

    /** Since the start, from 0. */
    public int hour() {
        return announced.size() - 2;
    }

    public RelayPolicy policy(int peer) {
        return announced.getLast()[peer];
    }

    /** Sends a channel_update for each channel with this peer, unless nothing changes. */
    public void announce(int peer, RelayPolicy policy, Duration formerAcceptedFor) {
        if (!policy.equals(policy(peer))) {
            former.get(peer).removeIf(one -> one.untilSecond <= second);
            former.get(peer).add(new Former(policy(peer), second + formerAcceptedFor.toSeconds()));
            announced.getLast()[peer] = policy;
            updates += peers.get(peer).outgoing().size();
        }
    }

    /** Pays in a circle, out to one peer and in from another. @return the fee; empty if it failed */
    public OptionalLong rebalance(int from, int to, long amountMsat, long maxFeeMsat) {
        double feeMsat = Math.ceil(refillPrices.ppm(from, to, amountMsat) * amountMsat / 1e6);
        if (from == to || feeMsat > maxFeeMsat || amountMsat + feeMsat > account(from).sendableMsat()
                || amountMsat > account(to).receivableMsat()) {
            return OptionalLong.empty();
        }
        account(from).move(-amountMsat - (long) feeMsat);
        account(to).move(amountMsat);
        rebalancingMsat += (long) feeMsat;
        return OptionalLong.of((long) feeMsat);
    }

    void nextHour() {
        announced.add(announced.getLast().clone());
        second = hour() * HOUR_SECONDS;
    }

    /** @param hour negative for the opening policy */
    RelayPolicy policyAt(int hour, int peer) {
        return announced.get(Math.max(0, hour + 1))[peer];
    }

    /** An HTLC that has reached the hub. @return why it was refused; empty if it is settled */
    Optional<ForwardFailure> forward(int at, int from, int to, long amountMsat, long feeMsat) {
        second = at;
        ForwardDecision decision = ForwardCheck.check(new ForwardRequest(amountMsat + feeMsat, LONGEST_DELTA + 1,
                        amountMsat, 1, 0, accepted(from).stream().map(RelayPolicy::inbound).toList()),
                List.of(new Candidate(ANY_CHANNEL, accepted(to), account(to).sendableMsat(), 1, true)), 0, ANY_EXPIRY);
        if (decision instanceof ForwardDecision.Refuse(ForwardFailure failure)) {
            failed++;
            return Optional.of(failure);
        }
        settled++;
        account(from).came(amountMsat + feeMsat);
        account(to).went(amountMsat, feeMsat);
        return Optional.empty();
    }

    /** An HTLC that the incoming peer could not send. A strategy never hears of it, but its balances are the cause. */
    void failedAtPeer() {
        failed++;
    }

    private List<RelayPolicy> accepted(int peer) {
        List<RelayPolicy> accepted = new ArrayList<>(List.of(policy(peer)));
        for (Former one : former.get(peer)) {
            if (second < one.untilSecond) {
                accepted.add(one.policy);
            }
        }
        return accepted;
    }

    long feesMsat() {
        return accounts.stream().mapToLong(Account::feesMsat).sum();
    }

    Outcome outcome(List<Long> feesByDayMsat) {
        return new Outcome(feesByDayMsat, rebalancingMsat, restoringMsat(), settled, failed, updates);
    }

    /** The cost of refilling each balance that has fallen, the largest deficit first, from the cheapest surplus. */
    private long restoringMsat() {
        long[] surplus = accounts.stream().mapToLong(Account::surplusMsat).toArray();
        double costMsat = 0;
        for (int to : by(peer -> surplus[peer])) {
            long missing = -surplus[to];
            if (missing <= 0) {
                break;
            }
            long part = Math.min(missing, RESTORING_PART_MSAT);
            for (int from : by(peer -> refillPrices.ppm(peer, to, part))) {
                long moved = Math.clamp(surplus[from], 0, missing);
                costMsat += moved * Math.min(SWAP_PPM, refillPrices.ppm(from, to, part)) / 1e6;
                surplus[from] -= moved;
                missing -= moved;
            }
            costMsat += missing * (SWAP_PPM / 1e6);
        }
        return Math.round(costMsat);
    }

    private List<Integer> by(ToDoubleFunction<Integer> key) {
        return IntStream.range(0, peers.size()).boxed().sorted(Comparator.comparingDouble(key)).toList();
    }
}
