package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import lnhub.actors.payment.PaymentStatus;
import lnhub.actors.payment.PaymentView;
import lnhub.node.sandbox.processes.BitcoindBinary;
import lnhub.ops.lnrpc.AddressType;
import lnhub.ops.lnrpc.ChannelCloseSummary.ClosureType;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Channels end on chain with an HTLC in flight through the hub, which is killed in between: everybody ends with what
 * the protocol says, and the sender hears the outcome over the channel that is still open.
 * On a real bitcoind, where there is one.
 */
@Tag("proof")
@Execution(ExecutionMode.CONCURRENT)
@Timeout(900)
class ForceCloseIT {
    /** The smallest claim of an HTLC, some 150 virtual bytes, would cost several times what the HTLC is worth. */
    private static final long ABSURD_SAT_PER_KVB = 10_000_000;
    /** By so many blocks bob's channel with carol must end before the hub's with bob, and so on: each hop's delta. */
    private static final int DELTA = 80;
    /** So many blocks before its deadline alice's HTLC is given up, whatever becomes of bob's. */
    private static final int FAIL_UPSTREAM_BLOCKS = 5;

    @TempDir
    private Path folder;

    private OnChainNetwork start() throws IOException {
        return start(AddressType.WITNESS_PUBKEY_HASH);
    }

    private OnChainNetwork start(AddressType hubUtxos) throws IOException {
        Optional<Path> bitcoind = BitcoindBinary.find();
        return new OnChainNetwork(bitcoind.isPresent()
                ? TestNetwork.onBitcoind(folder, bitcoind.get()) : new TestNetwork(folder), hubUtxos);
    }

    static void requireOutcome(CompletableFuture<PaymentView> payment, PaymentStatus status) {
        assertThat(Await.get(payment).status()).isEqualTo(status);
    }

    /** BOLT 5, "HTLC Output Handling: Local Commitment, Local Offers": bob's preimage on the hub's commitment. */
    @Test
    void aPreimageThatWasShownWhileTheHubWasAwayReachesTheSender() throws Exception {
        try (OnChainNetwork net = start()) {
            CompletableFuture<PaymentView> payment = net.payHeld();
            String txid = net.hub().close(net.hubBob, true);
            net.killHub();
            net.mine(1);
            OutPoint htlc = OnChainNetwork.htlcOf(net.atTip(txid));
            net.carolFulfils();
            net.awaitSpentInMempool(htlc);
            net.mine(1);
            assertThat(payment).isNotDone();
            net.restartHub();
            requireOutcome(payment, PaymentStatus.SUCCEEDED);
            net.requireAliceUntouched();
            net.mineUntil("the end of the channel", 60, () -> net.isOver(net.hubBob, net.hub(), net.bobOperator));
            assertThat(net.hub().closed(net.hubBob).orElseThrow().getCloseType())
                    .isEqualTo(ClosureType.LOCAL_FORCE_CLOSE);
            assertThat(net.bobOperator.closed(net.hubBob).orElseThrow().getCloseType())
                    .isEqualTo(ClosureType.REMOTE_FORCE_CLOSE);
            net.requireWealth(true);
        }
    }

    /** "Remote Commitment, Local Offers": carol never answers, the hub takes its HTLC back from bob's commitment. */
    @Test
    void anHtlcThatTimedOutIsFailedUpstreamInTime() throws Exception {
        try (OnChainNetwork net = start()) {
            CompletableFuture<PaymentView> payment = net.payHeld();
            int expiry = net.expiryAtBob();
            String txid = net.bobOperator.close(net.hubBob, true);
            net.killHub();
            net.mine(1);
            ChainTransaction commitment = net.atTip(txid);
            net.restartHub();
            net.mineTo(expiry - 1);
            assertThat(payment).isNotDone();
            net.killHub();
            net.mine(2);
            assertThat(net.network.isUnspent(OnChainNetwork.htlcOf(commitment))).isTrue();
            net.restartHub();
            net.awaitSpentInMempool(OnChainNetwork.htlcOf(commitment));
            net.mine(OnChainNetwork.BURIED_DEPTH - 1);
            assertThat(payment).as("the timeout is not deep enough yet").isNotDone();
            net.mine(1);
            requireOutcome(payment, PaymentStatus.FAILED);
            assertThat(net.network.height()).as("before the deadline of alice's HTLC").isLessThan(expiry + 80 - 18);
            net.requireAliceUntouched();
            net.mineUntil("the end of the channel", 60, () -> net.isOver(net.hubBob, net.hub(), net.bobOperator));
            net.requireWealth(false);
        }
    }

