package lnhub.protocol.interactivetx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.protocol.channel.kit.CoinSpend;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.DerSignature;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.SpliceTlvs;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.TxAddInput;
import lnhub.protocol.wire.TxAddOutput;
import lnhub.protocol.wire.TxComplete;
import lnhub.protocol.wire.TxConstructionMessage;
import lnhub.protocol.wire.TxRemoveInput;
import lnhub.protocol.wire.TxRemoveOutput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the initiator may send, as its peer judges it (BOLT 2, "Interactive Transaction Construction"). */
class TxNegotiationTest {
    private static final Bytes32 ID = Bytes32.ZEROES;
    private static final long SEQUENCE = 0xFFFFFFFDL;
    private static final long CAPACITY_SAT = 1_000_000;
    private static final long COIN_SAT = 100_000;
    private static final Bytes P2WPKH = Bytes.fromHex("0014" + "22".repeat(20));
    private static final FundingOutput FUNDING = new FundingOutput(new OutPoint(Onions.hash(1), 1), CAPACITY_SAT,
            new TestNode(0).id, new TestNode(1).id);
    /** The initiator takes out 10,000 sat, which pay the fee. */
    private static final TxTerms TERMS = new TxTerms(ID, false, 1_000, 0, 354, FUNDING, FUNDING.scriptPubkey(), 0,
            -10_000);
    private static final TxAddInput SHARED_INPUT = new TxAddInput(ID, 0, Bytes.EMPTY, 1, SEQUENCE,
            SpliceTlvs.ofSharedInput(FUNDING.outPoint().txid()));
    private static final TxAddOutput SHARED_OUTPUT = output(2, CAPACITY_SAT - 10_000, FUNDING.scriptPubkey());
    private static final TxComplete COMPLETE = new TxComplete(ID, TlvStream.EMPTY);

    private static TxAddInput input(long serialId, int coin, Bytes script) {
        return new TxAddInput(ID, serialId, CoinSpend.unsigned(new OutPoint(ID, coin),
                List.of(new TransactionOutput(COIN_SAT, script))), 0, SEQUENCE, TlvStream.EMPTY);
    }

    private static TxAddOutput output(long serialId, long amountSat, Bytes script) {
        return new TxAddOutput(ID, serialId, amountSat, script, TlvStream.EMPTY);
    }

    private static Arguments row(String failure, TxConstructionMessage... messages) {
        return Arguments.of(failure, List.of(messages));
    }

    private static Arguments many(String failure, int count, IntFunction<Stream<TxConstructionMessage>> each) {
        return Arguments.of(failure, Stream.of(Stream.of(SHARED_INPUT, SHARED_OUTPUT),
                IntStream.rangeClosed(2, count + 1).boxed().flatMap(each::apply), Stream.of(COMPLETE))
                .<TxConstructionMessage>flatMap(part -> part).toList());
    }

