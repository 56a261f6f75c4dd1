package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import fr.acinq.bitcoin.ByteVector;
import fr.acinq.bitcoin.ScriptWitness;
import fr.acinq.bitcoin.Transaction;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.Interpreter;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * HTLCs of the peer's wait for an interceptor when the channel ends, and so never get an outcome. Nothing was paid for
 * them. Once they have expired he pins them, and shows their preimages in another input of that pin. If the hub, Alice,
 * raced for them, no coin would take back a far larger HTLC, which is his once it has been failed upstream.
 */
class PreimageInAPinTest {
    private static final int EXPIRY = TestNode.HEIGHT + 40;
    private static final int LATER = EXPIRY + 2 * FeePolicy.SECURITY_DELAY;
    private static final int UPSTREAM_LEFT = 75;
    /** The peer chooses for how long nothing that the hub takes on chain can pay fees. */
    private static final int DELAY = 720;
    private static final int ESTIMATE_PER_KW = 2_500;
    private static final long[] HELD_SAT = {660_000, 600_000};
    private static final long[] PIN_SAT = {260_000, 34_000};
    private static final long LARGE_SAT = 4_000_000;
    /** OP_DROP OP_1. */
    private static final Bytes TAKES_ANYTHING = Bytes.fromHex("7551");

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(1, 300_000, true), Records.with(ChannelPolicy.DEFAULT, "toSelfDelay", DELAY));
    private final ChainEnd hub = chained.alice;
    private final Set<Bytes32> pins = new HashSet<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWalletIsNotSpentOnOutbiddingIt(boolean showsPreimage) {
        hold();
        chained.pair.pay(hub.end, 9, LARGE_SAT * 1000, LATER);
        close();
        OutPoint large = output(LARGE_SAT);
        for (int id = 0; id < HELD_SAT.length; id++) {
            pin(output(HELD_SAT[id]), PIN_SAT[id], showsPreimage ? Onions.preimage(id + 1) : Bytes32.ZEROES);
            chained.mine(FeePolicy.SECURITY_DELAY);
        }
        hub.end.node.feeratePerKw = 2 * ESTIMATE_PER_KW;
        ledger.fullBelowPerKw = 3 * ESTIMATE_PER_KW / 2;

        chained.mine(LATER + UPSTREAM_LEFT - ledger.height());

        long feesSat = chained.book.feesSat(hub.end.node);
        assertThat(chained.book.spends(Set.of(large))).as("what takes the large HTLC back; the hub has paid %s sat",
                feesSat).isNotEmpty();
        assertThat(feesSat).as("the hub's fees").isLessThan(30_000);
    }

    private void hold() {
        hub.end.node.relay = new Relay() {
            @Override
            public Choice choose(Htlc.Received htlc, HopPayload.Forward payload, List<ChannelRef> refused, int height) {
                throw new AssertionError("nothing is let go");
            }

            @Override
            public boolean isHolding() {
                return true;
            }
        };
        for (int id = 0; id < HELD_SAT.length; id++) {
            long msat = HELD_SAT[id] * 1000;
            chained.pair.offer(chained.bob.end, id + 1, msat, EXPIRY, Onions.build(id + 1, List.of(
                    Onions.between(hub.end.node, chained.pair.scid, msat, EXPIRY),
                    Onions.last(new TestNode(5), msat, EXPIRY, id + 1))).onion());
        }
    }

    private void close() {
        chained.pair.hold = true;
        hub.end.tell(new Command.ChangeFeerate(ESTIMATE_PER_KW));
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.bob.mute = true;
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        ledger.fullBelowPerKw = ESTIMATE_PER_KW / 2;
        hub.tell(new Command.ForceClose("test"));
        chained.mine(EXPIRY - ledger.height());
    }

    /** @param shown in the witness of the coin that pays for it */
    private void pin(OutPoint output, long feeSat, Bytes32 shown) {
        End peer = chained.bob.end;
        LocalChannelSigner signer = peer.node.signer(peer.ref);
        List<Claim> claims = ChainClaims.of((OnChain) peer.state(), signer).orElseThrow().open().stream()
                .filter(open -> open.outPoint().equals(output)).toList();
        Bytes script = Bytes.fromHex("0020" + Hashes.sha256(TAKES_ANYTHING.toArray()).toHex());
        OutPoint coin = ledger.pay(script, 2 * feeSat, 1).getFirst();
        chained.book.paid(coin, 2 * feeSat, script);
        ClaimTransaction built = (ClaimTransaction) ClaimTransaction.build(new ClaimRequest(claims,
                List.of(new FeeInput(coin, 2 * feeSat, FeeInput.P2WPKH_WITNESS_SIZE)), peer.node.coinScript(), 253,
                Long.MAX_VALUE, feeSat, ClaimRequest.Unconfirmed.NONE));
        List<ByteVector> witness = List.of(new ByteVector(shown.toArray()), new ByteVector(TAKES_ANYTHING.toArray()));
        Bytes pin = Bytes.wrap(Transaction.write(
                Interpreter.parse(built.signed(signer)).updateWitness(1, new ScriptWitness(witness))));
        assertThat(ledger.publish(List.of(pin))).isEmpty();
        pins.add(ChainTransaction.parse(pin).txid());
        ledger.pin(pins);
        hub.tell(new Command.OutputSpentUnconfirmed(output, pin));
    }

    private OutPoint output(long amountSat) {
        return ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().htlcs()
                .values().stream().filter(output -> output.htlc().amountMsat() == amountSat * 1000).findFirst()
                .orElseThrow().outPoint();
    }
}
