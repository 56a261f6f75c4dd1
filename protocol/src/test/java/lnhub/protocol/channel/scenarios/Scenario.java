package lnhub.protocol.channel.scenarios;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.channel.kit.SignerMode;

/**
 * What happens to a hub whose channels end on chain. Times are blocks from the start, feerates sat/vB. Unless a channel
 * says otherwise its peer is silent, and takes whatever the scripts allow as soon as that hurts the hub.
 */
public final class Scenario {
    static final int NEVER = Integer.MAX_VALUE / 2;
    private static final int DAY = 144;

    /** @param blocksAsk what gets into a block @param minimum what the mempool takes */
    public record Fees(int blocksAsk, int estimate, int dayEstimate, int minimum) {
    }

    final List<Long> utxos = new ArrayList<>();
    final NavigableMap<Integer, Fees> fees = new TreeMap<>(Map.of(0, new Fees(10, 10, 10, 1)));
    final List<ChannelPlan> channels = new ArrayList<>();
    /** By the first block that the hub misses: how many it misses. */
    final Map<Integer, Integer> outages = new HashMap<>();
    /** By the block after which it happens: how many blocks are undone. */
    final Map<Integer, Integer> reorganisations = new HashMap<>();
    final Map<Integer, Long> deposits = new HashMap<>();
    final Set<Integer> restarts = new HashSet<>();
    final Set<Integer> emptiedMempools = new HashSet<>();
    int walletEmptiedAt = NEVER;
    int walletAwayFrom = NEVER;
    int walletAwayUntil = NEVER;
    /** What the hub asks of its peers. Unless a row says otherwise, the shortest that the promise is tested with. */
    int toSelfDelay = DAY;
    int crashesPerMille;
    long seed;
    SignerMode signer = SignerMode.NONE;
    boolean outsideBounds;

    public Scenario signedWith(SignerMode mode) {
        signer = mode;
        return this;
    }

    public Scenario outsideBounds() {
        outsideBounds = true;
        return this;
    }

    Scenario wallet(int count, long sat) {
        utxos.addAll(Collections.nCopies(count, sat));
        return this;
    }

    /** From this block on blocks ask for so much, and the estimates say so. */
    public Scenario fees(int from, int rate) {
        return fees(from, rate, rate);
    }

    public Scenario fees(int from, int blocksAsk, int estimate) {
        return fees(from, new Fees(blocksAsk, estimate, estimate, 1));
    }

    public Scenario fees(int from, Fees market) {
        fees.put(from, market);
        return this;
    }

    /** So many blocks ask for this. The estimate for the next block says so, and that for a day knows it will pass. */
    Scenario spike(int from, int blocks, int rate) {
        Fees before = fees.floorEntry(from).getValue();
        return fees(from, new Fees(rate, rate, before.dayEstimate(), before.minimum())).fees(from + blocks, before);
    }

    /** The mempool throws out what pays less, too. */
    Scenario fullMempool(int from, int rate) {
        return fees(from, new Fees(rate, rate, rate, rate));
    }

    /** For a day one block in so many takes the lower feerate, which is the estimate for a day. */
    Scenario cheapBlocks(int every, int cheapRate, int rate) {
        for (int block = 0; block < DAY; block++) {
            fees(block, new Fees(block % every == every - 1 ? cheapRate : rate, rate, cheapRate, 1));
        }
        return fees(DAY, cheapRate);
    }

    /** Each block asks for so many percent more than the one before, and the estimate is a block behind. */
    Scenario rising(int from, int percent, int topRate) {
        double rate = fees.floorEntry(from).getValue().blocksAsk();
        int block = from;
        for (; rate < topRate; block++) {
            int before = (int) rate;
            rate = Math.min(topRate, rate * (100 + percent) / 100);
            fees(block, (int) rate, before);
        }
        return fees(block, topRate);
    }

    public Scenario channel(UnaryOperator<ChannelPlan> plan) {
        return channels(1, plan);
    }

    Scenario channels(int count, UnaryOperator<ChannelPlan> plan) {
        Stream.generate(ChannelPlan::new).limit(count).map(plan).forEach(channels::add);
        return this;
    }

    Scenario toSelfDelay(int blocks) {
        toSelfDelay = blocks;
        return this;
    }

    /** The hub, or its bitcoind, misses these blocks and hears of them at once. */
    Scenario away(int from, int blocks) {
        outages.put(from, blocks);
        return this;
    }

    /** A longer branch takes the place of the last blocks. */
    Scenario reorganise(int at, int depth) {
        reorganisations.put(at, depth);
        return this;
    }

    public Scenario deposit(int at, long sat) {
        deposits.put(at, sat);
        return this;
    }

    /** All processes die after this block, and are back before the next. */
    public Scenario restart(int at) {
        restarts.add(at);
        return this;
    }

    Scenario emptyMempool(int at) {
        emptiedMempools.add(at);
        return this;
    }

    /** The mempool is lost, and somebody else with the wallet's keys spends all its UTXOs. */
    Scenario emptyWallet(int at) {
        walletEmptiedAt = at;
        return emptyMempool(at);
    }

    /** The wallet answers nothing meanwhile. */
    Scenario walletAway(int from, int until) {
        walletAwayFrom = from;
        walletAwayUntil = until;
        return this;
    }

    /** After so many of a thousand decisions the process dies before it has run their effects. */
    Scenario crashes(int perMille, long crashSeed) {
        crashesPerMille = perMille;
        seed = crashSeed;
        return this;
    }

    /** Whether the estimates are right and never change, and the hub follows the chain. */
    boolean isSteady() {
        return fees.size() == 1 && fees.get(0).estimate >= fees.get(0).blocksAsk;
    }

    @Override
    public String toString() {
        return "wallet " + utxos.stream().collect(Collectors.groupingBy(sat -> sat, Collectors.counting())) + ", fees "
                + fees + ", outages " + outages + ", reorganisations " + reorganisations + ", crashes "
                + crashesPerMille + ", " + channels;
    }
}