    static Stream<Arguments> failures() {
        TxAddInput coin = input(4, 1, P2WPKH);
        return Stream.of(
                row("wrong parity", input(5, 1, P2WPKH)),
                row("wrong parity", output(5, 1_000, P2WPKH)),
                row("wrong parity", new TxRemoveInput(ID, 1, TlvStream.EMPTY)),
                row("serial_id 4 is in use", coin, input(4, 2, P2WPKH)),
                row("serial_id 2 is in use", SHARED_OUTPUT, output(2, 1_000, P2WPKH)),
                row("is not in the transaction", new TxRemoveInput(ID, 4, TlvStream.EMPTY)),
                row("is not in the transaction", coin, new TxRemoveOutput(ID, 4, TlvStream.EMPTY)),
                row("replaceability", Records.with(coin, "sequence", SEQUENCE + 1)),
                row("relative lock time", Records.with(coin, "sequence", 1L)),
                row("relative lock time", Records.with(coin, "sequence", 1L << 22 | 0xFFFF)),
                row("relative lock time", Records.with(SHARED_INPUT, "sequence", 144L)),
                row("added twice", coin, input(6, 1, P2WPKH)),
                row("added twice", SHARED_INPUT, Records.with(SHARED_INPUT, "serialId", 4L)),
                row("prevtx: malformed", Records.with(coin, "prevTx", Bytes.fromHex("0200"))),
                row("prevtx has no output 1", Records.with(coin, "prevTxVout", 1L)),
                row("segwit", input(4, 1, Bytes.fromHex("76a914" + "22".repeat(20) + "88ac"))),
                row("is not the funding output", Records.with(SHARED_INPUT, "prevTxVout", 0L)),
                row("is not the funding output", Records.with(SHARED_INPUT, "tlvs", TlvStream.EMPTY)),
                row("must have no prevtx", Records.with(coin, "tlvs", SHARED_INPUT.tlvs())),
                row("below the dust limit", output(4, 353, P2WPKH)),
                row("more than all bitcoin", output(4, UnsignedTransaction.MAX_MONEY_SAT + 1, P2WPKH)),
                row("not standard", output(4, 1_000, Bytes.fromHex("51"))),
                row("the funding input is missing", SHARED_OUTPUT, COMPLETE),
                row("exactly one funding output", SHARED_INPUT, COMPLETE),
                row("exactly one funding output", SHARED_INPUT, Records.with(SHARED_OUTPUT, "amountSat", 989_999L),
                        COMPLETE),
                row("exactly one funding output", SHARED_INPUT, SHARED_OUTPUT,
                        Records.with(SHARED_OUTPUT, "serialId", 4L), COMPLETE),
                row("pays a fee of 500 sat", SHARED_INPUT, SHARED_OUTPUT, output(4, 9_500, P2WPKH), COMPLETE),
                row("pays a fee of -10000 sat", SHARED_INPUT, SHARED_OUTPUT, output(4, 20_000, P2WPKH), COMPLETE),
                many("at most 10 inputs", 11, i -> Stream.of(input(2L * i, i, P2WPKH))),
                many("at most 10 outputs", 11, i -> Stream.of(output(2L * i, 400, P2WPKH))),
                many("4096 inputs or outputs", 4_095,
                        _ -> Stream.of(coin, new TxRemoveInput(ID, 4, TlvStream.EMPTY))),
                many("4096 inputs or outputs", 4_095,
                        _ -> Stream.of(output(4, 400, P2WPKH), new TxRemoveOutput(ID, 4, TlvStream.EMPTY))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("failures")
    void aBrokenRuleFailsTheNegotiation(String failure, List<TxConstructionMessage> messages) {
        assertThatThrownBy(() -> receive(messages)).isInstanceOf(NegotiationFailure.class)
                .hasMessageContaining(failure);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1L << 22, 1L << 31 | 144, SEQUENCE})
    void tenInputsWithoutARelativeLockTimeAndTenOutputsAreAccepted(long sequence) {
        Stream<TxConstructionMessage> own = IntStream.rangeClosed(1, 10).boxed().flatMap(i -> Stream.of(
                Records.with(input(4L * i, i, P2WPKH), "sequence", sequence), output(4L * i + 2, 400, P2WPKH)));

        assertThat(receive(Stream.concat(own, Stream.of(SHARED_INPUT, SHARED_OUTPUT, COMPLETE)).toList()).result())
                .isPresent();
    }

    @Test
    void whatStaysIsOrderedBySerialId() {
        TxNegotiation.Turn last = receive(List.of(input(-2, 1, P2WPKH), input(8, 2, P2WPKH), SHARED_INPUT,
                output(4, 5_000, P2WPKH), SHARED_OUTPUT, new TxRemoveInput(ID, 8, TlvStream.EMPTY), COMPLETE));

        SharedTransaction transaction = last.result().orElseThrow();
        assertThat(last.answer()).isEmpty();
        assertThat(transaction.inputs()).extracting(SharedTransaction.Input::owner)
                .containsExactly(Owner.SHARED, Owner.REMOTE);
        assertThat(transaction.outputs()).extracting(SharedTransaction.Output::owner)
                .containsExactly(Owner.SHARED, Owner.REMOTE);
        assertThat(transaction.feeSat()).isEqualTo(10_000 + COIN_SAT - 5_000);
    }

    static Stream<Arguments> witnesses() {
        Bytes key = Bytes.wrap(new TestNode(0).id.toArray());
        Signature signature = Secp256k1.sign(Onions.hash(1), new TestNode(0).key);
        Bytes all = Bytes.wrap(DerSignature.encode(signature, UnsignedTransaction.SIGHASH_ALL));
        return Stream.of(
                Arguments.of("expected 1 witnesses, got 0", List.of()),
                Arguments.of("malformed", List.of(Bytes.fromHex("0205"))),
                Arguments.of("not standard", List.of(UnsignedTransaction.encodeWitness(List.of(all, all, key)))),
                Arguments.of("SIGHASH_ALL", List.of(UnsignedTransaction.encodeWitness(
                        List.of(Bytes.wrap(DerSignature.encode(signature, 2)), key)))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("witnesses")
    void aBadWitnessIsRefused(String failure, List<Bytes> witnesses) {
        SharedTransaction transaction = receive(List.of(SHARED_INPUT, input(4, 1, P2WPKH), SHARED_OUTPUT, COMPLETE))
                .result().orElseThrow();

        assertThatThrownBy(() -> PeerWitnesses.check(transaction, witnesses)).isInstanceOf(NegotiationFailure.class)
                .hasMessageContaining(failure);
    }

    private static TxNegotiation.Turn receive(List<TxConstructionMessage> messages) {
        TxNegotiation.Turn turn = TxNegotiation.begin(TERMS, Contribution.NONE).receive(messages.getFirst());
        for (TxConstructionMessage message : messages.subList(1, messages.size())) {
            turn = turn.next().receive(message);
        }
        return turn;
    }
}
