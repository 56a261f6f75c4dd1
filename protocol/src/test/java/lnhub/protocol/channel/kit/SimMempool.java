package lnhub.protocol.channel.kit;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.Interpreter;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * What bitcoind 28 and later lets into its mempool: minimum rates, replacements (BIP 125), a parent with its child, and
 * version 3 (BIP 431).
 */
final class SimMempool {
    /** 1 sat/vB, of what is relayed at all and of what a replacement must pay more. */
    private static final long RELAY_PER_KW = 250;
    private static final int MOST_REPLACED = 100;
    /** Of a transaction that is relayed. */
    private static final int MOST_WEIGHT = 400_000;
    /** Of the child of an unconfirmed version 3 transaction. */
    private static final int MOST_CHILD_WEIGHT = 4_000;

    record Entry(Bytes raw, ChainTransaction parsed, long feeSat, long weight) {
        static Entry of(Bytes raw, long feeSat) {
            return new Entry(raw, ChainTransaction.parse(raw), feeSat, Interpreter.parse(raw).weight());
        }

        Bytes32 txid() {
            return parsed.txid();
        }

        boolean pays(long feeratePerKw) {
            return feeSat * 1000 >= feeratePerKw * weight;
        }

        boolean isTruc() {
            return parsed.version() == 3;
        }

        private boolean spends(Set<OutPoint> outputs) {
            return parsed.inputs().stream().anyMatch(input -> outputs.contains(input.outPoint()));
        }

        private boolean follows(Set<Bytes32> parents) {
            return parsed.inputs().stream().anyMatch(input -> parents.contains(input.outPoint().txid()));
        }
    }

    private List<Entry> entries = new ArrayList<>();
    /** In satoshi per 1,000 weight units; more than what is relayed while it is full. */
    private long minimumPerKw = RELAY_PER_KW;

    /** Parents before their children. */
    List<Entry> entries() {
        return entries;
    }

    void keep(List<Entry> left) {
        entries = new ArrayList<>(left);
    }

    void fillUpTo(long feeratePerKw) {
        minimumPerKw = Math.max(RELAY_PER_KW, feeratePerKw);
    }

    void weighDown(Set<Bytes32> txids) {
        entries.replaceAll(entry -> txids.contains(entry.txid())
                ? new Entry(entry.raw(), entry.parsed(), entry.feeSat(), MOST_WEIGHT) : entry);
    }

    boolean has(Bytes32 txid) {
        return entries.stream().anyMatch(entry -> entry.txid().equals(txid));
    }

    Optional<String> add(Entry entry) {
        if (!entry.pays(minimumPerKw)) {
            return Optional.of("mempool min fee not met");
        }
        boolean dearer = directRivals(entry).stream().allMatch(rival -> rival.feeSat() * entry.weight()
                < entry.feeSat() * rival.weight());
        return dearer ? replace(List.of(entry)) : Optional.of("insufficient fee: no higher rate than what it replaces");
    }

    /** Where the parent pays too little alone: both count as one. */
    Optional<String> add(Entry parent, Entry child) {
        Entry both = new Entry(child.raw(), child.parsed(), parent.feeSat() + child.feeSat(),
                parent.weight() + child.weight());
        if (!parent.pays(RELAY_PER_KW) && !parent.isTruc() || !both.pays(minimumPerKw)) {
            return Optional.of("mempool min fee not met");
        }
        if (directRivals(parent).stream().anyMatch(rival -> descendants(rival) > 1)) {
            return Optional.of("package RBF failed: has descendants, max 1 allowed");
        }
        if (parent.isTruc() && directRivals(parent).stream().anyMatch(rival -> !isOutbid(rival, both))) {
            return Optional.of("package RBF failed: insufficient feerate");
        }
        return replace(List.of(parent, child));
    }

