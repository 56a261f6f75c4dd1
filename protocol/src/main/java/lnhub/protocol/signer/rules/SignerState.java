package lnhub.protocol.signer.rules;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** The signer's rows, with the sums and the index that follow from them. Not thread-safe. */
public final class SignerState {
    private final Map<Object, Row> rows = new HashMap<>();
    /** The keys of channels, by each of their {@link SignedChannel#txids}. */
    private final Map<Bytes32, Set<Object>> byTxid = new HashMap<>();
    private Exposure exposure = Exposure.NONE;
    private int channels;

    public void apply(List<? extends Row> changed) {
        for (Row row : changed) {
            if (!(row instanceof Row.RevokedHtlcs)) {
                Row before = row.isEmpty() ? rows.remove(row.key()) : rows.put(row.key(), row);
                exposure = exposure.replacing(before, row);
                index(before, row);
            }
        }
    }

    private void index(Row before, Row after) {
        Set<Bytes32> old = before instanceof SignedChannel channel ? channel.txids() : Set.of();
        Set<Bytes32> now = after instanceof SignedChannel channel ? channel.txids() : Set.of();
        if (!old.equals(now)) {
            channels += (now.isEmpty() ? 0 : 1) - (old.isEmpty() ? 0 : 1);
            old.forEach(txid -> byTxid.computeIfPresent(txid,
                    (_, keys) -> keys.remove(after.key()) && keys.isEmpty() ? null : keys));
            now.forEach(txid -> byTxid.computeIfAbsent(txid, _ -> new HashSet<>(2)).add(after.key()));
        }
    }

    /** A view, from which {@link #apply} makes an equal state. */
    public Collection<Row> rows() {
        return Collections.unmodifiableCollection(rows.values());
    }

    public List<SignedChannel> channels() {
        return all(SignedChannel.class);
    }

    public Optional<SignedChannel> channel(ChannelRef ref) {
        return find(SignedChannel.keyOf(ref), SignedChannel.class).filter(found -> found.params().ref().equals(ref));
    }

    public Optional<Row.Tip> tip() {
        return find(Row.Tip.class, Row.Tip.class);
    }

    public Optional<Row.WalletIndexes> walletIndexes() {
        return find(Row.WalletIndexes.class, Row.WalletIndexes.class);
    }

    /** Why the signer signs only what brings funds home. */
    public Optional<String> stopped() {
        return budgets().stopped();
    }

    Budgets budgets() {
        return find(Budgets.class, Budgets.class).orElse(Budgets.UNUSED);
    }

    Exposure exposure() {
        return exposure;
    }

    int channelCount() {
        return channels;
    }

    int height() {
        return tip().map(Row.Tip::height).orElse(0);
    }

    List<SignedChannel> channelsOf(Bytes32 txid) {
        Set<Object> keys = byTxid.get(txid);
        return keys == null ? List.of() : keys.stream().map(rows::get).map(SignedChannel.class::cast).toList();
    }

    <T extends Row> Optional<T> find(Object key, Class<T> type) {
        return Optional.ofNullable(rows.get(key)).filter(type::isInstance).map(type::cast);
    }

    <T extends Row> List<T> all(Class<T> type) {
        return rows.values().stream().filter(type::isInstance).map(type::cast).toList();
    }
}
