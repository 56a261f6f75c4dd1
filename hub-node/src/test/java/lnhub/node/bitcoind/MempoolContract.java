package lnhub.node.bitcoind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import fr.acinq.bitcoin.ByteVector;
import fr.acinq.bitcoin.ScriptWitness;
import fr.acinq.bitcoin.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Published.Cause;
import lnhub.actors.chain.Unspent;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;

/** How every chain backend publishes transactions, and what it knows of them. */
abstract class MempoolContract extends ChainFixture {
    private Optional<Published.Rejected> refusal(Transaction tx) throws Exception {
        return get(chain.refusal(TestMoney.raw(tx)));
    }

    /** And says so when it is only asked. */
    private void rejects(Transaction tx, Cause cause) throws Exception {
        assertThat(refusal(tx)).hasValueSatisfying(
                refused -> assertThat(refused.cause()).as(refused.reason()).isEqualTo(cause));
        assertThat(publish(tx)).isInstanceOfSatisfying(Published.Rejected.class,
                rejected -> assertThat(rejected.cause()).as(rejected.reason()).isEqualTo(cause));
    }

    @Test
    void publishesAndSaysWhatBecameOfIt() throws Exception {
        Transaction tx = spendReward(1_000);
        assertThat(refusal(tx)).isEmpty();
        assertThat(get(chain.spendableOutput(TestMoney.outPoint(tx, 0)))).as("after it was only asked about").isEmpty();
        assertThat(publish(tx)).isInstanceOf(Published.Accepted.class);
        assertThat(refusal(tx)).isEmpty();
        assertThat(publish(tx)).isInstanceOf(Published.Accepted.class);
        rejects(spendReward(1_001), Cause.FEE_TOO_LOW);
        mine(1);
        assertThat(refusal(tx)).isEmpty();
        assertThat(publish(tx)).isInstanceOf(Published.AlreadyConfirmed.class);
        rejects(spendReward(9_000), Cause.INPUTS_MISSING_OR_SPENT);
    }

    @Test
    void tellsWhatInTheMempoolSpendsAnOutput() throws Exception {
        Set<OutPoint> outputs = Set.of(TestMoney.outPoint(reward, 0), new OutPoint(Bytes32.ZEROES, 7));
        assertThat(get(chain.unconfirmedSpends(outputs))).isEmpty();
        Transaction tx = spendReward(1_000);
        assertThat(publish(tx)).isInstanceOf(Published.Accepted.class);
        assertThat(get(chain.unconfirmedSpends(outputs))).extracting(ChainTransaction::raw)
                .containsExactly(TestMoney.raw(tx));
        assertThat(get(chain.unconfirmedSpends(Set.of()))).isEmpty();
        mine(1);
        assertThat(get(chain.unconfirmedSpends(outputs))).as("what a block has").isEmpty();
    }

    @Test
    void tellsTheFeeOfATransactionInABlock() throws Exception {
        Transaction tx = spendReward(1_234);
        publish(tx);
        Bytes32 before = tip().hash();
        Bytes32 block = mine(1);
        assertThat(get(chain.minedFeeSat(TestMoney.txid(tx), block))).contains(1_234L);
        assertThat(get(chain.minedFeeSat(TestMoney.txid(tx), before))).isEmpty();
    }

    @Test
    void saysWhyATransactionIsRejected() throws Exception {
        Transaction good = spendReward(1_000);
        ByteVector signature = good.txIn.getFirst().witness.stack.getFirst();
        ByteVector corrupt = signature.update(20, (byte) (signature.get(20) ^ 1));
        rejects(good.updateWitness(0, new ScriptWitness(
                List.of(corrupt, good.txIn.getFirst().witness.stack.getLast()))), Cause.INVALID);
        rejects(spendReward(-1), Cause.INVALID);
        rejects(spendReward(1), Cause.FEE_TOO_LOW);
        rejects(TestMoney.spend(good, TestMoney.pay(10_000)), Cause.INPUTS_MISSING_OR_SPENT);
        Transaction young = TestMoney.of(block(tip().height()).transactions().getFirst());
        rejects(TestMoney.spend(young, TestMoney.pay(10_000)), Cause.NOT_YET_FINAL);
        rejects(TestMoney.sign(TestMoney.unsigned(2, tip().height() + 5L, 0, reward, TestMoney.pay(10_000)), reward),
                Cause.NOT_YET_FINAL);
        assertThat(get(chain.publish(Bytes.fromHex("0200"))))
                .isInstanceOf(Published.Rejected.class);
        assertThat(get(chain.refusal(Bytes.fromHex("0200")))).isPresent();
    }

