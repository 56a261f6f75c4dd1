package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.node.bitcoind.TestMoney;
import lnhub.node.config.Networks;
import lnhub.node.sandbox.processes.BitcoindBinary;
import lnhub.node.seed.Passphrase;
import lnhub.node.signersetup.SignerFolder;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.HtlcTransaction;
import lnhub.protocol.transactions.KeyDerivation;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** While no process of the hub runs, the signer alone punishes a breach with HTLCs, on a real bitcoind. */
@Tag("proof")
@Timeout(1_800)
class SignerGuardIT {

    private static final long CAPACITY_SAT = 2_000_000;
    private static final int DELAY = 40;
    private static final String SETTINGS = "channel { to-self-delay = " + DELAY + ", buried-depth = 3 }";
    private static final long SECOND_STAGE_SAT = 110_000;
    private static final long TO_CHEAT_SAT = 120_000;
    private static final long FROM_CHEAT_SAT = 130_000;
    /** The commitment's fee and anchors, and the penalties' fees. */
    private static final long FEES_SAT = 20_000;

    @TempDir
    private Path folder;
    private HubNode hub;
    private HubNode cheat;

    /** Who has the keys while the commitment is revoked. */
    enum Revoked { WITH_THE_SIGNER, BEFORE_THE_ADOPTION }

    @ParameterizedTest
    @EnumSource
    void allOutputsOfARevokedCommitmentComeToTheWallet(Revoked when) throws Exception {
        Optional<Path> binary = BitcoindBinary.find();
        Assumptions.assumeTrue(binary.isPresent(), BitcoindBinary.HOW_TO_GET_ONE);
        try (TestNetwork network = TestNetwork.onBitcoind(folder, binary.get());
                LiveChain bitcoind = network.bitcoind();
                SignerOperator signer = new SignerOperator(network, "signer")) {
            Path settings = when == Revoked.WITH_THE_SIGNER ? signer.init(SETTINGS)
                    : network.configure("hub", SETTINGS);
            if (when == Revoked.WITH_THE_SIGNER) {
                signer.set("min-to-self-delay = " + DELAY);
                signer.start();
            }
            open(network, settings);
            Commitments old = revokeOneWithHtlcs();
            if (when == Revoked.BEFORE_THE_ADOPTION) {
                fillAChunkOfRevokedHtlcs();
            }
            network.stop(hub);
            network.stop(cheat);

            ChannelKeys keys = new SignerFolder(network.folder("cheat"))
                    .keys(Passphrase.of(Optional.empty()), Networks.REGTEST).channelKeys(old.params().ref());
            ChainTransaction breach = ChainTransaction.parse(Signed.localCommitment(old, new LocalChannelSigner(keys)));
            ChainTransaction secondStage = ChainTransaction.parse(secondStage(old, keys));
            // Past the mempool, since the second stage pays no fee.
            bitcoind.call("generateblock", TestMoney.ELSEWHERE, List.of(breach.raw().toHex()));
            bitcoind.call("generateblock", TestMoney.ELSEWHERE, List.of(secondStage.raw().toHex()));
            network.mine(4);
            if (when == Revoked.BEFORE_THE_ADOPTION) {
                SignerOperator.succeed(signer.adopt(settings, ""));
                signer.start();
            }

            List<OutPoint> stolen = List.of(output(breach, TO_CHEAT_SAT), output(breach, FROM_CHEAT_SAT),
                    output(breach, cheatsBalanceSat(breach)), secondStage.outPoint(0));
            signer.mine(1);
            assertThat(stolen).as("the hub has its time first").allMatch(network::isUnspent);
            signer.mine(DELAY / 4 - 4);
            Await.until("the penalties", () -> stolen.stream().noneMatch(network::isUnspent));
            signer.mine(3);
            assertThat(signer.status().path("stopped").asBoolean()).isFalse();
            assertThat(signer.status().at("/budget/used_sat").asLong()).isZero();

            // Without the signer the hub can claim nothing: its wallet has the penalties only.
            signer.stop();
            long expectedSat = CAPACITY_SAT / 2 + SECOND_STAGE_SAT + TO_CHEAT_SAT;
            try (Operator operator = new Operator(network.start(settings).client())) {
                Await.until("the wallet to see them", () -> operator.balance().getConfirmedBalance() > 0
                        && operator.totalSat() > expectedSat - FEES_SAT);
                assertThat(operator.totalSat()).isLessThan(expectedSat);
            }
        }
    }

