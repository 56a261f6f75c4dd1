package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import lnhub.actors.api.WalletApi;
import lnhub.ops.FakeNode;
import lnhub.ops.lnrpc.GetTransactionsRequest;
import lnhub.ops.lnrpc.ListUnspentRequest;
import lnhub.ops.lnrpc.OutputScriptType;
import lnhub.ops.lnrpc.TransactionDetails;
import lnhub.ops.signrpc.KeyLocator;
import lnhub.ops.walletrpc.Account;
import lnhub.ops.walletrpc.AddressType;
import lnhub.ops.walletrpc.EstimateFeeRequest;
import lnhub.ops.walletrpc.ListAccountsRequest;
import lnhub.ops.walletrpc.ListSweepsRequest;
import lnhub.ops.walletrpc.PendingSweepsRequest;
import lnhub.ops.walletrpc.WalletKitGrpc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node's money on chain over real gRPC. */
class WalletServiceTest extends ApiFixture {
    /** The two calls have different defaults: without numbers the older one lists only what is in no block. */
    @Test
    void coinsAreListedByTheirConfirmations() {
        assertThat(lightning.listUnspent(ListUnspentRequest.getDefaultInstance()).getUtxosList()).singleElement()
                .satisfies(coin -> assertThat(coin.getAmountSat()).isEqualTo(50));
        assertThat(lightning.listUnspent(ListUnspentRequest.newBuilder().setMinConfs(1).setMaxConfs(9).build())
                .getUtxos(0).getOutpoint().getTxidStr()).isEqualTo(FakeNode.FUNDING_TEXT);
        assertThat(wallet.listUnspent(lnhub.ops.walletrpc.ListUnspentRequest.getDefaultInstance()).getUtxosCount())
                .isEqualTo(2);
        assertThat(wallet.listUnspent(lnhub.ops.walletrpc.ListUnspentRequest.newBuilder().setUnconfirmedOnly(true)
                .build()).getUtxosCount()).isEqualTo(1);
        assertThatThrownBy(() -> lightning.listUnspent(ListUnspentRequest.newBuilder().setMinConfs(2).build()))
                .hasMessageContaining("min_confs must be 0 to max_confs");
        assertThatThrownBy(() -> lightning.listUnspent(ListUnspentRequest.newBuilder().setAccount("x").build()))
                .hasMessageContaining("the wallet has only that one");
    }

    @Test
    void transactionsComeNewestFirst() {
        TransactionDetails all = lightning.getTransactions(GetTransactionsRequest.newBuilder().setIndexOffset(3)
                .build());
        assertThat(node.last(WalletApi.Span.class)).isEqualTo(
                new WalletApi.Span(0, Integer.MAX_VALUE, true, false, 3, WalletApi.MAX_TRANSACTIONS));
        assertThat(all.getFirstIndex()).isEqualTo(3);
        assertThat(all.getLastIndex()).isEqualTo(4);
        assertThat(all.getTransactions(0)).satisfies(fresh -> {
            assertThat(fresh.getBlockHash()).isEmpty();
            assertThat(fresh.getDestAddressesCount()).isZero();
            assertThat(fresh.getOutputDetails(0).getOutputType()).isEqualTo(OutputScriptType.SCRIPT_TYPE_NULLDATA);
        });
        assertThat(all.getTransactions(1)).satisfies(old -> {
            assertThat(old.getAmount()).isEqualTo(-750);
            assertThat(old.getRawTxHex()).isEqualTo("0200");
            assertThat(old.getLabel()).isEqualTo("rent");
            assertThat(old.getPreviousOutpoints(0).getOutpoint()).isEqualTo(FakeNode.FUNDING_TEXT + ":1");
            assertThat(old.getOutputDetails(0).getOutputType())
                    .isEqualTo(OutputScriptType.SCRIPT_TYPE_WITNESS_V0_PUBKEY_HASH);
        });
        lightning.getTransactions(GetTransactionsRequest.newBuilder().setStartHeight(9).setEndHeight(5)
                .setMaxTransactions(2).build());
        assertThat(node.last(WalletApi.Span.class)).isEqualTo(new WalletApi.Span(5, 9, false, false, 0, 2));
        assertThatThrownBy(() -> lightning.getTransactions(GetTransactionsRequest.newBuilder().setEndHeight(-2)
                .build())).hasMessageContaining("end_height must be 0 or more, or -1");
    }

