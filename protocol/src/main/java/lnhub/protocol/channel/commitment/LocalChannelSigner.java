package lnhub.protocol.channel.commitment;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.SigningKey;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentKeys;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.HtlcTransaction;
import lnhub.protocol.transactions.KeyDerivation;
import lnhub.protocol.transactions.PerCommitment;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.GossipSigning;

/** Signs with keys held in this process. */
public final class LocalChannelSigner implements ChannelSigner {
    private final ChannelKeys keys;
    /** Of the commitment that was asked for last; null before. Two threads may both derive it. */
    private PerCommitment.Branch branch;
    /** The point that a revocation announces is needed again for the next commitment_signed. Null before the first. */
    private Numbered latest;

    private record Numbered(long number, PrivateKey secret) {
    }

    public LocalChannelSigner(ChannelKeys keys) {
        this.keys = keys;
    }

    @Override
    public PublicKey fundingKey() {
        return keys.funding().publicKey();
    }

    /** Only a new channel asks for them; thousands of others wake up at a start, and four points take time. */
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
    public CommitmentSignatures signRemoteCommitment(Commitment commitment) {
        List<HtlcTransaction> htlcs = commitment.htlcTransactions();
        List<Signature> signatures = new ArrayList<>(htlcs.size());
        if (!htlcs.isEmpty()) {
            PrivateKey key = KeyDerivation.derivePrivateKey(keys.htlcBase(), commitment.perCommitmentPoint());
            htlcs.forEach(htlc -> signatures.add(Secp256k1.sign(htlc.otherSighash(), key)));
        }
        return new CommitmentSignatures(Secp256k1.sign(commitment.sighash(), keys.funding()), signatures);
    }

    @Override
    public Signature signLocalCommitment(Commitment commitment) {
        return Secp256k1.sign(commitment.sighash(), keys.funding());
    }

    @Override
    public Signature signClosing(ClosingTransaction closing) {
        return Secp256k1.sign(closing.sighash(), keys.funding());
    }

    @Override
    public Signature signSplice(SharedTransaction splice, FundingOutput funding) {
        return Secp256k1.sign(splice.sharedSighash(funding), keys.funding());
    }

    @Override
    public Signature signAnnouncement(ChannelAnnouncement announcement) {
        return Secp256k1.sign(GossipSigning.signedHash(announcement), keys.funding());
    }

    @Override
    public Signature signClaim(ClaimTransaction transaction, int input) {
        return Secp256k1.sign(transaction.sighash(input), switch (transaction.claims().get(input).key()) {
            case SigningKey.DelayedPayment(PublicKey point) ->
                    KeyDerivation.derivePrivateKey(keys.delayedBase(), point);
            case SigningKey.Htlc(PublicKey point) -> KeyDerivation.derivePrivateKey(keys.htlcBase(), point);
            case SigningKey.Revocation(Bytes32 secret) ->
                    KeyDerivation.revocationPrivateKey(keys.revocationBase(), secret);
            case SigningKey.Payment() -> keys.paymentBase();
            case SigningKey.Funding() -> keys.funding();
            case SigningKey.None() -> throw new IllegalArgumentException("input " + input + " takes no signature");
        });
    }
}
