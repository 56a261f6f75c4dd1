package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.ops.hubrpc.SendManyRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands of the on-chain wallet. */
@Tag("ci")
class WalletVerbsTest extends VerbsFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            newaddress                         | NewAddress type: WITNESS_PUBKEY_HASH
            newaddress p2wkh                   | NewAddress type: WITNESS_PUBKEY_HASH
            newaddress p2tr                    | NewAddress type: TAPROOT_PUBKEY
            walletbalance                      | WalletBalance
            listunspent                        | ListUnspent max_confs: 2147483647
            listunspent 1                      | ListUnspent min_confs: 1 max_confs: 2147483647
            listchaintxns --max_transactions 2 | GetTransactions end_height: -1 max_transactions: 2
            estimatefee {"bcrt1q":700}         | EstimateFee AddrToAmount { key: 'bcrt1q' value: 700 }
            sendcoins --force bcrt1q 5 --request-id rent \
                | SendCoins request_id: 'rent' payment { addr: 'bcrt1q' amount: 5 min_confs: 1 }
            sendcoins bcrt1q 5 --request-id rent --utxo $TXID:1 --utxo $TXID:2 \
                | SendCoins request_id: 'rent' payment { addr: 'bcrt1q' amount: 5 min_confs: 1 \
                  outpoints { txid_str: '$TXID' output_index: 1 } outpoints { txid_str: '$TXID' output_index: 2 } }
            sendmany {"bcrt1q":700,"bcrt1p":800} --conf_target 3 --request-id wages \
                | SendMany request_id: 'wages' payment { target_conf: 3 min_confs: 1 \
                  AddrToAmount { key: 'bcrt1q' value: 700 } AddrToAmount { key: 'bcrt1p' value: 800 } }
            wallet estimatefeerate 5           | EstimateFee conf_target: 5
            listchaintxns --reverse            | GetTransactions end_height: -1 reverse: true
            getrecoveryinfo                    | GetRecoveryInfo
            wallet removetx ab                 | RemoveTransaction txid: 'ab'
            wallet addresses list              | ListAddresses
            wallet addresses signmessage a hi  | SignMessageWithAddr addr: 'a' msg: 'hi'
            wallet addresses verifymessage --address a --sig s --msg hi \
                | VerifyMessageWithAddr addr: 'a' signature: 's' msg: 'hi'
            wallet requiredreserve --additional_channels 2 | RequiredReserve additional_public_channels: 2
            wallet bumpfee ab:0 --deadline_delta 3 | BumpFee outpoint { txid_str: 'ab' } deadline_delta: 3
            wallet leaseoutput --outpoint $TXID:0 --lockid beef --no_expiry \
                | LeaseOutput id: x'beef' outpoint { txid_str: '$TXID' } no_expiry: true
            wallet accounts list               | ListAccounts
            wallet pendingsweeps               | PendingSweeps
            wallet listsweeps                  | ListSweeps
            wallet listleases                  | ListLeases
            wallet publishtx 0200 --label swap | PublishTransaction tx_hex: x'0200' label: 'swap'
            wallet labeltx $TXID rent | LabelTransaction label: 'rent' \
                txid: x'0000000000000000000000000000000000000000000000000000000000000001'
            wallet bumpfee ab:1 --conf_target 3 --immediate \
                | BumpFee outpoint { txid_str: 'ab' output_index: 1 } target_conf: 3
            wallet psbt fund --outputs {"bcrt1q":700} --inputs ["ab:1"] --sat_per_vbyte 2 | FundPsbt sat_per_vbyte: 2 \
                raw { inputs { txid_str: 'ab' output_index: 1 } outputs { key: 'bcrt1q' value: 700 } }
            wallet psbt fundtemplate --template_psbt cHNidP8= \
                | FundPsbt coin_select { psbt: x'70736274ff' add: true } target_conf: 6
            wallet psbt finalize cHNidP8=      | FinalizePsbt funded_psbt: x'70736274ff'
            wallet leaseoutput --outpoint $TXID:1 --lockid beef --expiry 60 \
                | LeaseOutput id: x'beef' outpoint { txid_str: '$TXID' output_index: 1 } expiration_seconds: 60
            wallet releaseoutput $TXID:0 --lockid beef | ReleaseOutput id: x'beef' outpoint { txid_str: '$TXID' }
            wallet releaseoutput $TXID:0 | ReleaseOutput outpoint { txid_str: '$TXID' } \
                id: x'ede19a92ed321a4705f8a1cccc1d4f6182545d4bb4fae08bd5937831b7e38f98'
            """)
    void sends(String line, String requests) {
        assertSends(line, requests);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sendcoins bcrt1q 5 | SendCoins txid: 'ab' | "txid": "ab"
            wallet psbt fund --outputs {} | FundPsbt funded_psbt: x'70736274ff' change_output_index: 1 \
                | "psbt": "cHNidP8=", "change_output_index": 1, "locks": []
            wallet psbt fund --outputs {} | FundPsbt locked_utxos { id: x'beef' outpoint { txid_str: 'a' } value: 5 } \
                | [{"id": "beef", "outpoint": "a:0", "expiration": 0, "pk_script": "", "value": 5}]
            wallet psbt finalize cHNidP8= | FinalizePsbt signed_psbt: x'70736274ff' raw_final_tx: x'0200' \
                | "psbt": "cHNidP8=", "final_tx": "0200"
            """)
    void prints(String line, String responses, String printed) {
        assertPrints(line, responses, 0, printed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            newaddress np2wkh                | must be p2wkh or p2tr, got np2wkh
            sendcoins bcrt1q 5 --utxo 5      | a coin must be TXID:INDEX
            sendcoins bcrt1q 5 --request-id= | --request-id is empty
            sendmany bcrt1q                  | the payments must be
            estimatefee 700                  | JSON must be
            wallet estimatefeerate soon      | must be a number of blocks
            wallet labeltx 00 rent           | TXID must be 32 bytes
            wallet psbt fund                 | either --template_psbt or --outputs
            wallet psbt finalize ?           | must be in base 64
            """)
    void refuses(String line, String cause) {
        assertUsageError(line, cause);
    }

    @Test
    void aPaymentWithoutARequestIdGetsANewOne() {
        type("sendmany {}");
        String first = sent(SendManyRequest.class).getRequestId();
        type("sendmany {}");
        assertThat(sent(SendManyRequest.class).getRequestId()).hasSize(36).isNotEqualTo(first);
    }
}