    /** The fake wallet counts two, and always answers with that of block 100 and then an unconfirmed one. */
    @ParameterizedTest
    @CsvSource({
        // start, end, index_offset, max_transactions; then the page that is read, and the first height in the answer
        "5, 900, 0, 1,  0, 1, 0",
        "5, 900, 1, 1,  1, 1, 0",
        "900, 5, 0, 0,  0, 2, 100",
        "900, 5, 0, 1,  1, 1, 100",
        "900, 5, 1, 5,  0, 1, 100"})
    void swappedHeightsReadInReverse(int start, int end, int offset, int most, long skipped, int read, int firstHeight) {
        TransactionDetails answer = lightning.getTransactions(GetTransactionsRequest.newBuilder().setStartHeight(start)
                .setEndHeight(end).setIndexOffset(offset).setMaxTransactions(most).build());

        assertThat(node.last(WalletApi.Span.class)).isEqualTo(new WalletApi.Span(5, 900, false, false, skipped, read));
        assertThat(answer.getTransactions(0).getBlockHeight()).isEqualTo(firstHeight);
        assertThat(answer.getFirstIndex()).isEqualTo(offset);
    }

    /** "bos chart-chain-fees" goes back two months, at 2.5 minutes a block. */
    @Test
    void transactionsMayBeAskedForFromBeforeTheFirstBlock() {
        lightning.getTransactions(GetTransactionsRequest.newBuilder().setStartHeight(-34_250).setEndHeight(-1).build());
        assertThat(node.last(WalletApi.Span.class).from()).isZero();
    }

    /** "bos chain-deposit" asks for a taproot address, and looks first whether the wallet has an account for them. */
    @Test
    void thereIsAnAccountForEachTypeOfAddressThatIsGiven() {
        assertThat(wallet.listAccounts(ListAccountsRequest.getDefaultInstance()).getAccountsList())
                .extracting(Account::getAddressType)
                .containsExactly(AddressType.WITNESS_PUBKEY_HASH, AddressType.TAPROOT_PUBKEY);
        assertThat(wallet.listAccounts(ListAccountsRequest.newBuilder().setAddressType(AddressType.TAPROOT_PUBKEY)
                .build()).getAccountsCount()).isEqualTo(1);
    }

    @Test
    void theIdentityIsTheOnlyKeyThatIsTold() {
        KeyLocator identity = KeyLocator.newBuilder().setKeyFamily(6).build();
        assertThat(wallet.deriveKey(identity).getRawKeyBytes().toByteArray()).isEqualTo(FakeNode.ID.toArray());
        assertThatThrownBy(() -> wallet.deriveKey(identity.toBuilder().setKeyIndex(1).build()))
                .hasMessageContaining("INVALID_ARGUMENT: key_family must be 6");
    }

    /** ln-service compares all of the text: the wallet has no keys for others. */
    @Test
    void whatTheWalletCannotTellIsUnknownInLndsWords() {
        var method = WalletKitGrpc.getDeriveKeyMethod().toBuilder()
                .setFullMethodName("walletrpc.WalletKit/DeriveNextKey").build();
        assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT,
                KeyLocator.getDefaultInstance()))
                .hasMessage("UNIMPLEMENTED: unknown method DeriveNextKey for service walletrpc.WalletKit");
    }

    @Test
    void feesAccountsAndWhatIsToBeTaken() {
        var estimate = wallet.estimateFee(EstimateFeeRequest.newBuilder().setConfTarget(5).build());
        assertThat(estimate.getSatPerKw()).isEqualTo(500);
        assertThat(estimate.getMinRelayFeeSatPerKw()).isEqualTo(253);
        assertThat(wallet.listAccounts(ListAccountsRequest.getDefaultInstance()).getAccounts(0).getName())
                .isEqualTo("default");
        assertThat(wallet.listAccounts(ListAccountsRequest.newBuilder().setName("x").build()).getAccountsCount())
                .isZero();
        var pending = wallet.pendingSweeps(PendingSweepsRequest.getDefaultInstance());
        assertThat(pending.getPendingSweepsCount()).as("of the one whose commitment is in a block").isEqualTo(3);
        assertThat(pending.getPendingSweeps(2)).satisfies(sweep -> {
            assertThat(sweep.getAmountSat()).isEqualTo(7_000);
            assertThat(sweep.getSatPerVbyte()).isEqualTo(2);
            assertThat(sweep.getDeadlineHeight()).isEqualTo(280);
        });
        assertThat(wallet.listSweeps(ListSweepsRequest.getDefaultInstance()).getTransactionIds().getTransactionIds(0))
                .isEqualTo(FakeNode.FUNDING_TEXT);
        assertThat(wallet.listSweeps(ListSweepsRequest.newBuilder().setVerbose(true).setStartHeight(-1).build())
                .getTransactionDetails().getTransactionsCount()).isEqualTo(2);
        assertThat(node.last(WalletApi.Span.class).from()).isEqualTo(Integer.MAX_VALUE);
    }
}
