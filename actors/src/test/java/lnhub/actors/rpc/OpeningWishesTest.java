package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import lnhub.actors.api.Refused.Code;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.directory.AllMembers;
import lnhub.actors.funding.OpenOrder;
import lnhub.actors.funding.OpenUpdate;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.node.NodeRegistry;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.protocol.channel.Effect.Outcome;
import lnhub.protocol.channel.OpenLimits;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Channels that are opened with fees, a memo, or all that there is. */
class OpeningWishesTest extends HubFixture {
    private final RecordedUpdates<OpenUpdate> opening = new RecordedUpdates<>();

    private void open(long capacitySat, long pushMsat, OptionalLong feeBaseMsat, String memo, CoinChoice utxos) {
        hub.fundingCalls.open(new OpenOrder(TestStates.PEER, new OpenRequest(capacitySat, pushMsat, true),
                Optional.empty(), Optional.empty(), OptionalInt.empty(), capacitySat == 0, utxos, feeBaseMsat,
                OptionalLong.empty(), memo), opening);
        hub.peer.expectMessageClass(PeerCommand.Query.class).replyTo().tell(new PeerCommand.Status(true,
                Optional.empty(), false, Optional.of(Features.of(Features.ANCHORS)), 0, 0));
    }

    /** They are there before the channel, and after a restart: it never asks for less than was wanted. */
    @Test
    void aChannelAsksForItsOwnFeesFromTheBeginning() throws Exception {
        open(1_000_000, 0, OptionalLong.of(7), "", CoinChoice.ANY);
        PeerCommand.OpenFrom named = hub.peer.expectMessageClass(PeerCommand.OpenFrom.class);
        assertThat(named.open().request().fundingSat()).isEqualTo(1_000_000);
        assertThat(hub.tables.policies().page("", 9)).singleElement().satisfies(stored -> {
            assertThat(stored.entityId()).isEqualTo(named.ref().toHex());
            assertThat(stored.feeBaseMsat()).isEqualTo(7);
            assertThat(stored.feeProportionalMillionths())
                    .isEqualTo(TestHub.DEFAULTS.feeProportionalMillionths());
        });
        hub.channels.update(named.ref(), TestStates.normal(1), true, 1);
        assertThat(hub.channels.get(named.ref())).hasValueSatisfying(channel ->
                assertThat(channel.policy().feeBaseMsat()).isEqualTo(7));
    }

    @Test
    void allOfTheWalletGoesInButTheFee() {
        hub.wallet.fundableSat = 40_000;
        open(0, 1_000, OptionalLong.empty(), "", CoinChoice.ANY);
        PeerCommand.Open open = hub.peer.expectMessageClass(PeerCommand.OpenFrom.class).open();
        assertThat(open.request().fundingSat()).isEqualTo(40_000 - FakeWallet.FEE_SAT);
        assertThat(open.request().feeratePerKw()).hasValue(hub.view.feeratePerKw());
        assertThat(hub.wallet.held).isEmpty();
        assertThat(hub.channels.withAnchors()).isZero();
    }

    @Test
    void limitsWaitForTheUpgradeToBeCommitted(@TempDir Path folder) throws Exception {
        ClusterVersion version = new ClusterVersion(2);
        ActorTestKit kit = ActorTestKit.create(ActorSystem.create(Behaviors.empty(), "api", ActorSystemSetup.create(
                BootstrapSetup.create(ConfigFactory.parseString("akka.actor.provider = local")
                        .withFallback(ConfigFactory.load())), AkkaKryoSerializer.setup(NodeRegistry.create(version)))));
        OpenOrder order = TestStates.order(TestStates.PEER, new OpenRequest(1_000_000, 0, true, OptionalInt.empty(),
                false, false, new OpenLimits(0, 0, 30, 0, 0)));
        try (TestHub upgrading = new TestHub(folder, kit, AllMembers::alone)) {
            upgrading.fundingCalls.open(order, opening);
            opening.expectRefused(Code.FAILED_PRECONDITION, "hub cluster commit-version");

            version.committed(3);
            upgrading.fundingCalls.open(order, opening);
            upgrading.peer.expectMessageClass(PeerCommand.Query.class);
        }
    }

    @Test
    void anOpeningThatWasLostIsNoCertainNo() throws Exception {
        open(1_000_000, 0, OptionalLong.empty(), "", CoinChoice.ANY);
        hub.peer.expectMessageClass(PeerCommand.OpenFrom.class).open().replyTo()
                .tell(new Outcome.Uncertain("it was lost"));
        opening.expectRefused(Code.DEADLINE_EXCEEDED, "the channel may still open");
    }

    @Test
    void whatIsTooLittleForAChannelIsSaid() throws Exception {
        hub.wallet.fundableSat = 20_100;
        open(0, 0, OptionalLong.empty(), "", CoinChoice.ANY);
        opening.expectRefused(Code.FAILED_PRECONDITION, "can put 19947 sat into a channel now");
        hub.wallet.fundableSat = 50_000;
        open(0, 60_000_000, OptionalLong.empty(), "", CoinChoice.ANY);
        opening.expectRefused(Code.INVALID_ARGUMENT, "the amount pushed in millisatoshi must be 0 to 49847000");
        hub.peer.expectNoMessage();
    }

    @Test
    void chosenCoinsPayIfTheyCan() throws Exception {
        hub.wallet.coins = List.of(new Wallet.Coin(
                new Unspent(TestStates.funding(9), 2_000_000, FakeSigner.SCRIPT, 590, 11), "bcrt1q", false));
        CoinChoice chosen = new CoinChoice(List.of(TestStates.funding(9)), 1);
        open(1_000_000, 0, OptionalLong.of(7), "", chosen);
        PeerCommand.OpenFrom asked = hub.peer.expectMessageClass(PeerCommand.OpenFrom.class);
        assertThat(asked.coins()).isEqualTo(chosen);
        assertThat(hub.tables.policies().page("", 9)).singleElement().satisfies(stored ->
                assertThat(stored.entityId()).isEqualTo(asked.ref().toHex()));
        open(0, 0, OptionalLong.empty(), "", chosen);
        assertThat(hub.peer.expectMessageClass(PeerCommand.OpenFrom.class).coins()).isEqualTo(chosen);
        assertThat(hub.wallet.lastChoice).as("how much that is").isEqualTo(chosen);
        open(1_000_000, 0, OptionalLong.empty(), "", new CoinChoice(List.of(TestStates.funding(8)), 1));
        opening.expectRefused(Code.INVALID_ARGUMENT, "is no unspent coin of the wallet");
        hub.peer.expectNoMessage();
    }

    @Test
    void aMemoIsThereOnceTheChannelIsToldOf() throws Exception {
        open(1_000_000, 0, OptionalLong.empty(), "for tea", CoinChoice.ANY);
        hub.peer.expectMessageClass(PeerCommand.OpenFrom.class).open().replyTo()
                .tell(new Outcome.FundingPublished(TestStates.funding(1)));
        opening.expect(new OpenUpdate.Pending(TestStates.funding(1)));
        Bytes32 txid = TestStates.funding(1).txid();
        assertThat(TestHub.get(hub.channelQueries.memos(List.of(txid, TestStates.bytes32(99)))))
                .isEqualTo(Map.of(txid, "for tea"));
    }
}
