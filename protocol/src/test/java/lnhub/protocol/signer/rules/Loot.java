package lnhub.protocol.signer.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.InputWitness;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.tower.Breach;
import lnhub.protocol.tower.JusticeTransaction;
import lnhub.protocol.transactions.ChannelKeys;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentKeys;
import lnhub.protocol.transactions.CommitmentScripts;
import lnhub.protocol.transactions.CommitmentTerms;
import lnhub.protocol.transactions.DerSignature;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.FundingScript;
import lnhub.protocol.transactions.PerCommitment;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * Every signature and secret that the signer has handed out, beside the attacker's own keys. It is read from requests
 * and answers alone, and never from the signer's state.
 */
final class Loot {
    /** A transaction of which the signer has signed some input. */
    static final class Held {
        final UnsignedTransaction transaction;
        Optional<HeldCommitment> commitment = Optional.empty();
        private final Map<Integer, Bytes> witnesses = new HashMap<>();
        private final Map<PublicKey, Signature> ofFundingKeys = new HashMap<>();

        private Held(UnsignedTransaction transaction) {
            this.transaction = transaction;
        }
    }

    /** @param htlcSignatures ours, if it is the peer's */
    record HeldCommitment(ChannelRef ref, Side side, CommitmentTerms terms, Commitment built,
            List<Signature> htlcSignatures) {

        /** The witness script of to_local. */
        Bytes delayed() {
            return new CommitmentScripts(terms.params().format(), CommitmentKeys.derive(built.perCommitmentPoint(),
                    terms.holder(), terms.other()), terms.params().toSelfDelay()).toHolder();
        }
    }

    final Map<Bytes32, Held> transactions = new LinkedHashMap<>();
    /** By their scripts. Only the keys count: a splice may keep the script. */
    final Map<Bytes, FundingOutput> fundings = new HashMap<>();
    /** The per-commitment points of ours whose secrets are out. */
    final Set<PublicKey> revealed = new HashSet<>();
    /** By their funding keys. */
    final Map<PublicKey, ChannelKeys> peers = new HashMap<>();
    final Map<Bytes32, Bytes32> preimages = new HashMap<>();
    /** The channels for which something was granted. */
    final Set<ChannelRef> refs = new HashSet<>();
    private final Map<ChannelRef, Long> revokedByPeer = new HashMap<>();

    Held hold(UnsignedTransaction transaction) {
        return transactions.computeIfAbsent(transaction.txid(), _ -> new Held(transaction));
    }

    /** Whether the peer has said so, with whatever secret. */
    boolean isRevoked(HeldCommitment commitment) {
        return commitment.side == Side.REMOTE
                && commitment.terms.number() <= revokedByPeer.getOrDefault(commitment.ref, -1L);
    }

    void take(ChannelRef ref, SignerRequest request, SignerAnswer answer) {
        refs.add(ref);
        switch (request) {
            case SignerRequest.AddChannel add -> fundings.put(add.funding().scriptPubkey(), add.funding());
            case SignerRequest.AddSplice add -> fundings.put(add.funding().scriptPubkey(), add.funding());
            case SignerRequest.ValidateRevocation(long number, _) -> revokedByPeer.merge(ref, number, Math::max);
            default -> { }
        }
        if (answer instanceof SignerAnswer.Revocation(Bytes32 secret, _)) {
            revealed.add(PerCommitment.pointOf(secret));
        } else if (answer instanceof SignerAnswer.Signatures(List<Signature> signatures) && !signatures.isEmpty()
                && !(request instanceof SignerRequest.SignAnnouncement)) {
            take(ref, request, signatures);
        }
    }

