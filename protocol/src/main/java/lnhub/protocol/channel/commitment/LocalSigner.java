package lnhub.protocol.channel.commitment;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.claims.SigningKey;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.CommitmentKeys;
import lnhub.protocol.transactions.KeyDerivation;
import lnhub.protocol.transactions.PerCommitment;
import lnhub.protocol.units.Bytes32;

/** Signs with keys held in this process. */
public final class LocalSigner implements Signer {
    private final ChannelKeys keys;
    /** Of the commitment that was asked for last; null before. Two threads may both derive it. */
    private PerCommitment.Branch branch;
    /** The point that a revocation announces is needed again for the next commitment_signed. Null before the first. */
    private Numbered latest;

    private record Numbered(long number, PrivateKey secret) {
    }

    public LocalSigner(ChannelKeys keys) {
        this.keys = keys;
    }

    /** Only a new channel asks for them; thousands of others wake up at a start, and five points take time. */
    @Override
    public Basepoints basepoints() {
        return keys.basepoints();
    }

    @Override
    public PublicKey commitmentPoint(long number) {
        return commitmentKey(number).publicKey();
    }

    private PrivateKey commitmentKey(long number) {
        Numbered known = latest;
        if (known == null || known.number != number) {
            known = new Numbered(number, PrivateKey.wrap(commitmentSecret(number).toArray()));
            latest = known;
        }
        return known.secret;
    }

    @Override
    public CommitmentKeys localKeys(long number, Basepoints ours, Basepoints theirs) {
        return CommitmentKeys.byHolder(commitmentKey(number), ours, theirs);
    }

    @Override
    public CommitmentKeys remoteKeys(PublicKey remotePerCommitmentPoint, Basepoints ours, Basepoints theirs) {
        return CommitmentKeys.byOther(remotePerCommitmentPoint, theirs, ours, keys.revocationBase());
    }

    @Override
    public Bytes32 commitmentSecret(long number) {
        return Optional.ofNullable(branch).flatMap(last -> last.secret(number)).orElseGet(() -> {
            PerCommitment.Branch its = new PerCommitment.Branch(keys.commitmentSeed(), number);
            branch = its;
            return its.secret(number).orElseThrow();
        });
    }

    @Override
    public Signature signFunding(Bytes32 sighash) {
        return Secp256k1.sign(sighash, keys.funding());
    }

    @Override
    public Signature signClaim(Bytes32 sighash, SigningKey key) {
        return Secp256k1.sign(sighash, switch (key) {
            case SigningKey.DelayedPayment(PublicKey point) ->
                    KeyDerivation.derivePrivateKey(keys.delayedBase(), point);
            case SigningKey.Htlc(PublicKey point) -> KeyDerivation.derivePrivateKey(keys.htlcBase(), point);
            case SigningKey.Revocation(Bytes32 secret) ->
                    KeyDerivation.revocationPrivateKey(keys.revocationBase(), secret);
            case SigningKey.Payment() -> keys.paymentBase();
            case SigningKey.Funding() -> keys.funding();
        });
    }

    @Override
    public List<Signature> signHtlcs(List<Bytes32> sighashes, PublicKey remotePerCommitmentPoint) {
        if (sighashes.isEmpty()) {
            return List.of();
        }
        PrivateKey key = KeyDerivation.derivePrivateKey(keys.htlcBase(), remotePerCommitmentPoint);
        List<Signature> signatures = new ArrayList<>(sighashes.size());
        for (Bytes32 hash : sighashes) {
            signatures.add(Secp256k1.sign(hash, key));
        }
        return signatures;
    }
}