    @Test
    void findsUnspentOutputs() throws Exception {
        Transaction tx = spendReward(1_000);
        OutPoint output = TestMoney.outPoint(tx, 0);
        OutPoint spent = TestMoney.outPoint(reward, 0);
        assertThat(get(chain.unspentOutput(output))).isEmpty();
        publish(tx);
        assertThat(get(chain.unspentOutput(output))).isEmpty();
        assertThat(get(chain.unspentOutput(spent))).isPresent();
        assertThat(get(chain.spendableOutput(spent))).isEmpty();
        assertThat(get(chain.spendableOutput(output))).contains(
                new Unspent(output, rewardSat() - 1_000, TestMoney.SCRIPT, 0, 0));
        mine(3);
        int height = tip().height() - 2;
        Unspent confirmed = new Unspent(output, rewardSat() - 1_000, TestMoney.SCRIPT, height, 3);
        assertThat(get(chain.unspentOutput(output))).contains(confirmed);
        assertThat(get(chain.spendableOutput(output))).contains(confirmed);
        assertThat(get(chain.unspentOutput(spent))).isEmpty();
        assertThat(get(chain.unspentOutput(ShortChannelId.of(height, 1, 0)))).contains(confirmed);
        assertThat(get(chain.unspentOutput(ShortChannelId.of(rewardHeight, 0, 0)))).isEmpty();
        assertThat(get(chain.unspentOutput(ShortChannelId.of(height, 1, 7)))).isEmpty();
        assertThat(get(chain.unspentOutput(ShortChannelId.of(height, 2, 0)))).isEmpty();
        assertThat(get(chain.unspentOutput(ShortChannelId.of(height + 1_000, 0, 0)))).isEmpty();
    }

    @Test
    void takesTransactionsBackWhenTheirBlockIsAbandonedAndForgetsWhatCannotBe() throws Exception {
        Transaction tx = spendReward(1_000);
        OutPoint output = TestMoney.outPoint(tx, 0);
        publish(tx);
        Bytes32 abandoned = mine(1);
        Transaction late = TestMoney.spend(
                TestMoney.of(block(rewardHeight + 1).transactions().getFirst()), TestMoney.pay(10_000));
        assertThat(publish(late)).isInstanceOf(Published.Accepted.class);
        judge("invalidateblock", abandoned);
        assertThat(get(chain.unspentOutput(output))).isEmpty();
        assertThat(get(chain.spendableOutput(output))).hasValueSatisfying(
                found -> assertThat(found.confirmations()).isZero());
        rejects(late, Cause.NOT_YET_FINAL);
        judge("reconsiderblock", abandoned);
        assertThat(tip().hash()).isEqualTo(abandoned);
        assertThat(get(chain.unspentOutput(output))).isPresent();
        assertThat(publish(late)).isInstanceOf(Published.Accepted.class);
    }

    @Test
    void holdsRelativeLocksAndReplacesByFee() throws Exception {
        Transaction first = spendReward(1_000);
        publish(first);
        Transaction better = spendReward(5_000);
        assertThat(publish(better)).isInstanceOf(Published.Accepted.class);
        assertThat(get(chain.spendableOutput(TestMoney.outPoint(first, 0)))).isEmpty();
        rejects(first, Cause.FEE_TOO_LOW);
        mine(1);
        Transaction locked = TestMoney.sign(
                TestMoney.unsigned(2, 0, 3, better, TestMoney.pay(rewardSat() - 9_000)), better);
        rejects(locked, Cause.NOT_YET_FINAL);
        mine(2);
        assertThat(publish(locked)).isInstanceOf(Published.Accepted.class);
    }