    private Optional<String> replace(List<Entry> added) {
        Entry last = added.getLast();
        List<Entry> parents = Stream.concat(entries.stream(), added.stream())
                .filter(known -> last.follows(Set.of(known.txid()))).toList();
        Optional<String> violation = trucViolation(last, parents);
        if (violation.isPresent()) {
            return violation;
        }
        Set<Bytes32> replaced = new HashSet<>();
        added.forEach(entry -> replaced.addAll(rivals(entry.parsed())));
        if (last.isTruc() && !parents.isEmpty()) {
            // Sibling eviction: a parent has one child.
            entries.stream().filter(known -> known.follows(Set.of(parents.getFirst().txid())))
                    .forEach(sibling -> replaced.add(sibling.txid()));
        }
        long replacedSat = entries.stream().filter(known -> replaced.contains(known.txid()))
                .mapToLong(Entry::feeSat).sum();
        long feeSat = added.stream().mapToLong(Entry::feeSat).sum();
        long weight = added.stream().mapToLong(Entry::weight).sum();
        if (replaced.size() > MOST_REPLACED) {
            return Optional.of("too many potential replacements");
        }
        if (!replaced.isEmpty() && (feeSat - replacedSat) * 1000 < RELAY_PER_KW * weight) {
            return Optional.of("insufficient fee to replace " + replacedSat + " sat");
        }
        forget(replaced);
        entries.addAll(added);
        return Optional.empty();
    }

    /** @param parents the unconfirmed ones */
    private Optional<String> trucViolation(Entry entry, List<Entry> parents) {
        if (parents.stream().anyMatch(parent -> parent.isTruc() != entry.isTruc())) {
            return Optional.of("TRUC-violation: version 3 and another version spend each other");
        }
        if (!entry.isTruc() || parents.isEmpty()) {
            return Optional.empty();
        }
        boolean grandchild = entries.stream().anyMatch(known -> parents.getFirst().follows(Set.of(known.txid())));
        return parents.size() > 1 || grandchild ? Optional.of("TRUC-violation: too many ancestors")
                : Optional.of("TRUC-violation: the child is too big").filter(_ -> entry.weight() > MOST_CHILD_WEIGHT);
    }

    /** Whether a package has a higher feerate than this commitment together with its child. */
    private boolean isOutbid(Entry rival, Entry both) {
        List<Entry> old = entries.stream().filter(known -> known == rival || known.follows(Set.of(rival.txid())))
                .toList();
        return old.stream().mapToLong(Entry::feeSat).sum() * both.weight()
                < both.feeSat() * old.stream().mapToLong(Entry::weight).sum();
    }

    /** bitcoind 28 to 30 lets a package replace only what has one at most (CheckConflictTopology). */
    private long descendants(Entry entry) {
        Set<Bytes32> found = new HashSet<>(Set.of(entry.txid()));
        return entries.stream().filter(other -> other.follows(found) && found.add(other.txid())).count();
    }

    private List<Entry> directRivals(Entry entry) {
        Set<OutPoint> spent = spent(entry.parsed());
        return entries.stream().filter(known -> known.spends(spent)).toList();
    }

    private static Set<OutPoint> spent(ChainTransaction transaction) {
        Set<OutPoint> spent = new HashSet<>();
        transaction.inputs().forEach(input -> spent.add(input.outPoint()));
        return spent;
    }

    /** What spends the same outputs, and all that spends those. */
    Set<Bytes32> rivals(ChainTransaction transaction) {
        Set<OutPoint> spent = spent(transaction);
        Set<Bytes32> found = new HashSet<>();
        for (Entry entry : entries) {
            if (entry.spends(spent) || entry.follows(found)) {
                found.add(entry.txid());
            }
        }
        return found;
    }

    /** With all that spends them; but what spends one that is in a block stays. */
    void forget(Set<Bytes32> txids) {
        Set<Bytes32> gone = new HashSet<>(txids);
        gone.removeIf(txid -> !has(txid));
        entries.removeIf(entry -> gone.contains(entry.txid()) || entry.follows(gone) && gone.add(entry.txid()));
    }
}
