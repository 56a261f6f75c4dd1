package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.AliasQueries;
import lnhub.actors.rpc.TestHub;
import lnhub.actors.rpc.TestStates;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.lnrpc.CloseChannelRequest;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.service.channels.ChannelService;
import lnhub.ops.service.funding.FundingService;
import lnhub.ops.service.wallet.PsbtService;
import lnhub.ops.service.wallet.TransactionService;
import lnhub.ops.service.wallet.WalletService;
import lnhub.ops.walletrpc.BumpForceCloseFeeRequest;
import lnhub.ops.walletrpc.EstimateFeeRequest;
import lnhub.ops.walletrpc.FundPsbtRequest;
import lnhub.ops.walletrpc.TxTemplate;
import lnhub.ops.walletrpc.WalletKitGrpc;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.units.Bytes;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** While bitcoind has no fee estimates, a confirmation target is not answered with a feerate from before. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MissingEstimatesTest {
    private static final String ADDRESS = "bcrt1" + TestStates.CLOSE_SCRIPT.toHex();
    private static final FundPsbtRequest FUND =
            FundPsbtRequest.newBuilder().setRaw(TxTemplate.newBuilder().putOutputs(ADDRESS, 700)).build();
    private static final CloseChannelRequest CLOSE =
            CloseChannelRequest.newBuilder().setChannelPoint(Messages.channelPoint(TestStates.funding(1))).build();
    private static final BumpForceCloseFeeRequest BUMP = BumpForceCloseFeeRequest.newBuilder()
            .setChanPoint(Messages.channelPoint(TestStates.funding(2))).setBudget(900).build();

    private TestHub hub;
    private ApiServer server;
    private ManagedChannel channel;
    private LightningGrpc.LightningBlockingStub lightning;
    private WalletKitGrpc.WalletKitBlockingStub wallet;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        hub = new TestHub(folder);
        hub.view.feeRatesAreOld();
        server = TestAccess.serve(Rpcs.of(
                new ChannelService(hub.channelQueries, hub.closeCalls,
                        new AliasQueries(hub.services), new Feerates(hub.view), new OpenStreams()),
                new FundingService(hub.fundingCalls, hub.services.channels().acceptors(),
                        new Feerates(hub.view), new OpenStreams()),
                new WalletService(hub.walletQueries, new Feerates(hub.view), _ -> 0),
                new TransactionService(hub.transactions, hub.jointPayment, hub.bumps, new Feerates(hub.view)),
                new PsbtService(hub.psbts, new Feerates(hub.view))), folder);
        channel = TestAccess.channel(server.address(), ClientAccess.of(folder));
        lightning = LightningGrpc.newBlockingStub(channel);
        wallet = WalletKitGrpc.newBlockingStub(channel);
    }

    @AfterAll
    void stop() {
        channel.shutdownNow();
        server.close();
        hub.close();
    }

    Stream<Named<ThrowingCallable>> callsWithoutAFeerate() {
        return Stream.of(
                Named.of("SendCoins", () -> lightning.sendCoins(
                        SendCoinsRequest.newBuilder().setAddr(ADDRESS).setAmount(20_000).setTargetConf(5).build())),
                Named.of("OpenChannelSync", () -> lightning.openChannelSync(OpenChannelRequest.newBuilder()
                        .setNodePubkey(Messages.bytes(TestStates.PEER)).setLocalFundingAmount(100_000)
                        .setTargetConf(5).build())),
                Named.of("FundPsbt", () -> wallet.fundPsbt(FUND.toBuilder().setTargetConf(5).build())),
                Named.of("CloseChannel", () ->
                        lightning.closeChannel(CLOSE.toBuilder().setTargetConf(5).build()).next()),
                Named.of("BumpForceCloseFee", () ->
                        wallet.bumpForceCloseFee(BUMP.toBuilder().setTargetConf(5).build())),
                Named.of("BumpForceCloseFee for the next block", () -> wallet.bumpForceCloseFee(BUMP)),
                Named.of("WalletKit.EstimateFee", () ->
                        wallet.estimateFee(EstimateFeeRequest.newBuilder().setConfTarget(5).build())),
                Named.of("Lightning.EstimateFee", () -> lightning.estimateFee(
                        lnhub.ops.lnrpc.EstimateFeeRequest.newBuilder().putAddrToAmount(ADDRESS, 700).build())));
    }

    @ParameterizedTest
    @MethodSource("callsWithoutAFeerate")
    void aCallWithoutAFeerateIsRefused(ThrowingCallable call) {
        assertThatThrownBy(call).hasMessageStartingWith("UNAVAILABLE").hasMessageContaining("no fee estimates");
    }

    @Test
    void anExplicitFeerateIsUsed() {
        assertThatThrownBy(() -> wallet.fundPsbt(FUND.toBuilder().setSatPerVbyte(2).build()))
                .as("the wallet has no UTXOs").hasMessageContaining("insufficient");

        hub.show(1, TestStates.normal(1));
        lightning.closeChannel(CLOSE.toBuilder().setSatPerVbyte(2).build());
        assertThat(hub.channel.expectMessageClass(ChannelCommand.Ask.class).command())
                .isEqualTo(new Command.Close(OptionalInt.of(500)));
    }

    @Test
    void anExplicitFeerateBumpsAForceClose() throws Exception {
        Bytes commitment = Bytes.fromHex("02000000" + "01" + "cc".repeat(32) + "01000000" + "00" + "ffffffff" + "01"
                + "a086010000000000" + "16" + TestStates.CLOSE_SCRIPT.toHex() + "00000000");
        hub.show(2, hub.show(2, TestStates.normal(2)).apply(new Event.ForceCloseStarted("asked", commitment)));

        assertThat(hub.orderOf(CompletableFuture.supplyAsync(() -> wallet.bumpForceCloseFee(
                BUMP.toBuilder().setStartingFeerate(10).build()), Thread::startVirtualThread)))
                .isEqualTo(new ChannelCommand.Tell(new Command.Hasten(2_500, 900)));
    }
}