    /** bitcoind by itself refuses what pays more than 0.1 bitcoin per 1000 virtual bytes. */
    @Test
    void publishesAtAnyFeeRate() throws Exception {
        Transaction generous = TestMoney.spend(reward, TestMoney.pay(10_000));
        failsWith(RpcError.INPUTS_MISSING, "sendrawtransaction", TestMoney.raw(generous).toHex());
        assertThat(publish(generous)).isInstanceOf(Published.Accepted.class);
    }

    @Test
    void refusesWhatIsNotStandard() throws Exception {
        rejects(TestMoney.spend(reward, TestMoney.pay(100), TestMoney.pay(rewardSat() - 2_000)), Cause.INVALID);
        rejects(TestMoney.spend(reward, TestMoney.pay(rewardSat() - 2_000, Bytes.fromHex("51"))), Cause.INVALID);
        rejects(TestMoney.sign(TestMoney.unsigned(0, 0, TestMoney.FINAL, reward, TestMoney.pay(rewardSat() - 2_000)),
                reward), Cause.INVALID);
    }

    /** What the client tells apart by number must have the same number on both sides. */
    @Test
    void answersErrorsWithBitcoindsCodes() {
        String unknown = "77".repeat(32);
        failsWith(RpcError.METHOD_NOT_FOUND, "getnothing");
        failsWith(RpcError.INVALID_ADDRESS_OR_KEY, "getblock", unknown, 0);
        failsWith(RpcError.INVALID_ADDRESS_OR_KEY, "getblockheader", unknown);
        failsWith(RpcError.INVALID_ADDRESS_OR_KEY, "getrawtransaction", unknown);
        failsWith(RpcError.INVALID_PARAMETER, "getblockhash", 10_000_000);
        failsWith(RpcError.INVALID_PARAMETER, "getblockhash", -1);
        failsWith(RpcError.INVALID_PARAMETER, "getblock", "beef");
        failsWith(RpcError.INVALID_ADDRESS_OR_KEY, "invalidateblock", unknown);
        failsWith(RpcError.DESERIALIZATION, "sendrawtransaction", "0200");
        failsWith(RpcError.DESERIALIZATION, "sendrawtransaction", TestMoney.raw(spendReward(1_000)).toHex() + "00");
        failsWith(RpcError.INVALID_ADDRESS_OR_KEY, "generatetoaddress", 1, "nobody");
        failsWith(RpcError.INVALID_PARAMETER, "estimatesmartfee", 0);
        failsWith(RpcError.INVALID_PARAMETER, "estimatesmartfee", 1_009);
        failsWith(RpcError.TYPE, "getblockhash", "seven");
    }

    private void failsWith(int code, String method, Object... params) {
        assertThatThrownBy(() -> rpc.call(method, params)).as(method + List.of(params))
                .isInstanceOfSatisfying(RpcError.class, error -> assertThat(error.code()).isEqualTo(code));
    }

    @Test
    void hasFeeRates() throws Exception {
        FeeRates rates = get(chain.feeRates());
        assertThat(rates.within(1)).isGreaterThanOrEqualTo(FeeRates.FLOOR_PER_KW);
        assertThat(rates.within(2)).isGreaterThanOrEqualTo(rates.within(1_008));
        assertThat(rates.minimumPerKw()).isGreaterThan(0);
    }

    @Test
    void hintsAtTheMempool() throws Exception {
        Recording told = new Recording();
        chain.subscribe(tip().height(), told);
        Transaction tx = spendReward(1_000);
        publish(tx);
        var seen = Recording.next(told.transactions);
        assertThat(seen.txid()).isEqualTo(TestMoney.txid(tx));
        assertThat(seen.inputs().getFirst().outPoint()).isEqualTo(TestMoney.outPoint(reward, 0));
        assertThat(seen.inputs().getFirst().witness()).hasSize(2);
        assertThat(seen.raw()).isEqualTo(TestMoney.raw(tx));
    }
}
