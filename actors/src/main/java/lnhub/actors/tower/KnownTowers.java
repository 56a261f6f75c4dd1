package lnhub.actors.tower;

import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import lnhub.actors.peer.PeerAddress;
import lnhub.persistence.tables.TowerList;
import lnhub.protocol.crypto.PublicKey;

/** This process's copy of the towers: those of the settings, then those of the table. Any thread may ask. */
public final class KnownTowers {
    private final List<PeerAddress> listed;
    private final TowerList table;
    private volatile List<Tower> towers = List.of();
    private volatile List<Tower> active = List.of();

    /** @param inSettings then it is always active */
    public record Tower(PublicKey id, List<PeerAddress> addresses, boolean active, boolean inSettings) {
    }

    KnownTowers(List<PeerAddress> listed, TowerList table) {
        this.listed = listed;
        this.table = table;
    }

    /** Blocks. */
    synchronized List<Tower> load() throws SQLException {
        Map<PublicKey, Tower> all = new LinkedHashMap<>();
        Stream.concat(listed.stream().map(address -> new Tower(address.nodeId(), List.of(address), true, true)),
                table.all().stream().map(row -> new Tower(row.id(),
                        List.of(new PeerAddress(row.id(), row.host(), row.port())), row.active(), false)))
                .forEach(tower -> all.merge(tower.id(), tower, (first, more) -> new Tower(first.id(),
                        Stream.concat(first.addresses().stream(), more.addresses().stream()).distinct().toList(),
                        first.active(), first.inSettings())));
        towers = List.copyOf(all.values());
        active = towers.stream().filter(Tower::active).toList();
        return towers;
    }

    List<Tower> all() {
        return towers;
    }

    List<Tower> active() {
        return active;
    }
}
