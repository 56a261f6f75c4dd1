package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Wallet;
import lnhub.actors.funding.PsbtTemplate;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.ops.chainrpc.ChainNotifierGrpc;
import lnhub.ops.chainrpc.ConfDetails;
import lnhub.ops.chainrpc.ConfEvent;
import lnhub.ops.chainrpc.ConfRequest;
import lnhub.ops.chainrpc.Outpoint;
import lnhub.ops.chainrpc.SpendDetails;
import lnhub.ops.chainrpc.SpendEvent;
import lnhub.ops.chainrpc.SpendRequest;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.BatchOpenChannelRequest;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.CloseChannelRequest;
import lnhub.ops.lnrpc.CoinSelectionStrategy;
import lnhub.ops.lnrpc.FundingPsbtFinalize;
import lnhub.ops.lnrpc.FundingPsbtVerify;
import lnhub.ops.lnrpc.FundingShim;
import lnhub.ops.lnrpc.FundingShimCancel;
import lnhub.ops.lnrpc.FundingTransitionMsg;
import lnhub.ops.lnrpc.GetRecoveryInfoRequest;
import lnhub.ops.lnrpc.GetRecoveryInfoResponse;
import lnhub.ops.lnrpc.GetTransactionsRequest;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.NewAddressRequest;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.OpenStatusUpdate;
import lnhub.ops.lnrpc.OutPoint;
import lnhub.ops.lnrpc.PendingUpdate;
import lnhub.ops.lnrpc.PreviousOutPoint;
import lnhub.ops.lnrpc.PsbtShim;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.SendManyRequest;
import lnhub.ops.lnrpc.Transaction;
import lnhub.ops.lnrpc.TransactionDetails;
import lnhub.ops.lnrpc.Utxo;
import lnhub.ops.lnrpc.WalletAccountBalance;
import lnhub.ops.lnrpc.WalletBalanceRequest;
import lnhub.ops.lnrpc.WalletBalanceResponse;
import lnhub.ops.signrpc.KeyLocator;
import lnhub.ops.signrpc.TxOut;
import lnhub.ops.walletrpc.AddressType;
import lnhub.ops.walletrpc.BumpFeeRequest;
import lnhub.ops.walletrpc.BumpForceCloseFeeRequest;
import lnhub.ops.walletrpc.ChangeAddressType;
import lnhub.ops.walletrpc.EstimateFeeRequest;
import lnhub.ops.walletrpc.FinalizePsbtRequest;
import lnhub.ops.walletrpc.FinalizePsbtResponse;
import lnhub.ops.walletrpc.FundPsbtRequest;
import lnhub.ops.walletrpc.FundPsbtResponse;
import lnhub.ops.walletrpc.GetTransactionRequest;
import lnhub.ops.walletrpc.LabelTransactionRequest;
import lnhub.ops.walletrpc.LeaseOutputRequest;
import lnhub.ops.walletrpc.ListAccountsRequest;
import lnhub.ops.walletrpc.ListLeasesRequest;
import lnhub.ops.walletrpc.ListSweepsRequest;
import lnhub.ops.walletrpc.ListUnspentRequest;
import lnhub.ops.walletrpc.PendingSweep;
import lnhub.ops.walletrpc.PendingSweepsRequest;
import lnhub.ops.walletrpc.PsbtCoinSelect;
import lnhub.ops.walletrpc.ReleaseOutputRequest;
import lnhub.ops.walletrpc.RequiredReserveRequest;
import lnhub.ops.walletrpc.SendOutputsRequest;
import lnhub.ops.walletrpc.SignMessageWithAddrRequest;
import lnhub.ops.walletrpc.SignPsbtRequest;
import lnhub.ops.walletrpc.TxTemplate;
import lnhub.ops.walletrpc.UtxoLease;
import lnhub.ops.walletrpc.VerifyMessageWithAddrRequest;
import lnhub.ops.walletrpc.WalletKitGrpc;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.base.SegwitAddress;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The on-chain wallet of a real node over gRPC: UTXOs, payments, PSBTs, fee bumps and chain notifications. */
@Tag("ci")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WalletApiIT {

    private static final String PAYEE = SegwitAddress.fromHash(BitcoinNetwork.REGTEST, new byte[20]).toBech32();
    private static final String OTHER_PAYEE = SegwitAddress.fromHash(BitcoinNetwork.REGTEST, new byte[32]).toBech32();
    private static final ByteString ID = ByteString.copyFromUtf8("a".repeat(32));
    private static final ByteString OTHER_ID = ByteString.copyFromUtf8("b".repeat(32));
    private static final ByteString SHORT = ByteString.copyFromUtf8("ab");
    private static final OutPoint UNKNOWN = OutPoint.newBuilder().setTxidBytes(ID).build();
    private static final long AMOUNT_SAT = 100_000;
    private static final int REWARDS = 4;

    private final RegtestChain chain = RegtestChain.inMemory(Clock.systemUTC());
    private TestNetwork network;
    private HubNode hub;
    private NodeClient client;
    private LightningGrpc.LightningBlockingStub lightning;
    private WalletKitGrpc.WalletKitBlockingStub wallet;
    private ChainNotifierGrpc.ChainNotifierBlockingStub notifier;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        chain.estimateFeerates(Map.of(1, 16_000L, 144, 12_000L));
        network = new TestNetwork(folder, chain);
        hub = network.start("hub");
        network.fund(hub, REWARDS);
        connect();
    }

    private void connect() {
        client = hub.client();
        lightning = client.lightning();
        wallet = client.walletKit();
        notifier = ChainNotifierGrpc.newBlockingStub(lightning.getChannel());
    }

    /** Each test begins with confirmed UTXOs only. */
    @AfterEach
    void confirm() {
        if (!chain.unconfirmed().isEmpty()) {
            network.mine(1);
            Await.until("the wallet to read the block", () -> unconfirmed().isEmpty()
                    && transactions(GetTransactionsRequest.newBuilder()).getTransactions(0).getBlockHeight() > 0);
        }
    }

    @AfterAll
    void stop() {
        client.close();
        network.close();
    }

    /** Without numbers, Lightning's call lists only unconfirmed UTXOs and WalletKit's lists all. */
    @Test
    void listsUtxosByConfirmations() {
        String txid = send(payment()).getTxHash();

        var request = lnhub.ops.lnrpc.ListUnspentRequest.newBuilder();
        assertThat(lightning.listUnspent(request.build()).getUtxosList()).isEqualTo(unconfirmed()).isNotEmpty()
                .allMatch(utxo -> utxo.getOutpoint().getTxidStr().equals(txid));
        List<Utxo> confirmed = lightning.listUnspent(request.setMinConfs(1).setMaxConfs(999).build()).getUtxosList();
        assertThat(confirmed).isNotEmpty().allMatch(utxo -> utxo.getConfirmations() > 0);
        assertThat(wallet.listUnspent(ListUnspentRequest.getDefaultInstance()).getUtxosCount())
                .isEqualTo(confirmed.size() + unconfirmed().size());
    }

    /** The first blocks have one reward each. Swapped heights count the offset from the newest. */
    @ParameterizedTest
    @CsvSource({
        // start_height, end_height, index_offset, max_transactions, the heights in the answer
        "1, 3, 0, 0, 3 2 1", "1, 3, 1, 1, 2", "1, 3, 1, 0, 3 2", "3, 1, 0, 0, 3 2 1", "3, 1, 0, 1, 3",
        "3, 1, 1, 5, 2 1",
        // "bos chart-chain-fees" goes back two months, on a young chain too.
        "-34250, -1, 0, 2, 2 1"})
    void pagesTransactions(int start, int end, int offset, int limit, String heights) {
        var request = GetTransactionsRequest.newBuilder().setStartHeight(start).setEndHeight(end).setIndexOffset(offset)
                .setMaxTransactions(limit);
        TransactionDetails page = transactions(request);

        assertThat(page.getTransactionsList()).map(tx -> "" + tx.getBlockHeight()).containsExactly(heights.split(" "));
        assertThat(transactions(request.setReverse(true)).getTransactionsList())
                .isEqualTo(page.getTransactionsList().reversed());
        assertThat(page.getFirstIndex()).isEqualTo(offset);
        assertThat(page.getLastIndex()).isEqualTo(offset + page.getTransactionsCount() - 1);
    }

    @Test
    void paysAndLabels() {
        Transaction paid = send(payment().setLabel("food"));

        assertThat(paid.getLabel()).isEqualTo("food");
        assertThat(paid.getBlockHash()).isEmpty();
        assertThat(paid.getAmount()).isEqualTo(-AMOUNT_SAT - paid.getTotalFees());
        assertThat(paid.getPreviousOutpointsList()).isNotEmpty().allMatch(PreviousOutPoint::getIsOurOutput);
        assertThat(foreignOutputs(paid)).containsExactly(PAYEE + " 100000 SCRIPT_TYPE_WITNESS_V0_PUBKEY_HASH");
        assertThat(transactions(GetTransactionsRequest.newBuilder()).getTransactions(0)).isEqualTo(paid);
        assertThat(wallet.labelTransaction(LabelTransactionRequest.newBuilder().setTxid(wire(paid.getTxHash()))
                .setLabel("rent").setOverwrite(true).build()).getStatus()).isEqualTo("transaction label 'rent' added");
        assertThat(listed(paid.getTxHash()).getLabel()).isEqualTo("rent");
    }

    @Test
    void paysSeveralAddresses() {
        Transaction paid = listed(lightning.sendMany(SendManyRequest.newBuilder().putAddrToAmount(PAYEE, 50_000)
                .putAddrToAmount(OTHER_PAYEE, 70_000).setSatPerVbyte(3).setLabel("wages").build()).getTxid());

        assertThat(foreignOutputs(paid)).containsExactlyInAnyOrder(PAYEE + " 50000 SCRIPT_TYPE_WITNESS_V0_PUBKEY_HASH",
                OTHER_PAYEE + " 70000 SCRIPT_TYPE_WITNESS_V0_SCRIPT_HASH");
        assertThat(satPerVbyte(paid)).isEqualTo(3);
        assertThat(paid.getLabel()).isEqualTo("wages");
    }

    @Test
    void paysOutputsWithoutAnAddress() {
        Transaction paid = listed(txid(wallet.sendOutputs(dataOutput().setLabel("note").build()).getRawTx()));

        assertThat(foreignOutputs(paid)).containsExactly(" 0 SCRIPT_TYPE_NULLDATA");
        assertThat(paid.getDestAddressesCount()).isEqualTo(paid.getOutputDetailsCount() - 1);
        assertThat(satPerVbyte(paid)).isEqualTo(5);
        assertThat(paid.getLabel()).isEqualTo("note");
    }

    /** As ln-service asks. */
    @ParameterizedTest
    @CsvSource({
        // sat_per_vbyte, target_conf, deadline_delta, the feerate that is paid
        "0, 144, 0, 12", "0, 0, 144, 12", "5, 0, 2, 16", "20, 0, 144, 20"})
    void bumpsAFeeByCpfp(int satPerVbyte, int target, int deadline, long paid) {
        Transaction parent = send(payment());
        BumpFeeRequest.Builder bump = BumpFeeRequest.newBuilder().setForce(true).setSatPerVbyte(10)
                .setOutpoint(unconfirmed().getFirst().getOutpoint().toBuilder().clearTxidBytes());

        assertThatThrownBy(() -> wallet.bumpFee(bump.clone().setBudget(900).build()))
                .hasMessageContaining("more than 900 sat");
        assertThatThrownBy(() -> wallet.bumpFee(bump.clone().setSatPerVbyte(2).build()))
                .hasMessageContaining("no less than 500 sat per 1000 weight units");
        String status = wallet.bumpFee(bump.setSatPerVbyte(satPerVbyte).setTargetConf(target).setDeadlineDelta(deadline)
                .build()).getStatus();

        assertThat(satPerVbyte(parent, listed(status.replaceAll(".* ", "")))).isEqualTo(paid);
    }

    /** "bos chain-deposit" looks for a taproot account before it asks for such an address. */
    @Test
    void hasAnAccountForEachAddressType() {
        assertThat(wallet.listAccounts(ListAccountsRequest.getDefaultInstance()).getAccountsList())
                .map(account -> account.getName() + " " + account.getAddressType())
                .containsExactly("default WITNESS_PUBKEY_HASH", "default TAPROOT_PUBKEY");
        assertThat(wallet.listAccounts(ListAccountsRequest.newBuilder().setAddressType(AddressType.TAPROOT_PUBKEY)
                .build()).getAccountsCount()).isOne();
        assertThat(wallet.listAccounts(ListAccountsRequest.newBuilder().setName("x").build()).getAccountsCount())
                .isZero();
    }

    @Test
    void estimatesFeerates() {
        var estimate = wallet.estimateFee(EstimateFeeRequest.newBuilder().setConfTarget(144).build());

        assertThat(estimate.getSatPerKw()).isEqualTo(3_000);
        assertThat(estimate.getMinRelayFeeSatPerKw()).isEqualTo(253);
    }

    @Test
    void derivesTheIdentityKey() {
        assertThat(wallet.deriveKey(KeyLocator.newBuilder().setKeyFamily(6).build()).getRawKeyBytes().toByteArray())
                .isEqualTo(hub.nodeId().toArray());
    }

    @Test
    void leasesAndReleases() {
        Utxo utxo = largestUtxo();
        long before = Instant.now().getEpochSecond();

        long expiry = wallet.leaseOutput(LeaseOutputRequest.newBuilder().setId(ID).setOutpoint(utxo.getOutpoint())
                .build()).getExpiration();

        assertThat(expiry - 600).isBetween(before, Instant.now().getEpochSecond());
        assertThat(leases()).containsExactly(UtxoLease.newBuilder().setId(ID).setOutpoint(utxo.getOutpoint())
                .setExpiration(expiry).setPkScript(ByteString.fromHex(utxo.getPkScript()))
                .setValue(utxo.getAmountSat()).build());
        assertThatThrownBy(() -> release(OTHER_ID, utxo.getOutpoint()))
                .hasMessageStartingWith("FAILED_PRECONDITION: output unlock not allowed");
        assertThat(release(ID, utxo.getOutpoint())).isEqualTo("output " + text(utxo.getOutpoint()) + " released");
        assertThat(leases()).isEmpty();
    }

    @Test
    void keepsALeaseWithoutExpiryOverARenewalAndARestart() {
        var lease = LeaseOutputRequest.newBuilder().setId(ID).setOutpoint(largestUtxo().getOutpoint());

        assertThat(wallet.leaseOutput(lease.clone().setNoExpiry(true).build()).getNoExpiry()).isTrue();
        assertThat(wallet.leaseOutput(lease.setExpirationSeconds(1).build()).getNoExpiry()).isTrue();
        assertThat(recovery().getRecoveryFinished()).as("the scan at the first start").isTrue();
        client.close();
        network.stop(hub);
        hub = network.start("hub");
        connect();

        assertThat(leases()).singleElement().matches(UtxoLease::getNoExpiry);
        assertThat(recovery()).isEqualTo(GetRecoveryInfoResponse.getDefaultInstance());
        release(ID, lease.getOutpoint());
    }

    @Test
    void endsALeaseWithoutExpiryWhenItsSpendIsBuried() {
        FundPsbtResponse funded = wallet.fundPsbt(FundPsbtRequest.newBuilder().setPsbt(template()).setSatPerVbyte(2)
                .setCustomLockId(ID).setInputLeaseNoExpiry(true).build());
        assertThat(funded.getLockedUtxosList()).isEqualTo(leases()).singleElement().matches(UtxoLease::getNoExpiry);

        network.publish(Bytes.wrap(finalized(funded.getFundedPsbt()).getRawFinalTx().toByteArray()));
        network.mine(TestNetwork.DEPTH);

        Await.until("the lease to end", () -> Await.get(hub.assembly().wallet().leases()).stream()
                .noneMatch(lease -> lease.untilS() == Wallet.NO_EXPIRY));
    }

    /** Its payee may still publish it, so its request id does not pay again. */
    @Test
    void removesAPaymentOnlyOnceTheMempoolHasDroppedIt() {
        long beforeSat = balance().getConfirmedBalance();
        var once = lnhub.ops.hubrpc.SendCoinsRequest.newBuilder().setPayment(payment()).setRequestId("once").build();
        String txid = listed(client.hub().sendCoins(once).getTxid()).getTxHash();
        assertThatThrownBy(() -> remove(txid)).hasMessageContaining("the mempool has the transaction");
        chain.mempoolMinimum(50_000);
        chain.mempoolMinimum(0);

        remove(txid);

        assertThat(balance().getConfirmedBalance()).isEqualTo(beforeSat);
        assertThatThrownBy(() -> remove(txid)).hasMessageStartingWith("NOT_FOUND");
        assertThatThrownBy(() -> client.hub().sendCoins(once)).hasMessageContainingAll(txid, "was removed");
        assertThat(chain.unconfirmed()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {lnhub.ops.lnrpc.AddressType.WITNESS_PUBKEY_HASH_VALUE,
        lnhub.ops.lnrpc.AddressType.TAPROOT_PUBKEY_VALUE})
    void signsAMessageWithAnAddress(int type) {
        String address = lightning.newAddress(NewAddressRequest.newBuilder().setTypeValue(type).build()).getAddress();

        var signed = VerifyMessageWithAddrRequest.newBuilder().setMsg(ID).setSignature(sign(address, ID));

        assertThat(wallet.verifyMessageWithAddr(signed.setAddr(address).build()).getValid()).isTrue();
        assertThat(wallet.verifyMessageWithAddr(signed.clone().setMsg(OTHER_ID).build()).getValid()).isFalse();
        assertThat(wallet.verifyMessageWithAddr(signed.setAddr(PAYEE).build()).getValid()).isFalse();
    }

    @Test
    void showsTheAccountsBalanceAndTheReserve() {
        send(payment());
        WalletBalanceResponse balance = balance();
        var reserve = RequiredReserveRequest.newBuilder();

        assertThat(balance.getAccountBalanceMap()).isEqualTo(Map.of("default", WalletAccountBalance.newBuilder()
                .setConfirmedBalance(balance.getConfirmedBalance())
                .setUnconfirmedBalance(balance.getUnconfirmedBalance()).build()));
        assertThat(wallet.requiredReserve(reserve.build()).getRequiredReserve())
                .isEqualTo(balance.getReservedBalanceAnchorChan());
        assertThat(wallet.requiredReserve(reserve.setAdditionalPublicChannels(4).build()).getRequiredReserve())
                .isEqualTo(4 * 2_160_000);
    }

    @Test
    void fundsSignsAndPublishesAPsbt() {
        Utxo utxo = largestUtxo();
        long before = Instant.now().getEpochSecond();

        FundPsbtResponse funded = wallet.fundPsbt(FundPsbtRequest.newBuilder().setTargetConf(144)
                .setRaw(TxTemplate.newBuilder().addInputs(utxo.getOutpoint()).putOutputs(PAYEE, AMOUNT_SAT))
                .setChangeType(ChangeAddressType.CHANGE_ADDRESS_TYPE_P2TR).setCustomLockId(ID)
                .setLockExpirationSeconds(900).build());

        assertThat(funded.getChangeOutputIndex()).isOne();
        assertThat(funded.getLockedUtxosList()).isEqualTo(leases()).singleElement().satisfies(lease -> {
            assertThat(lease.getId()).isEqualTo(ID);
            assertThat(lease.getOutpoint()).isEqualTo(utxo.getOutpoint());
            assertThat(lease.getExpiration() - 900).isBetween(before, Instant.now().getEpochSecond());
        });
        assertThat(wallet.signPsbt(SignPsbtRequest.newBuilder().setFundedPsbt(funded.getFundedPsbt()).build())
                .getSignedInputsList()).containsExactly(0);
        ByteString raw = finalized(funded.getFundedPsbt()).getRawFinalTx();
        wallet.publishTransaction(lnhub.ops.walletrpc.Transaction.newBuilder().setTxHex(raw).setLabel("swap").build());
        Transaction published = listed(txid(raw));
        assertThat(published.getLabel()).isEqualTo("swap");
        assertThat(satPerVbyte(published)).isEqualTo(12);
    }

    @Test
    void addsInputsAndPutsTheChangeIntoAnExistingOutput() {
        FundPsbtRequest.Builder request = FundPsbtRequest.newBuilder().setSatPerKw(500)
                .setCoinSelect(PsbtCoinSelect.newBuilder().setPsbt(template()).setExistingOutputIndex(0));
        assertThatThrownBy(() -> wallet.fundPsbt(request.clone().setMaxFeeRatio(0.001).build()))
                .hasMessageContaining("max_fee_ratio allows");

        FundPsbtResponse funded = wallet.fundPsbt(request.build());
        funded.getLockedUtxosList().forEach(lease -> release(lease.getId(), lease.getOutpoint()));

        assertThat(funded.getChangeOutputIndex()).isZero();
        assertThat(funded.getLockedUtxos(0).getId()).as("lnd's id")
                .isEqualTo(ByteString.fromHex("ede19a92ed321a4705f8a1cccc1d4f6182545d4bb4fae08bd5937831b7e38f98"));
    }

    @Test
    void notifiesOfConfirmationsSpendsAndReorgs() {
        Transaction paid = send(payment());
        ByteString raw = ByteString.fromHex(paid.getRawTxHex());
        String[] input = paid.getPreviousOutpoints(0).getOutpoint().split(":");
        Outpoint spent = Outpoint.newBuilder().setHash(wire(input[0])).setIndex(Integer.parseInt(input[1])).build();
        network.mine(1);
        Tip tip = chain.tip();

        Iterator<ConfEvent> confirmations = notifier.registerConfirmationsNtfn(ConfRequest.newBuilder()
                .setTxid(wire(paid.getTxHash())).setNumConfs(1).setHeightHint(tip.height()).build());
        Iterator<SpendEvent> spends = notifier.registerSpendNtfn(SpendRequest.newBuilder().setOutpoint(spent)
                .setHeightHint(tip.height()).build());

        assertThat(confirmations.next().getConf()).isEqualTo(ConfDetails.newBuilder().setRawTx(raw).setTxIndex(1)
                .setBlockHash(ByteString.copyFrom(tip.hash().toArray())).setBlockHeight(tip.height()).build());
        assertThat(spends.next().getSpend()).isEqualTo(SpendDetails.newBuilder().setSpendingOutpoint(spent)
                .setRawSpendingTx(raw).setSpendingTxHash(wire(paid.getTxHash())).setSpendingHeight(tip.height())
                .build());
        chain.invalidate(tip.hash());
        network.mine(2);
        assertThat(confirmations.next().hasReorg()).isTrue();
        assertThat(spends.next().hasReorg()).isTrue();
        Await.until("the wallet to follow", () -> listed(paid.getTxHash()).getBlockHash()
                .equals(network.block(tip.height()).hash().reversed().toHex()));
    }

    /** A channel that a PSBT funds is force-closed: its commitment is bumped, and its output swept. */
    @Test
    @Tag("proof")
    void bumpsAForceCloseAndListsItsSweep() {
        HubNode peer = network.start("peer");
        network.connect(hub, peer.nodeId(), peer.lightningAddress());
        ChannelPoint channel = openByPsbt(peer);
        network.mine(TestNetwork.DEPTH);
        network.awaitUsable(hub, 1);
        network.stop(peer);
        lightning.closeChannel(CloseChannelRequest.newBuilder().setChannelPoint(channel).setForce(true).build()).next();

        var bump = BumpForceCloseFeeRequest.newBuilder().setChanPoint(channel).setDeadlineDelta(6)
                .setStartingFeerate(50);
        assertThatThrownBy(() -> wallet.bumpForceCloseFee(bump.setBudget(900).build()))
                .hasMessageContaining("cannot reach that feerate within 900 sat");
        wallet.bumpForceCloseFee(bump.setBudget(50_000).build());
        Await.until("the commitment and its child", () -> chain.unconfirmed().size() == 2);
        assertThat(pendingSweeps()).as("until a block has the commitment").isEmpty();
        network.mine(1);

        PendingSweep toLocal = Await.value("the delayed output", () -> pendingSweeps().stream()
                .filter(sweep -> sweep.getAmountSat() > 900_000).findFirst());
        assertThat(toLocal.getMaturityHeight()).isGreaterThan(network.height());
        network.mine(toLocal.getMaturityHeight() - network.height());
        var unconfirmed = ListSweepsRequest.newBuilder().setStartHeight(-1);
        Transaction sweep = Await.value("the sweep", () -> wallet.listSweeps(unconfirmed.setVerbose(true).build())
                .getTransactionDetails().getTransactionsList().stream().findFirst());
        assertThat(sweep.getPreviousOutpoints(0).getOutpoint()).isEqualTo(text(toLocal.getOutpoint()));
        assertThat(wallet.listSweeps(unconfirmed.setVerbose(false).build()).getTransactionIds()
                .getTransactionIdsList()).containsExactly(sweep.getTxHash());
    }

    private ChannelPoint openByPsbt(HubNode peer) {
        Iterator<OpenStatusUpdate> updates = lightning.openChannel(shimmed(ID).setMinHtlcMsat(1)
                .setNodePubkey(ByteString.copyFrom(peer.nodeId().toArray())).build());
        OpenStatusUpdate wanted = updates.next();
        assertThat(wanted.getPendingChanId()).isEqualTo(ID);
        assertThat(wanted.getPsbtFund().getFundingAmount()).isEqualTo(1_000_000);
        ByteString funded = wallet.fundPsbt(FundPsbtRequest.newBuilder().setPsbt(wanted.getPsbtFund().getPsbt())
                .setSatPerVbyte(2).build()).getFundedPsbt();
        step(FundingTransitionMsg.newBuilder().setPsbtVerify(FundingPsbtVerify.newBuilder().setPendingChanId(ID)
                .setFundedPsbt(funded)));
        step(FundingTransitionMsg.newBuilder().setPsbtFinalize(FundingPsbtFinalize.newBuilder().setPendingChanId(ID)
                .setSignedPsbt(finalized(funded).getSignedPsbt())));
        PendingUpdate pending = updates.next().getChanPending();
        assertThat(listed(Bytes32.wrap(pending.getTxid().toByteArray()).reversed().toHex()).getDestAddressesList())
                .contains(wanted.getPsbtFund().getFundingAddress());
        return ChannelPoint.newBuilder().setFundingTxidBytes(pending.getTxid()).setOutputIndex(pending.getOutputIndex())
                .build();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({"queries", "payments", "psbts", "fundings"})
    void refuses(String message, ThrowingCallable call) {
        assertThatThrownBy(call).hasMessageContaining(message);
    }

    private Stream<Arguments> queries() {
        var utxos = lnhub.ops.lnrpc.ListUnspentRequest.getDefaultInstance();
        return Stream.of(
                row("min_confs must be 0 to max_confs",
                        () -> lightning.listUnspent(utxos.toBuilder().setMinConfs(2).build())),
                row("the wallet has only that one",
                        () -> lightning.listUnspent(utxos.toBuilder().setAccount("x").build())),
                row("must be 1 to 1008", () -> wallet.estimateFee(EstimateFeeRequest.getDefaultInstance())),
                row("the address is not one of the wallet", () -> sign(PAYEE, ID)),
                row("message must be 0 to 32768", () -> sign(PAYEE, ByteString.copyFrom(new byte[32_769]))),
                row("signature: it must be 65 bytes", () -> wallet.verifyMessageWithAddr(
                        VerifyMessageWithAddrRequest.newBuilder().setAddr(PAYEE).build())),
                row("already confirmed", () -> remove(transactions(GetTransactionsRequest.newBuilder().setEndHeight(1))
                        .getTransactions(0).getTxHash())),
                row("end_height must be 0 or more, or -1",
                        () -> transactions(GetTransactionsRequest.newBuilder().setEndHeight(-2))),
                row("INVALID_ARGUMENT: key_family 6 is refused",
                        () -> wallet.deriveKey(KeyLocator.newBuilder().setKeyFamily(6).setKeyIndex(1).build())),
                row("include_block", () -> notifier.registerConfirmationsNtfn(ConfRequest.newBuilder()
                        .setIncludeBlock(true).build()).next()),
                row("an output script must be provided", () -> notifier.registerConfirmationsNtfn(
                        ConfRequest.newBuilder().setTxid(ByteString.copyFrom(new byte[32])).build()).next()),
                row("must be 1 to 144, got 2147483647", () -> notifier.registerConfirmationsNtfn(
                        ConfRequest.newBuilder().setTxid(ID).setNumConfs(-1).build()).next()),
                row("outpoint.hash must be 32 bytes, got 2", () -> notifier.registerSpendNtfn(SpendRequest.newBuilder()
                        .setOutpoint(Outpoint.newBuilder().setHash(SHORT)).build()).next()));
    }

    private Stream<Arguments> payments() {
        var bump = BumpFeeRequest.newBuilder().setOutpoint(UNKNOWN).setSatPerVbyte(10).build();
        return Stream.of(
                row("INVALID_ARGUMENT: must provide a transaction to publish",
                        () -> wallet.publishTransaction(lnhub.ops.walletrpc.Transaction.getDefaultInstance())),
                row("NOT_FOUND: cannot label transaction not known to wallet", () -> wallet.labelTransaction(
                        LabelTransactionRequest.newBuilder().setLabel("rent").setTxid(ID).build())),
                row("INVALID_ARGUMENT: txid must be 32 bytes, got 0",
                        () -> wallet.labelTransaction(LabelTransactionRequest.getDefaultInstance())),
                row("at most 500 characters, got 501", () -> send(payment().setLabel("x".repeat(501)))),
                row("AddrToAmount must be 0 to",
                        () -> lightning.sendMany(SendManyRequest.newBuilder().putAddrToAmount(PAYEE, -1).build())),
                row("must say whom to pay", () -> lightning.sendMany(SendManyRequest.getDefaultInstance())),
                row("must specify at least one output to create",
                        () -> wallet.sendOutputs(SendOutputsRequest.getDefaultInstance())),
                row("sat_per_kw must be 253 to", () -> wallet.sendOutputs(dataOutput().setSatPerKw(1).build())),
                row("outputs.value must be 0 to",
                        () -> wallet.sendOutputs(dataOutput().addOutputs(TxOut.newBuilder().setValue(-1)).build())),
                row("0 sat are free", () -> wallet.sendOutputs(dataOutput().setMinConfs(999).build())),
                row("but not both", () -> wallet.bumpFee(bump.toBuilder().setTargetConf(6).build())),
                row("deadline_delta must be 0 to 1008",
                        () -> wallet.bumpFee(bump.toBuilder().setDeadlineDelta(1_009).build())),
                row("outpoint.txid_str must be 32 bytes", () -> wallet.bumpFee(BumpFeeRequest.getDefaultInstance())),
                row("channel_point must name a funding transaction",
                        () -> wallet.bumpForceCloseFee(BumpForceCloseFeeRequest.getDefaultInstance())));
    }

    private Stream<Arguments> psbts() {
        return Stream.of(
                fund("transaction template missing", FundPsbtRequest.Builder::clearPsbt),
                fund("fee definition missing", FundPsbtRequest.Builder::clearSatPerVbyte),
                fund("SpendUnconfirmed set to true with MinConfs > 0",
                        request -> request.setSpendUnconfirmed(true).setMinConfs(2)),
                fund("0 sat are free", request -> request.setMinConfs(999)),
                fund("coin_selection_strategy",
                        request -> request.setCoinSelectionStrategy(CoinSelectionStrategy.STRATEGY_RANDOM)),
                fund("custom lock ID required", request -> request.setInputLeaseNoExpiry(true)),
                fund("no-expiry cannot be combined with a duration", request -> request.setInputLeaseNoExpiry(true)
                        .setCustomLockId(ID).setLockExpirationSeconds(5)),
                fund("account", request -> request.setAccount("old")),
                fund("custom_lock_id must be 32 bytes", request -> request.setCustomLockId(SHORT)),
                fund("max_fee_ratio", request -> request.setMaxFeeRatio(Double.NaN)),
                fund("either add or existing_output_index",
                        request -> request.setCoinSelect(PsbtCoinSelect.newBuilder().setPsbt(template()))),
                row("INVALID_ARGUMENT: id must be 32 random bytes",
                        () -> wallet.leaseOutput(LeaseOutputRequest.newBuilder().setOutpoint(UNKNOWN).build())));
    }

    private Stream<Arguments> fundings() {
        return Stream.of(
                row("funding_shim", () -> lightning.openChannelSync(shimmed(ID).build())),
                row("pending_chan_id must be 32 bytes", () -> lightning.openChannel(shimmed(SHORT).build()).next()),
                row("NOT_FOUND: no channel with this pending_chan_id", () -> step(FundingTransitionMsg.newBuilder()
                        .setShimCancel(FundingShimCancel.newBuilder().setPendingChanId(OTHER_ID)))),
                row("PSBT or raw transaction to finalize missing", () -> step(FundingTransitionMsg.newBuilder()
                        .setPsbtFinalize(FundingPsbtFinalize.newBuilder().setPendingChanId(ID)))),
                row("INVALID_ARGUMENT: one of shim_cancel", () -> step(FundingTransitionMsg.newBuilder())),
                row("INVALID_ARGUMENT: specify at least one channel",
                        () -> lightning.batchOpenChannel(BatchOpenChannelRequest.getDefaultInstance())));
    }

    private static Arguments row(String message, ThrowingCallable call) {
        return arguments(message, call);
    }

    private Arguments fund(String message, UnaryOperator<FundPsbtRequest.Builder> change) {
        return row(message, () -> wallet.fundPsbt(change.apply(FundPsbtRequest.newBuilder().setPsbt(template())
                .setSatPerVbyte(2)).build()));
    }

    private static SendCoinsRequest.Builder payment() {
        return SendCoinsRequest.newBuilder().setAddr(PAYEE).setAmount(AMOUNT_SAT).setSatPerVbyte(3);
    }

    private static SendOutputsRequest.Builder dataOutput() {
        return SendOutputsRequest.newBuilder().setSatPerKw(1_250)
                .addOutputs(TxOut.newBuilder().setPkScript(ByteString.fromHex("6a0401020304")));
    }

    private static ByteString template() {
        return ByteString.copyFrom(PsbtTemplate.paying(List.of(new TransactionOutput(AMOUNT_SAT,
                Bytes.fromHex("0014" + "00".repeat(20))))).encode().toArray());
    }

    private OpenChannelRequest.Builder shimmed(ByteString id) {
        return OpenChannelRequest.newBuilder().setLocalFundingAmount(1_000_000)
                .setNodePubkey(ByteString.copyFrom(hub.nodeId().toArray()))
                .setFundingShim(FundingShim.newBuilder().setPsbtShim(PsbtShim.newBuilder().setPendingChanId(id)));
    }

    private void step(FundingTransitionMsg.Builder step) {
        lightning.fundingStateStep(step.build());
    }

    private FinalizePsbtResponse finalized(ByteString psbt) {
        return wallet.finalizePsbt(FinalizePsbtRequest.newBuilder().setFundedPsbt(psbt).build());
    }

    private Transaction send(SendCoinsRequest.Builder request) {
        return listed(lightning.sendCoins(request.build()).getTxid());
    }

    private Transaction listed(String txid) {
        Await.until("the wallet to list " + txid, () -> transactions(GetTransactionsRequest.newBuilder())
                .getTransactionsList().stream().anyMatch(tx -> tx.getTxHash().equals(txid)));
        return wallet.getTransaction(GetTransactionRequest.newBuilder().setTxid(txid).build());
    }

    private TransactionDetails transactions(GetTransactionsRequest.Builder request) {
        return lightning.getTransactions(request.build());
    }

    private void remove(String txid) {
        wallet.removeTransaction(GetTransactionRequest.newBuilder().setTxid(txid).build());
    }

    private String sign(String address, ByteString message) {
        return wallet.signMessageWithAddr(SignMessageWithAddrRequest.newBuilder().setAddr(address).setMsg(message)
                .build()).getSignature();
    }

    private WalletBalanceResponse balance() {
        return lightning.walletBalance(WalletBalanceRequest.getDefaultInstance());
    }

    private GetRecoveryInfoResponse recovery() {
        return lightning.getRecoveryInfo(GetRecoveryInfoRequest.getDefaultInstance());
    }

    private List<Utxo> unconfirmed() {
        return wallet.listUnspent(ListUnspentRequest.newBuilder().setUnconfirmedOnly(true).build()).getUtxosList();
    }

    private Utxo largestUtxo() {
        return wallet.listUnspent(ListUnspentRequest.getDefaultInstance()).getUtxosList().stream()
                .max(Comparator.comparingLong(Utxo::getAmountSat)).orElseThrow();
    }

    private List<UtxoLease> leases() {
        return wallet.listLeases(ListLeasesRequest.getDefaultInstance()).getLockedUtxosList();
    }

    private String release(ByteString id, OutPoint utxo) {
        return wallet.releaseOutput(ReleaseOutputRequest.newBuilder().setId(id).setOutpoint(utxo).build()).getStatus();
    }

    private List<PendingSweep> pendingSweeps() {
        return wallet.pendingSweeps(PendingSweepsRequest.getDefaultInstance()).getPendingSweepsList();
    }

    private static List<String> foreignOutputs(Transaction tx) {
        return tx.getOutputDetailsList().stream().filter(output -> !output.getIsOurAddress())
                .map(output -> output.getAddress() + " " + output.getAmount() + " " + output.getOutputType()).toList();
    }

    /** Of all of them together, rounded. */
    private static long satPerVbyte(Transaction... all) {
        double weight = Stream.of(all).mapToInt(tx -> org.bitcoinj.core.Transaction.read(
                ByteString.fromHex(tx.getRawTxHex()).asReadOnlyByteBuffer()).getWeight()).sum();
        return Math.round(4 * Stream.of(all).mapToLong(Transaction::getTotalFees).sum() / weight);
    }

    private static String txid(ByteString raw) {
        return ChainTransaction.parse(Bytes.wrap(raw.toByteArray())).txid().reversed().toHex();
    }

    private static ByteString wire(String txid) {
        return ByteString.copyFrom(Bytes32.fromHex(txid).reversed().toArray());
    }

    private static String text(OutPoint utxo) {
        return utxo.getTxidStr() + ":" + utxo.getOutputIndex();
    }
}