    /** "Remote Commitment, Remote Offers": alice closes, and the hub, which has the preimage of bob, takes the HTLC. */
    @Test
    void theHubTakesAnIncomingHtlcFromThePeersCommitment() throws Exception {
        try (OnChainNetwork net = start()) {
            CompletableFuture<PaymentView> payment = net.payHeld();
            String txid = net.aliceOperator.close(net.aliceHub, true);
            net.mine(1);
            incomingIsTaken(net, payment, txid);
        }
    }

    /** "Local Commitment, Remote Offers": the hub closes, with an HTLC-success transaction that the wallet pays. */
    @ParameterizedTest
    @EnumSource(names = {"WITNESS_PUBKEY_HASH", "TAPROOT_PUBKEY"})
    void theHubTakesAnIncomingHtlcFromItsOwnCommitment(AddressType utxos) throws Exception {
        try (OnChainNetwork net = start(utxos)) {
            // Only the UTXOs of that type are left to pay.
            net.hub().leaseAllBut(utxos);
            CompletableFuture<PaymentView> payment = net.payHeld();
            String txid = net.hub().close(net.aliceHub, true);
            net.mine(1);
            incomingIsTaken(net, payment, txid);
        }
    }

    private static void incomingIsTaken(OnChainNetwork net, CompletableFuture<PaymentView> payment, String txid) {
        OutPoint htlc = OnChainNetwork.htlcOf(net.atTip(txid));
        net.killHub();
        net.carolFulfils();
        assertThat(net.network.isUnspent(htlc)).isTrue();
        net.mine(1);
        net.restartHub();
        // The hub hears of the preimage from bob, over the channel that is open.
        net.awaitSpentInMempool(htlc);
        net.killHub();
        net.mine(1);
        requireOutcome(payment, PaymentStatus.SUCCEEDED);
        net.restartHub();
        Books.requireBalanced(net.hub().client());
        net.mineUntil("the end of the channel", 60, () -> net.isOver(net.aliceHub, net.hub(), net.aliceOperator));
        Await.until("the hub's channel with bob", () -> net.hub().activeChannels() == 1);
        net.requireWealth(true);
        assertThat(net.hubBooks()).containsKeys("forward", "forward_fee", "sweep", "sweep_fee");
        assertThat(net.hubBooks().getOrDefault("lost", 0L)).as("rounding only").isLessThan(2_000);
    }

    /** "Revoked Transaction Close Handling": to_local and the HTLC of the old commitment, besides what is the hub's. */
    @Test
    void aRevokedCommitmentThatIsPublishedWhileTheHubIsAwayCostsTheCheatEverything() throws Exception {
        try (OnChainNetwork net = start(); TestPeer cheat = new TestPeer(8, net.network::height)) {
            OutPoint funding = net.openTo(cheat);
            CompletableFuture<PaymentView> payment = net.payHeld(cheat, funding);
            Bytes old = cheat.channel().signedCommitment();
            cheat.channel().settle(OnChainNetwork.HASH, new Settlement.Fulfilled(OnChainNetwork.PREIMAGE));
            requireOutcome(payment, PaymentStatus.SUCCEEDED);
            Await.until("the HTLC to be gone", () -> cheat.channel().isAtRest()
                    && net.hub().channels().stream().allMatch(channel -> channel.getPendingHtlcsCount() == 0));
            // The HTLC leaves the hub's own commitment a step earlier; it counts as sent only with the revocation.
            Await.until("the hub to have the revocation", () -> net.hub().channel(funding).getTotalSatoshisSent() > 0);
            long before = OnChainNetwork.wealthSat(net.hub()) - net.hub().channel(funding).getLocalBalance();
            System.out.println("before the breach: " + net.hub().books());
            net.killHub();
            net.network.publish(old);
            net.mine(2);
            net.restartHub();
            net.awaitSpentInMempool(OnChainNetwork.htlcOf(ChainTransaction.parse(old)));
            net.mineUntil("the penalty", 20, () -> net.isOver(funding, net.hub()));
            assertThat(net.hub().closed(funding).orElseThrow().getCloseType()).isEqualTo(ClosureType.BREACH_CLOSE);
            Await.until("the hub's other channels", () -> net.hub().activeChannels() == 2);
            OnChainNetwork.requireNear("the hub", net.hub(), before + OnChainNetwork.CAPACITY_SAT);
            // The cheat's half and the HTLC that it was paid, less the commitment's fee and anchors.
            assertThat(net.hubBooks().get("penalty") / 1000).isBetween(1_295_000L, 1_300_000L);
        }
    }

