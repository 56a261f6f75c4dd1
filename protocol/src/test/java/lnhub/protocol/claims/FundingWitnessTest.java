package lnhub.protocol.claims;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.DerSignature;
import lnhub.protocol.transactions.FundingScript;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.crypto.ECKey;
import org.junit.jupiter.api.Test;

class FundingWitnessTest {
    private static final PrivateKey OURS = PrivateKey.wrap(Hashes.sha256(new byte[1]).toArray());
    private static final PrivateKey THEIRS = PrivateKey.wrap(Hashes.sha256(new byte[2]).toArray());
    private static final Bytes SCRIPT = FundingScript.witnessScript(OURS.publicKey(), THEIRS.publicKey());
    private static final long CAPACITY_SAT = 100_000;
    private static final int P2WPKH = 22;

    /** Among so many some have an r or an s that is short. A miner may take the other s. */
    @Test
    void eachSignatureOfOursIsKnownWithEitherS() {
        for (int lockTime = 0; lockTime < 1_000; lockTime++) {
            Signature low = sign(lockTime, OURS);
            BigInteger s = ECKey.ecDomainParameters().getN().subtract(new BigInteger(low.toHex().substring(64), 16));
            Signature high = Signature.fromHex(low.toHex().substring(0, 64) + s.toString(16));
            assertThat(isOurs(spend(lockTime, der(low), P2WPKH))).isTrue();
            assertThat(isOurs(spend(lockTime, der(high), P2WPKH))).isTrue();
        }
    }

    @Test
    void nothingElseIs() {
        Bytes good = der(sign(0, OURS));
        assertThat(isOurs(spend(0, der(sign(0, THEIRS)), P2WPKH))).isFalse();
        assertThat(isOurs(spend(1, good, P2WPKH))).isFalse();
        assertThat(isOurs(spend(0, good, 300))).isFalse();
        assertThat(isOurs(spend(0, der(Signature.fromHex("ff".repeat(64))), P2WPKH))).isFalse();
        for (int at = 0; at < good.length() - 1; at++) {
            assertThat(isOurs(spend(0, good.slice(0, at), P2WPKH))).isFalse();
            for (int bit = 0; bit < 8; bit++) {
                byte[] changed = good.toArray();
                changed[at] ^= (byte) (1 << bit);
                assertThat(isOurs(spend(0, Bytes.wrap(changed), P2WPKH))).isFalse();
            }
        }
    }

    private static boolean isOurs(ChainTransaction spend) {
        return FundingWitness.hasOurSignature(spend, OURS.publicKey(), THEIRS.publicKey(), CAPACITY_SAT);
    }

    private static Signature sign(int lockTime, PrivateKey key) {
        return Secp256k1.sign(spend(lockTime, Bytes.EMPTY, P2WPKH).unsigned().sighashAll()
                .sighash(0, SCRIPT, CAPACITY_SAT), key);
    }

    private static Bytes der(Signature signature) {
        return Bytes.wrap(DerSignature.encode(signature, UnsignedTransaction.SIGHASH_ALL));
    }

    private static ChainTransaction spend(int lockTime, Bytes signature, int scriptBytes) {
        ChainTransaction.Input input = new ChainTransaction.Input(new OutPoint(Bytes32.ZEROES, 0), 0,
                List.of(Bytes.EMPTY, signature, signature, SCRIPT));
        return new ChainTransaction(Bytes32.ZEROES, 2, List.of(input),
                List.of(new TransactionOutput(1_000, Bytes.wrap(new byte[scriptBytes]))), lockTime, Bytes.EMPTY);
    }
}
