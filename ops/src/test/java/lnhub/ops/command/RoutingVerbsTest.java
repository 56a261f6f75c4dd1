package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands about the graph, routes, policies, forwards and mission control. */
@Tag("ci")
class RoutingVerbsTest extends VerbsFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            getnetworkinfo                      | GetNetworkInfo
            getnodeinfo 02aa --include_channels | GetNodeInfo pub_key: '02aa' include_channels: true
            getchaninfo --chan_point ab:1       | GetChanInfo chan_point: 'ab:1'
            queryroutes 02aa 1000               | QueryRoutes pub_key: '02aa' amt: 1000
            queryroutes 02aa 5 --fee_limit_percent 3 --ignore_pair 02bb:02cc | QueryRoutes pub_key: '02aa' amt: 5 \
                fee_limit { percent: 3 } ignored_pairs { from: x'02bb' to: x'02cc' }
            buildroute --amt 5 --hops 02aa,02bb --payment_addr beef \
                | BuildRoute amt_msat: 5000 hop_pubkeys: [x'02aa', x'02bb'] payment_addr: x'beef'
            estimateroutefee --dest 02aa --amt 5 | EstimateRouteFee dest: x'02aa' amt_sat: 5
            updatechanstatus --chan_point ab:1 --action disable \
                | UpdateChanStatus chan_point { funding_txid_str: 'ab' output_index: 1 } action: DISABLE
            updatechanpolicy 1000 0.0001 80 --chan_point ab:1 | UpdateChannelPolicy base_fee_msat: 1000 \
                fee_rate: 0.0001 time_lock_delta: 80 chan_point { funding_txid_str: 'ab' output_index: 1 }
            updatechanpolicy 1000 0.0001 80 --inbound_base_fee_msat -7 --inbound_fee_rate_ppm -8 \
                | UpdateChannelPolicy base_fee_msat: 1000 fee_rate: 0.0001 time_lock_delta: 80 global: true \
                  inbound_fee { base_fee_msat: -7 fee_rate_ppm: -8 }
            updatechanpolicy --fee_rate_ppm 0 | UpdateChannelPolicy global: true partial_update { fee_rate: true }
            updatechanpolicy --min_htlc_msat 5 \
                | UpdateChannelPolicy global: true min_htlc_msat: 5 min_htlc_msat_specified: true partial_update {}
            fwdinghistory --start_time -100y --max_events 7 \
                | ForwardingHistory start_time: 1 num_max_events: 7 peer_alias_lookup: true
            querymc               | QueryMissionControl
            resetmc               | ResetMissionControl
            getmccfg              | GetMissionControlConfig
            queryprob 02aa 02bb 5 | QueryProbability from_node: x'02aa' to_node: x'02bb' amt_msat: 5000
            importmc --failure 02aa 02bb 9 0 \
                | XImportMissionControl pairs { node_from: x'02aa' node_to: x'02bb' history { fail_time: 9 } }
            setmccfg --apriorihalflife 2h --pmtnr 5000 | GetMissionControlConfig; SetMissionControlConfig \
                config { maximum_payment_results: 5000 apriori { half_life_seconds: 7200 weight: 0.5 } }
            """)
    void sends(String line, String requests) {
        respond("GetMissionControlConfig config { apriori { half_life_seconds: 3600 weight: 0.5 } }");
        assertSends(line, requests);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            updatechanpolicy 1000 0.0001 80 | UpdateChannelPolicy | 0 | "failed_updates": []
            updatechanpolicy 1000 0.0001 80 | UpdateChannelPolicy failed_updates { update_error: 'gone' } | 1 | "gone"
            """)
    void prints(String line, String responses, int status, String printed) {
        assertPrints(line, responses, status, printed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            getchaninfo x                                              | CHAN_ID
            queryroutes 02aa 5 --fee_limit_percent 3 --fee_limit 3     | either --fee_limit or --fee_limit_percent
            updatechanstatus --chan_point ab:1 --action x              | must be enable, disable or auto
            updatechanpolicy 1000 0.0001 80 --inbound_base_fee_msat -7 | come together
            updatechanpolicy --chan_point ab:1                         | at least one value
            updatechanpolicy --fee_rate 0.1 --fee_rate_ppm 1           | either --fee_rate or --fee_rate_ppm
            rejecthtlc yes                                             | say on or off
            fwdinghistory --start_time soon                            | is no date
            setmccfg                                                   | say which parameter
            """)
    void refuses(String line, String cause) {
        assertUsageError(line, cause);
    }

    @ParameterizedTest
    @CsvSource({"--estimator none, must be apriori", "--failrelax soon, must be a time"})
    void aWrongParameterOfMissionControlIsNotSet(String flag, String cause) {
        assertPrints("setmccfg " + flag, "GetMissionControlConfig", 2, cause);
        assertSent("GetMissionControlConfig");
    }

    @ParameterizedTest
    @CsvSource({"buildroute --amt 5 --hops 02aa, BuildRoute route", "queryroutes 02aa 5, QueryRoutes routes"})
    void aPrintedRouteCanBeSentOver(String line, String response) {
        String route = " { hops { chan_id: 7 pub_key: '02aa' mpp_record { payment_addr: x'$TXID' } } }";
        respond(response + route);
        assertThat(type(line)).isZero();
        assertThat(run("sendtoroute", "--payment_hash", "beef", out.toString())).as(err.toString()).isZero();
        assertSent("SendToRouteV2 payment_hash: x'beef' route" + route);
    }

    @ParameterizedTest
    @CsvSource({"100, true", "0.5, true", "0.0000001, true", "0.0001, false", "0, false"})
    void anUnlikelyFeeRateGetsAWarning(String rate, boolean warned) {
        assertSends("updatechanpolicy --base_fee_msat 0 --time_lock_delta 80 --fee_rate " + rate,
                "UpdateChannelPolicy global: true time_lock_delta: 80 fee_rate: " + rate);
        assertThat(err.toString().contains("--fee_rate_ppm")).isEqualTo(warned);
    }
}