    /**
     * BOLT 3, "to_remote_anchor": while the hub was away its peer has published a commitment that pays half of what is
     * paid now, and does nothing about it. The mempool has it, so the hub's own cannot come in at the same fee.
     */
    @Test
    void thePeersCommitmentThatPaysTooLittleIsPaidForByTheHub() throws Exception {
        try (OnChainNetwork net = start(); TestPeer idle = new TestPeer(9, net.network::height)) {
            OutPoint funding = net.openTo(idle);
            long before = OnChainNetwork.wealthSat(net.hub());
            ChainTransaction theirs = ChainTransaction.parse(idle.channel().signedCommitment());
            net.killHub();
            net.network.publish(theirs.raw());
            net.restartHubWith("chain { feerate-floor-per-kw = " + 2 * OnChainNetwork.FEERATE_PER_KW + " }");
            net.hub().close(funding, true);
            Await.until("a child of the peer's commitment", () -> IntStream.range(0, theirs.outputs().size())
                    .anyMatch(i -> !net.network.isUnspent(theirs.outPoint(i))));
            net.mine(1);
            assertThat(net.atTip(theirs.txid().reversed().toString())).isEqualTo(theirs);
            assertThat(net.network.block(net.network.height()).transactions()).as("reward, parent, child").hasSize(3);
            net.mineUntil("the end of the channel", 30, () -> net.isOver(funding, net.hub()));
            OnChainNetwork.requireNear("the hub", net.hub(), before);
            assertThat(net.hubBooks().get("anchor")).as("two anchors and the child").isGreaterThan(660_000);
        }
    }

    @Test
    void aChannelThatIsClosedTogetherIsOverWhenItIsBuried() throws Exception {
        try (OnChainNetwork net = start()) {
            net.hub().close(net.hubBob, false);
            assertThat(net.hub().pending().getWaitingCloseChannelsCount()).isEqualTo(1);
            net.mine(1);
            net.killHub();
            net.mine(OnChainNetwork.BURIED_DEPTH - 1);
            net.restartHub();
            net.mineUntil("the end of the channel", 3, () -> net.isOver(net.hubBob, net.hub(), net.bobOperator));
            assertThat(net.hub().closed(net.hubBob).orElseThrow().getCloseType())
                    .isEqualTo(ClosureType.COOPERATIVE_CLOSE);
            net.requireWealth(false);
        }
    }

    /**
     * The hub cannot get its HTLC back from bob's commitment, and alice does not have to close for that. The embedded
     * chain can be made as congested as one likes.
     */
    @Test
    void anHtlcThatACongestedChainHoldsBackIsFailedUpstreamInTime() throws Exception {
        try (OnChainNetwork net = new OnChainNetwork(new TestNetwork(folder))) {
            CompletableFuture<PaymentView> payment = net.payHeld();
            int upstreamExpiry = net.expiryAtBob() + DELTA;
            String txid = net.bobOperator.close(net.hubBob, true);
            net.mine(1);
            ChainTransaction commitment = net.atTip(txid);
            net.network.mempoolMinimum(ABSURD_SAT_PER_KVB);
            net.mineTo(upstreamExpiry - FAIL_UPSTREAM_BLOCKS - 1);
            assertThat(payment).isNotDone();
            net.killHub();
            net.mine(1);
            net.restartHub();
            requireOutcome(payment, PaymentStatus.FAILED);
            assertThat(net.network.height()).isEqualTo(upstreamExpiry - FAIL_UPSTREAM_BLOCKS);
            assertThat(net.network.isUnspent(OnChainNetwork.htlcOf(commitment))).as("bob's is still there").isTrue();
            net.requireAliceUntouched();
            net.network.mempoolMinimum(0);
            net.mineUntil("the end of the channel", 60, () -> net.isOver(net.hubBob, net.hub(), net.bobOperator));
            // What is contested and past its deadline costs all of its budget, which is half of it. bob, whose HTLC to
            // carol is as late, pays as much.
            net.requireWealth(false, OnChainNetwork.AMOUNT_SAT / 2);
        }
    }
}
