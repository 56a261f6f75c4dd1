package lnhub.protocol.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import lnhub.protocol.BoltVectors;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The vectors of zero_fee_commitments (BOLT 3, zero-fee-commitments-test.json), byte for byte. */
@EnabledIf(BoltVectors.EXPECTED)
class ZeroFeeVectorsTest {
    private static final String FILE = "bolt03/zero-fee-commitments-test.json";

    private final JsonNode common = BoltVectors.read(FILE);
    private final PublicKey point = BoltVectors.point(common.get("per_commitment_point"));

    static Stream<Named<JsonNode>> vectors() {
        return elements(BoltVectors.read(FILE).path("tests")).map(test -> Named.of(test.get("name").asText(), test));
    }

    @Test
    void allVectorsAreThere() {
        assertThat(vectors()).hasSize(11);
    }

    @ParameterizedTest
    @MethodSource("vectors")
    void commitmentAndHtlcTransactionsMatch(JsonNode vector) {
        Commitment commitment = commitment(vector);

        assertThat(commitment.signedTransaction(Secp256k1.sign(commitment.sighash(), secret("local_funding_priv")),
                Secp256k1.sign(commitment.sighash(), secret("remote_funding_priv"))).toHex())
                .isEqualTo(vector.get("signed_commit_tx").asText());
        assertThat(signedHtlcs(commitment, false)).isEqualTo(texts(vector.path("signed_htlc_success_txs")));
        assertThat(signedHtlcs(commitment, true)).isEqualTo(texts(vector.path("signed_htlc_timeout_txs")));
    }

    private Commitment commitment(JsonNode vector) {
        PublicKey revocation = BoltVectors.point(common.get("revocation_basepoint"));
        // A commitment has the holder's delayed key and the other side's revocation key only.
        PublicKey delayed = key("local_delayed_payment_basepoint_secret");
        Basepoints local = new Basepoints(revocation, key("local_payment_basepoint_secret"), delayed,
                key("local_htlc_basepoint_secret"));
        Basepoints remote = new Basepoints(revocation, key("remote_payment_basepoint_secret"), delayed,
                key("remote_htlc_basepoint_secret"));
        OutPoint funding = new OutPoint(Bytes32.fromHex(common.get("funding_txid").asText()).reversed(),
                common.get("funding_index").asInt());
        CommitmentParams params = new CommitmentParams(CommitmentFormat.ZERO_FEE, funding,
                common.get("funding_amount_satoshis").asLong(), key("local_funding_priv"), key("remote_funding_priv"),
                true, vector.get("dust_limit_satoshis").asLong(), common.get("to_self_delay").asInt(),
                local.payment(), remote.payment());
        CommitmentSpec spec = new CommitmentSpec(vector.get("to_local_msat").asLong(),
                vector.get("to_remote_msat").asLong(), 0,
                Stream.concat(htlcs(vector.path("incoming_htlcs"), false), htlcs(vector.path("outgoing_htlcs"), true))
                        .toList());
        return Commitment.build(params, CommitmentKeys.derive(point, local, remote),
                common.get("commitment_number").asLong(), spec);
    }

    private static Stream<CommitmentHtlc> htlcs(JsonNode list, boolean offered) {
        return elements(list).map(htlc -> new CommitmentHtlc(offered, htlc.get("id").asLong(),
                htlc.get("amount_msat").asLong(), Bytes32.fromHex(htlc.get("payment_hash").asText()),
                htlc.get("cltv_expiry").asLong()));
    }

    private List<String> signedHtlcs(Commitment commitment, boolean offered) {
        return commitment.htlcTransactions().stream().filter(htlc -> htlc.htlc().offeredByHolder() == offered)
                .map(this::signed).map(Bytes::toHex).toList();
    }

    private Bytes signed(HtlcTransaction htlc) {
        Signature holder = Secp256k1.sign(htlc.holderSighash(),
                KeyDerivation.derivePrivateKey(secret("local_htlc_basepoint_secret"), point));
        Signature other = Secp256k1.sign(htlc.otherSighash(),
                KeyDerivation.derivePrivateKey(secret("remote_htlc_basepoint_secret"), point));
        return htlc.htlc().offeredByHolder() ? htlc.signedTimeout(holder, other) : htlc.signedSuccess(holder, other,
                Bytes32.fromHex(common.get("payment_hash_to_preimage").get(htlc.htlc().paymentHash().toHex())
                        .asText()));
    }

    private PrivateKey secret(String name) {
        return BoltVectors.secret(common.get(name));
    }

    private PublicKey key(String name) {
        return secret(name).publicKey();
    }

    private static List<String> texts(JsonNode list) {
        return elements(list).map(JsonNode::asText).toList();
    }

    private static Stream<JsonNode> elements(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false);
    }
}
