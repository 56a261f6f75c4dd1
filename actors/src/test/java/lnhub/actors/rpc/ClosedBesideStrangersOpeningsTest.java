package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import lnhub.actors.directory.CloseKind;
import lnhub.persistence.tables.ChannelClosings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Strangers may give up a thousand openings a day in each process, for nothing, and each keeps its row for good. */
@Tag("proof")
class ClosedBesideStrangersOpeningsTest extends HubFixture {
    @Test
    void aRealChannelIsStillListed() throws Exception {
        hub.tables.closings().put(new ChannelClosings.Closing(TestStates.ref(1).toHex(), 9, TestStates.funding(1),
                TestStates.PEER, Optional.of(TestStates.id(1)), TestStates.CAPACITY_SAT, false,
                CloseKind.COOPERATIVE.name(), TestStates.bytes32(5), 590, 1_000, true, Optional.empty(), List.of()));
        try (Connection connection = hub.database.getConnection(); Statement insert = connection.createStatement()) {
            insert.executeUpdate("""
                    INSERT INTO channel_closing (entity_id, revision, funding_txid, funding_index, peer, capacity_sat,
                        initiator, kind, txid, height, settled_sat, ended)
                    SELECT LPAD(CAST(n AS VARCHAR), 64, '0'), 2, funding_txid, 7, peer, capacity_sat,
                        FALSE, 'FUNDING_CANCELED', txid, 0, 0, TRUE
                    FROM channel_closing, SYSTEM_RANGE(1, 100000) AS numbers(n) WHERE kind = 'COOPERATIVE'""");
        }

        assertThat(TestHub.get(hub.channelQueries.closed())).filteredOn(one -> one.kind().equals("COOPERATIVE"))
                .extracting(ChannelClosings.Closing::funding).containsExactly(TestStates.funding(1));
    }
}