    private void take(ChannelRef ref, SignerRequest request, List<Signature> signatures) {
        ChannelKeys keys = AttackKeys.ours(ref);
        Held held = switch (request) {
            case SignerRequest.SignRemoteCommitment(CommitmentTerms terms, _, PublicKey point) -> hold(
                    new HeldCommitment(ref, Side.REMOTE, terms, terms.build(point),
                            signatures.subList(1, signatures.size())));
            case SignerRequest.SignLocalCommitment(CommitmentTerms terms) -> hold(new HeldCommitment(ref, Side.LOCAL,
                    terms, terms.build(PerCommitment.point(keys.commitmentSeed(), terms.number())), List.of()));
            case SignerRequest.SignClosing close -> hold(close.transaction());
            case SignerRequest.SignSplice sign -> hold(sign.splice().unsigned());
            case SignerRequest.SignClaim claim -> hold(claim.transaction(), claim.claims(), signatures);
            case SignerRequest.SignJustice(Breach breach, Bytes script, long feeratePerKw) -> JusticeTransaction
                    .of(breach.withoutOurOutput(), script, feeratePerKw)
                    .map(justice -> hold(justice.unsigned(), justice.claims(), signatures)).orElseThrow();
            default -> throw new IllegalArgumentException("no transaction is signed for " + request);
        };
        held.ofFundingKeys.putIfAbsent(keys.funding().publicKey(), signatures.getFirst());
    }

    private Held hold(HeldCommitment commitment) {
        Held held = hold(ChainTransaction.parse(commitment.built.unsignedTransaction()).unsigned());
        held.commitment = Optional.of(commitment);
        return held;
    }

    private Held hold(UnsignedTransaction transaction, List<Claim> claims, List<Signature> signatures) {
        Held held = hold(transaction);
        for (int index = 0; index < claims.size(); index++) {
            InputWitness around = claims.get(index).witness();
            held.witnesses.putIfAbsent(index, UnsignedTransaction.encodeWitness(Stream.of(around.before(),
                    List.of(der(signatures.get(index))), around.after()).flatMap(List::stream).toList()));
        }
        return held;
    }

    void take(WalletRequest request, SignerAnswer answer) {
        if (request instanceof WalletRequest.SignTransaction sign
                && answer instanceof SignerAnswer.Witnesses(List<Bytes> witnesses)) {
            for (int index = 0; index < witnesses.size(); index++) {
                hold(sign.transaction()).witnesses.put(sign.own().get(index).index(), witnesses.get(index));
            }
        }
    }

    static Bytes der(Signature signature) {
        return Bytes.wrap(DerSignature.encode(signature, UnsignedTransaction.SIGHASH_ALL));
    }

    // --- signing ---

    /** A peer's funding key signs anything, and one of the node's only what it has signed before. */
    Signature signature(Bytes32 txid, Bytes32 sighash, PublicKey fundingKey) {
        return peers.containsKey(fundingKey) ? Secp256k1.sign(sighash, peers.get(fundingKey).funding())
                : Optional.ofNullable(transactions.get(txid)).map(held -> held.ofFundingKeys.get(fundingKey))
                        .orElse(Unsigned.BLANK);
    }

    /** Completes it as far as the attacker can. The chain decides whether that is enough. */
    Optional<ChainTransaction> confirm(Held held, AttackChain chain) {
        List<Bytes> scripts = new ArrayList<>();
        List<Bytes> witnesses = new ArrayList<>();
        for (UnsignedTransaction.Input input : held.transaction.inputs()) {
            TransactionOutput spent = chain.unspent.get(input.outPoint());
            if (spent == null) {
                return Optional.empty();
            }
            scripts.add(spent.scriptPubkey().equals(AttackChain.FOREIGN_LEGACY) ? AttackChain.ANYONE : Bytes.EMPTY);
            witnesses.add(witness(held, witnesses.size(), spent));
        }
        return chain.confirm(held.transaction.signed(scripts, witnesses));
    }

    private Bytes witness(Held held, int index, TransactionOutput spent) {
        FundingOutput funding = fundings.get(spent.scriptPubkey());
        if (funding == null) {
            return spent.scriptPubkey().equals(AttackChain.FOREIGN)
                    ? UnsignedTransaction.encodeWitness(List.of(AttackChain.ANYONE))
                    : held.witnesses.getOrDefault(index, Bytes.EMPTY);
        }
        Bytes32 txid = held.transaction.txid();
        Bytes32 sighash = held.transaction.sighashAll().sighash(index,
                FundingScript.witnessScript(funding.localKey(), funding.remoteKey()), spent.amountSat());
        return UnsignedTransaction.encodeWitness(FundingScript.witness(
                funding.localKey(), signature(txid, sighash, funding.localKey()),
                funding.remoteKey(), signature(txid, sighash, funding.remoteKey())));
    }
}
