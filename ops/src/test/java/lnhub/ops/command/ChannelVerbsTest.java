package lnhub.ops.command;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that open, list and close channels. */
@Tag("ci")
class ChannelVerbsTest extends VerbsFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            openchannel 02aa 50000 | OpenChannel node_pubkey: x'02aa' min_confs: 1 local_funding_amount: 50000
            openchannel --node_key 02aa --local_amt 50000 --conf_target 5 \
                | OpenChannel node_pubkey: x'02aa' min_confs: 1 local_funding_amount: 50000 target_conf: 5
            openchannel 02aa --fundmax --base_fee_msat 7 --memo tea \
                | OpenChannel node_pubkey: x'02aa' min_confs: 1 fund_max: true \
                  use_base_fee: true base_fee: 7 memo: 'tea'
            openchannel 02aa 50000 --utxo $TXID:1 --channel_type zero-fee \
                | OpenChannel node_pubkey: x'02aa' min_confs: 1 local_funding_amount: 50000 \
                  outpoints { txid_str: '$TXID' output_index: 1 } commitment_type: ZERO_FEE_COMMITMENTS
            openchannel 02aa 50000 --channel_type anchors --min_htlc_msat 1 \
                | OpenChannel node_pubkey: x'02aa' min_confs: 1 local_funding_amount: 50000 \
                  commitment_type: ANCHORS min_htlc_msat: 1
            openchannel 02aa 50000 --remote_max_value_in_flight_msat 7 --remote_reserve_sats 8 --max_local_csv 9 \
                | OpenChannel node_pubkey: x'02aa' min_confs: 1 local_funding_amount: 50000 \
                  remote_max_value_in_flight_msat: 7 remote_chan_reserve_sat: 8 max_local_csv: 9
            batchopenchannel [{"node_pubkey":"02$TXID","local_funding_amount":50000}] \
                | BatchOpenChannel channels { node_pubkey: x'02$TXID' local_funding_amount: 50000 }
            closechannel ab 1 --conf_target 5 \
                | CloseChannel channel_point { funding_txid_str: 'ab' output_index: 1 } target_conf: 5
            closechannel --chan_point ab:1 --force \
                | CloseChannel channel_point { funding_txid_str: 'ab' output_index: 1 } force: true
            closechannel ab 1 --force --trust_import \
                | CloseTrustingImport channel_point { funding_txid_str: 'ab' output_index: 1 } force: true
            abandonchannel ab --i_know_what_i_am_doing \
                | AbandonChannel channel_point { funding_txid_str: 'ab' } i_know_what_i_am_doing: true
            listchannels                     | ListChannels peer_alias_lookup: true
            channelbalance                   | ChannelBalance
            pendingchannels                  | PendingChannels; PendingClaims
            pendingchannels --include_raw_tx | PendingChannels include_raw_tx: true; PendingClaims
            """)
    void sends(String line, String requests) {
        respond("OpenChannel chan_pending { }; CloseChannel close_pending { }; CloseTrustingImport close_pending { }");
        assertSends(line, requests);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            openchannel 02aa 50000 | OpenChannel chan_pending { txid: x'0102' } | 0 | "funding_txid": "0201"
            openchannel 02aa 50000 --block | OpenChannel chan_pending { }; \
                OpenChannel chan_open { channel_point { funding_txid_bytes: x'0102' output_index: 1 } } \
                | 0 | "channel_point": "0201:1"
            openchannel 02aa 50000 --block | OpenChannel chan_pending { } | 1 | ended before the channel was open
            batchopenchannel [] | BatchOpenChannel pending_channels { txid: x'0102' } | 0 | "funding_txid": "0201"
            closechannel ab 1   | CloseChannel close_pending { txid: x'0102' }        | 0 | "closing_txid": "0201"
            listchannels | ListChannels channels { chan_id: 123145302507520 } \
                | 0 | "chan_id": "123145302507520", "scid": "123145302507520", "scid_str": "112x3x0",
            pendingchannels | PendingChannels total_limbo_balance: 9; PendingClaims pending_claims { } \
                | 0 | "pending_splices": [], "pending_claims": [ {
            """)
    void prints(String line, String responses, int status, String printed) {
        assertPrints(line, responses, status, printed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            openchannel --local_amt 5                       | NODE_KEY is missing
            openchannel 02aa 5 --fundmax                    | either LOCAL_AMT or --fundmax
            openchannel 02aa 50000 --channel_type legacy    | must be anchors or zero-fee, got legacy
            openchannel 02aa 50000 --psbt --sat_per_vbyte 5 | the other wallet that chooses the coins and the fee
            openchannel 02aa 50000 --no_publish             | go with --psbt
            batchopenchannel 5                              | JSON must be
            """)
    void refuses(String line, String cause) {
        assertUsageError(line, cause);
    }
}
