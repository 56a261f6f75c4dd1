package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** What all commands share, and those about the node, its processes and its peers. */
@Tag("ci")
class VerbsTest extends VerbsFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            connect 02aa@127.0.0.1:9736 | ConnectPeer addr { pubkey: '02aa' host: '127.0.0.1:9736' }
            connect --perm 02aa@::1     | ConnectPeer addr { pubkey: '02aa' host: '::1' } perm: true
            disconnect 02aa             | DisconnectPeer pub_key: '02aa'
            listpeers                   | ListPeers latest_error: true
            listpeers --list_errors     | ListPeers
            listaliases                 | ListAliases
            version                     | GetVersion
            signmessage text            | SignMessage msg: 'text'
            verifymessage text d7ab     | VerifyMessage msg: 'text' signature: 'd7ab'
            debuglevel --show           | DebugLevel show: true
            debuglevel --level=debug    | DebugLevel level_spec: 'debug'
            debuglevel peer=debug       | DebugLevel level_spec: 'peer=debug'
            commit-version              | CommitVersion
            sendcustom --peer 02aa --type 42069 --data beef | SendCustomMessage peer: x'02aa' type: 42069 data: x'beef'
            peers updatenodeannouncement --alias new --address_add name.example \
                | UpdateNodeAnnouncement alias: 'new' address_updates { action: ADD address: 'name.example' }
            """)
    void sends(String line, String requests) {
        assertSends(line, requests);
    }

    /** As lncli: empty fields too, 64-bit integers as strings, and bytes in hexadecimal. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            getinfo         | GetInfo                                     | "synced_to_graph": false,
            getinfo         | GetInfo best_header_timestamp: 5            | "best_header_timestamp": "5",
            getinfo         | GetInfo block_height: 110                   | "block_height": 110,
            getinfo         | GetInfo alias: x'610762'                    | "alias": "a\\u0007b",
            getinfo         | GetInfo features { key: 9 value { name: 'a' } } | "features": { "9": { "name": "a",
            describegraph   | DescribeGraph edges { }                     | "node2_policy": null
            feereport       | FeeReport channel_fees { inbound_fee_per_mil: -60 } | "inbound_fee_per_mil": -60
            subscribecustom | SubscribeCustomMessages data: x'beef'; SubscribeCustomMessages type: 40001 \
                | "data": "beef" } { "peer": "", "type": 40001,
            status --json   | Members members { state: UNREACHABLE }      | "state": "UNREACHABLE",
            """)
    void prints(String line, String responses, String printed) {
        assertPrints(line, responses, 0, printed);
    }

    @Test
    void showsTheProcessesOfTheNode() {
        respond("""
                Members cluster_version: 1
                members { address: '10.0.0.1:25520' state: UP answers: true build: '0.3.0 (b)' cluster_version: 2
                    hosted { shards: 40 moving: 8 channels: 1200 } load { connections: 300 processors: 1.25
                    heap_used_bytes: 314572800 heap_max_bytes: 1073741824 journal_lag_ms: 3 } }
                members { address: '10.0.0.2:25520' state: UNREACHABLE build: '0.2.0 (a)' cluster_version: 1 }""");
        assertThat(run("status")).as(err.toString()).isZero();
        assertThat(out.toString()).isEqualTo("""
                process         state        shards  moving  channels  peers  processors  heap MB   journal  build
                10.0.0.1:25520* UP               40       8      1200    300        1.25  300/1024  3 ms     0.3.0 (b)
                10.0.0.2:25520  UNREACHABLE       ?       ?         ?  it does not answer                    0.2.0 (a)
                * answers
                cluster version 1; 1 of 2 processes have 2, which is not committed
                """);
    }

    @Test
    void everyVerbHasHelpAndADescription() {
        for (Object verb : Verbs.all()) {
            CommandLine command = new CommandLine(verb);
            assertThat(command.getCommandSpec().usageMessage().description()).as(command.getCommandName()).isNotEmpty();
            assertThat(plain(command.getCommandName(), "--help")).isZero();
            assertThat(out.toString()).contains("Usage: hub " + command.getCommandName());
        }
    }
}
