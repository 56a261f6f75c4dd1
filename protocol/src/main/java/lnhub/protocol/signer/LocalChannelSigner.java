package lnhub.protocol.signer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.ClaimSigner;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.SigningKey;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.tower.Breach;
import lnhub.protocol.tower.JusticeTransaction;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentKeys;
import lnhub.protocol.transactions.CommitmentTerms;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.FundingScript;
import lnhub.protocol.transactions.HtlcTransaction;
import lnhub.protocol.transactions.KeyDerivation;
import lnhub.protocol.transactions.PerCommitment;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.GossipSigning;

/** Signs for one channel with keys held in this process. It validates nothing: the channel has done that. */
public final class LocalChannelSigner implements ChannelPublicKeys, ClaimSigner {
    private static final SignerAnswer VALIDATED = new SignerAnswer.Signatures(List.of());

    private final ChannelKeys keys;
    /** Of the commitment that was asked for last; null before. Two threads may both derive it. */
    private PerCommitment.Branch branch;
    /** The same of its secret, which keeps its point. */
    private NumberedKey lastKey;

    private record NumberedKey(long number, PrivateKey key) {
    }

    public LocalChannelSigner(ChannelKeys keys) {
        this.keys = keys;
    }

    public List<SignerAnswer> answer(List<SignerRequest> requests) {
        return requests.stream().map(this::answer).toList();
    }

    public ChannelMessage sign(Unsigned.ToPeer message) {
        return message.signed(answer(message.requests()));
    }

    private SignerAnswer answer(SignerRequest request) {
        return switch (request) {
            case SignerRequest.GetKeys _ -> new SignerAnswer.Keys(fundingKey(), basepoints());
            case SignerRequest.GetPoint(long number) -> point(number);
            case SignerRequest.ValidateLocalCommitment _, SignerRequest.ValidateRevocation _ -> VALIDATED;
            case SignerRequest.Approval _ -> VALIDATED;
            case SignerRequest.RevokeLocalCommitment(long number) ->
                    new SignerAnswer.Revocation(commitmentSecret(number), point(number + 2));
            case SignerRequest.SignRemoteCommitment(CommitmentTerms terms, _, PublicKey point) ->
                    signRemote(terms, point);
            case SignerRequest.SignLocalCommitment(CommitmentTerms terms) ->
                    signWithFundingKey(terms.build(commitmentPoint(terms.number())).sighash());
            case SignerRequest.SignClosing(UnsignedTransaction closing, FundingOutput funding) -> signWithFundingKey(
                    closing.sighashAll().sighash(0, FundingScript.witnessScript(funding.localKey(),
                            funding.remoteKey()), funding.capacitySat()));
            case SignerRequest.SignSplice(SharedTransaction splice, FundingOutput funding) ->
                    signWithFundingKey(splice.sharedSighash(funding));
            case SignerRequest.SignAnnouncement(ChannelAnnouncement announcement) ->
                    signWithFundingKey(GossipSigning.signedHash(announcement));
            case SignerRequest.SignClaim(UnsignedTransaction transaction, List<Claim> claims, _) ->
                    signClaims(transaction, claims);
            case SignerRequest.SignJustice(Breach breach, Bytes script, long feeratePerKw) ->
                    new SignerAnswer.Signatures(JusticeTransaction.of(breach.withoutOurOutput(), script, feeratePerKw)
                            .map(justice -> signClaim(justice, 0)).stream().toList());
        };
    }

    @Override
    public PublicKey fundingKey() {
        return keys.funding().publicKey();
    }

    @Override
    public Basepoints basepoints() {
        return keys.basepoints();
    }

    @Override
    public PublicKey commitmentPoint(long number) {
        return perCommitmentKey(number).publicKey();
    }

    private PrivateKey perCommitmentKey(long number) {
        NumberedKey known = lastKey;
        if (known == null || known.number != number) {
            known = new NumberedKey(number, PrivateKey.wrap(commitmentSecret(number).toArray()));
            lastKey = known;
        }
        return known.key;
    }

    /** Faster than with public keys alone. @throws IllegalArgumentException if there can be no such commitment */
    public boolean isSignedByPeer(SignerRequest.ValidateLocalCommitment request) {
        CommitmentTerms terms = request.terms();
        return request.isSigned(Commitment.build(terms.params(), CommitmentKeys.byHolder(
                perCommitmentKey(terms.number()), terms.holder(), terms.other()), terms.number(), terms.spec()));
    }

    private SignerAnswer.Point point(long number) {
        return new SignerAnswer.Point(number, commitmentPoint(number));
    }

    /** The secret of {@link #commitmentPoint}: handing it over revokes that commitment. */
    public Bytes32 commitmentSecret(long number) {
        return Optional.ofNullable(branch).flatMap(last -> last.secret(number)).orElseGet(() -> {
            PerCommitment.Branch its = new PerCommitment.Branch(keys.commitmentSeed(), number);
            branch = its;
            return its.secret(number).orElseThrow();
        });
    }

    private SignerAnswer signRemote(CommitmentTerms terms, PublicKey point) {
        Commitment commitment = Commitment.build(terms.params(),
                CommitmentKeys.byOther(point, terms.holder(), terms.other(), keys.revocationBase()), terms.number(),
                terms.spec());
        List<HtlcTransaction> htlcs = commitment.htlcTransactions();
        List<Signature> signatures = new ArrayList<>(1 + htlcs.size());
        signatures.add(Secp256k1.sign(commitment.sighash(), keys.funding()));
        if (!htlcs.isEmpty()) {
            PrivateKey key = KeyDerivation.derivePrivateKey(keys.htlcBase(), point);
            htlcs.forEach(htlc -> signatures.add(Secp256k1.sign(htlc.otherSighash(), key)));
        }
        return new SignerAnswer.Signatures(signatures);
    }

    private SignerAnswer signWithFundingKey(Bytes32 hash) {
        return new SignerAnswer.Signatures(List.of(Secp256k1.sign(hash, keys.funding())));
    }

    private SignerAnswer signClaims(UnsignedTransaction transaction, List<Claim> claims) {
        UnsignedTransaction.SighashCache sighashes = transaction.sighashAll();
        return new SignerAnswer.Signatures(IntStream.range(0, claims.size())
                .filter(input -> claims.get(input).needsSignature()).mapToObj(input -> sign(sighashes.sighash(input,
                        claims.get(input).scriptCode(), claims.get(input).amountSat()), claims.get(input).key()))
                .toList());
    }

    @Override
    public Signature signClaim(ClaimTransaction transaction, int input) {
        return sign(transaction.sighash(input), transaction.claims().get(input).key());
    }

    private Signature sign(Bytes32 sighash, SigningKey key) {
        return Secp256k1.sign(sighash, switch (key) {
            case SigningKey.DelayedPayment(PublicKey point) ->
                    KeyDerivation.derivePrivateKey(keys.delayedBase(), point);
            case SigningKey.Htlc(PublicKey point) -> KeyDerivation.derivePrivateKey(keys.htlcBase(), point);
            case SigningKey.Revocation(Bytes32 secret) ->
                    KeyDerivation.revocationPrivateKey(keys.revocationBase(), secret);
            case SigningKey.Payment() -> keys.paymentBase();
            case SigningKey.Funding() -> keys.funding();
            case SigningKey.None() -> throw new IllegalArgumentException("the shared anchor takes no signature");
        });
    }
}