    private void open(TestNetwork network, Path settings) {
        hub = network.start(settings);
        cheat = network.start(network.configure("cheat", SETTINGS));
        network.fund(cheat, 1);
        network.connect(cheat, hub.nodeId(), hub.lightningAddress());
        network.open(cheat, hub.nodeId(), CAPACITY_SAT, CAPACITY_SAT * 500);
        network.mine(TestNetwork.DEPTH);
        network.awaitUsable(hub, 1);
        network.awaitUsable(cheat, 1);
    }

    /** @return the cheat's side while it had them all */
    private Commitments revokeOneWithHtlcs() {
        hold(hub, cheat, SECOND_STAGE_SAT);
        hold(hub, cheat, TO_CHEAT_SAT);
        hold(cheat, hub, FROM_CHEAT_SAT);
        Commitments old = Await.value("the HTLCs to be committed", () -> Balances.of(cheat).channels().values().stream()
                .filter(all -> all.funding().htlcSignatures().size() == 3).findFirst());
        new Cli(cheat).ask("cancelinvoice " + hash(SECOND_STAGE_SAT));
        new Cli(cheat).ask("cancelinvoice " + hash(TO_CHEAT_SAT));
        new Cli(hub).ask("cancelinvoice " + hash(FROM_CHEAT_SAT));
        awaitRest();
        return old;
    }

    private void hold(HubNode payer, HubNode payee, long sat) {
        Cli cli = new Cli(payee);
        TestPayments.pay(payer, cli.ask("addholdinvoice " + hash(sat) + " " + sat).path("payment_request").asText(),
                600_000);
        Await.until("the HTLC to be held",
                () -> cli.ask("lookupinvoice " + hash(sat)).path("state").asText().equals("ACCEPTED"));
    }

    /** So that the breach's HTLCs leave the channel's state for the table. */
    private void fillAChunkOfRevokedHtlcs() {
        for (int i = 0; i < RevokedQueue.CHUNK; i++) {
            TestPayments.requirePaid(cheat, hub, 2_000_000, List.of());
        }
        awaitRest();
        Await.until("the chunk to be stored",
                () -> Balances.live(hub).iterator().next().funded().debts().revoked().stored() > 0);
    }

    private void awaitRest() {
        Await.until("rest", () -> Balances.of(hub).atRest() && Balances.of(cheat).atRest());
    }

    private static Bytes32 preimage(long sat) {
        return Hashes.sha256(Long.toString(sat).getBytes(StandardCharsets.US_ASCII));
    }

    private static Bytes32 hash(long sat) {
        return Hashes.sha256(preimage(sat).toArray());
    }

    private static Bytes secondStage(Commitments old, ChannelKeys keys) {
        LocalChannelSigner signer = new LocalChannelSigner(keys);
        List<HtlcTransaction> all = CommitmentTransactions.local(old, signer, old.localNumber(), View.LOCAL)
                .htlcTransactions();
        int index = IntStream.range(0, all.size()).filter(i -> all.get(i).amountSat() == SECOND_STAGE_SAT).findFirst()
                .orElseThrow();
        PrivateKey key = KeyDerivation.derivePrivateKey(keys.htlcBase(), signer.commitmentPoint(old.localNumber()));
        return all.get(index).signedSuccess(Secp256k1.sign(all.get(index).holderSighash(), key),
                old.funding().htlcSignatures().get(index), preimage(SECOND_STAGE_SAT));
    }

    /** The largest output, since the hub has offered more than the cheat has. */
    private static long cheatsBalanceSat(ChainTransaction breach) {
        return breach.outputs().stream().mapToLong(TransactionOutput::amountSat).max().orElseThrow();
    }

    private static OutPoint output(ChainTransaction transaction, long sat) {
        return IntStream.range(0, transaction.outputs().size())
                .filter(i -> transaction.outputs().get(i).amountSat() == sat).mapToObj(transaction::outPoint)
                .findFirst().orElseThrow();
    }
}
