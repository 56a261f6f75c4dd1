package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;

/** The hub, Bob, closes by force in calm fees, and the peer pins its HTLCs on that commitment before they expire. */
abstract class PinnedHtlcsFixture {
    static final int FIRST_EXPIRY = TestNode.HEIGHT + 20;
    static final int PER_KW = 2_500;

    final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    ChainedPair chained;
    ChainEnd hub;

    /** @return for payments, which are held */
    Pair openWith(int coins, long coinSat) {
        chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(coins, coinSat, true),
                ChannelPolicy.DEFAULT);
        hub = chained.bob;
        chained.pair.hold = true;
        return chained.pair;
    }

    /** Returns a block before the first expiry. */
    void close() {
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        hub.end.node.feeratePerKw = PER_KW;
        ledger.fullBelowPerKw = PER_KW * 3L / 4;
        hub.tell(new Command.ForceClose("test"));
        chained.mine(FIRST_EXPIRY - 1 - ledger.height());
        assertThat(chained.spender()).as("the commitment").isPresent();
    }

    /**
     * The first so many of the hub's HTLCs, with one transaction.
     *
     * @param shown whether the hub's bitcoind has it too, and not only the miners
     */
    void pin(int firstPayment, int count, long feeSat, boolean shown) {
        IntStream.range(0, count).forEach(id -> chained.alice.tell(new Command.Settle(id,
                new Settlement.Fulfilled(Onions.preimage(firstPayment + id)), Optional.empty())));
        List<OutPoint> outputs = open(Claim.Kind.HTLC_TIMEOUT).stream().map(Claim::outPoint).toList();
        Bytes pin = chained.rival(chained.alice, outputs, 2 * feeSat, feeSat);
        assertThat(ledger.publish(List.of(pin))).isEmpty();
        ledger.pin(Set.of(ChainTransaction.parse(pin).txid()));
        if (shown) {
            outputs.stream().filter(output -> ChainTransaction.parse(pin).inputSpending(output).isPresent())
                    .forEach(output -> hub.tell(new Command.OutputSpentUnconfirmed(output, pin)));
        }
    }

    List<Claim> open(Claim.Kind kind) {
        return ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().open()
                .stream().filter(claim -> claim.kind() == kind).toList();
    }
}
