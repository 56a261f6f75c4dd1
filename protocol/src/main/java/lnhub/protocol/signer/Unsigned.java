package lnhub.protocol.signer;

import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.interactivetx.Owner;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.FundingScript;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.AnnouncementSignatures;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ClosingComplete;
import lnhub.protocol.wire.ClosingOutputs;
import lnhub.protocol.wire.ClosingSig;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.FundingCreated;
import lnhub.protocol.wire.FundingSigned;
import lnhub.protocol.wire.RevokeAndAck;
import lnhub.protocol.wire.SpliceTlvs;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.TxSignatures;

/**
 * A message or transaction that is complete but for the signer's part. A channel's decision names it, and the answers
 * to its {@link #requests} complete it once that decision is stored.
 */
public sealed interface Unsigned {
    /** Stands where a signature of ours belongs. */
    Signature BLANK = Signature.wrap(new byte[Signature.SIZE]);

    List<SignerRequest> requests();

    private static List<Signature> signatures(List<SignerAnswer> answers) {
        return answers.stream().flatMap(answer -> ((SignerAnswer.Signatures) answer).signatures().stream()).toList();
    }

    /** @param blank with {@link #BLANK} for each signature, in the order of the requests */
    record ToPeer(ChannelMessage blank, List<SignerRequest> requests) implements Unsigned {

        public ToPeer(ChannelMessage blank, SignerRequest request) {
            this(blank, List.of(request));
        }

        public ChannelMessage signed(List<SignerAnswer> answers) {
            List<Signature> all = signatures(answers);
            Signature first = all.getFirst();
            return switch (blank) {
                case CommitmentSigned it ->
                        new CommitmentSigned(it.channelId(), first, all.subList(1, all.size()), it.tlvs());
                case FundingCreated it -> new FundingCreated(it.temporaryChannelId(), it.fundingTxid(),
                        it.fundingOutputIndex(), first, it.tlvs());
                case FundingSigned it -> new FundingSigned(it.channelId(), first, it.tlvs());
                case ClosingSigned it -> new ClosingSigned(it.channelId(), it.feeSat(), first, it.tlvs());
                case ClosingComplete it -> new ClosingComplete(it.channelId(), it.closerScript(), it.closeeScript(),
                        it.feeSat(), it.lockTime(), closingTlvs(it.tlvs(), all.iterator()));
                case ClosingSig it -> new ClosingSig(it.channelId(), it.closerScript(), it.closeeScript(),
                        it.feeSat(), it.lockTime(), closingTlvs(it.tlvs(), all.iterator()));
                case TxSignatures it -> new TxSignatures(it.channelId(), it.txid(), it.witnesses(),
                        SpliceTlvs.ofSharedSignature(first));
                default -> throw new IllegalArgumentException("a message of type " + blank.type() + " is not signed");
            };
        }

        private static TlvStream closingTlvs(TlvStream blank, Iterator<Signature> signatures) {
            Map<ClosingOutputs, Signature> signed = new EnumMap<>(ClosingOutputs.class);
            for (ClosingOutputs outputs : ClosingOutputs.values()) {
                outputs.signatureIn(blank).ifPresent(_ -> signed.put(outputs, signatures.next()));
            }
            return ClosingOutputs.tlvs(signed);
        }
    }

    /** Our revoke_and_ack of the commitment with this number. */
    record Revocation(Bytes32 channelId, long number) implements Unsigned {

        @Override
        public List<SignerRequest> requests() {
            return List.of(new SignerRequest.RevokeLocalCommitment(number));
        }

        public RevokeAndAck signed(List<SignerAnswer> answers) {
            SignerAnswer.Revocation answer = (SignerAnswer.Revocation) answers.getFirst();
            return new RevokeAndAck(channelId, answer.secret(), answer.next().point(), TlvStream.EMPTY);
        }
    }

    /** Our announcement_signatures. */
    record AnnouncementHalf(Bytes32 channelId, ChannelAnnouncement announcement) implements Unsigned {

        @Override
        public List<SignerRequest> requests() {
            return List.of(new SignerRequest.SignAnnouncement(announcement));
        }

        public AnnouncementSignatures signed(List<SignerAnswer> answers, NodeSigner node) {
            return new AnnouncementSignatures(channelId, announcement.shortChannelId(),
                    node.signChannelAnnouncement(announcement), signatures(answers).getFirst(), TlvStream.EMPTY);
        }
    }

    /** @param blank with the peer's two signatures */
    record Announcement(ChannelAnnouncement blank, FundingOutput funding) implements Unsigned {

        @Override
        public List<SignerRequest> requests() {
            return List.of(new SignerRequest.SignAnnouncement(blank));
        }

        public ChannelAnnouncement signed(List<SignerAnswer> answers, NodeSigner node) {
            Signature ofNode = node.signChannelAnnouncement(blank);
            Signature ofFunding = signatures(answers).getFirst();
            boolean first = node.nodeId().equals(blank.nodeId1());
            return new ChannelAnnouncement(first ? ofNode : blank.nodeSignature1(),
                    first ? blank.nodeSignature2() : ofNode, first ? ofFunding : blank.bitcoinSignature1(),
                    first ? blank.bitcoinSignature2() : ofFunding, blank.features(), blank.chainHash(),
                    blank.shortChannelId(), blank.nodeId1(), blank.nodeId2(), blank.bitcoinKey1(), blank.bitcoinKey2(),
                    blank.extra());
        }
    }

    /** Once it is signed it goes back to the channel, which stores it before it is published. */
    sealed interface Transaction extends Unsigned {
        Bytes signed(List<SignerAnswer> answers);
    }

    /** Our commitment, to be published. */
    record LocalCommitment(SignerRequest.ValidateLocalCommitment signedByPeer, PublicKey point)
            implements Transaction {

        @Override
        public List<SignerRequest> requests() {
            return List.of(signedByPeer, new SignerRequest.SignLocalCommitment(signedByPeer.terms()));
        }

        public Commitment build() {
            return signedByPeer.terms().build(point);
        }

        @Override
        public Bytes signed(List<SignerAnswer> answers) {
            return build().signedTransaction(signatures(answers).getFirst(), signedByPeer.signature());
        }
    }

    /** The same of an abandoned channel that is restored, with what its backup adds. */
    record AbandonedCommitment(LocalCommitment commitment, Optional<ShortChannelId> place, int openedAtHeight)
            implements Transaction {

        @Override
        public List<SignerRequest> requests() {
            return commitment.requests();
        }

        @Override
        public Bytes signed(List<SignerAnswer> answers) {
            return commitment.signed(answers);
        }
    }

    record MutualClose(ClosingTransaction closing, Signature theirs) implements Transaction {

        @Override
        public List<SignerRequest> requests() {
            return List.of(new SignerRequest.SignClosing(closing));
        }

        @Override
        public Bytes signed(List<SignerAnswer> answers) {
            return closing.signed(signatures(answers).getFirst(), theirs);
        }
    }

    /** @param theirs the peer's signature of the input that spends {@code funding} */
    record Splice(SharedTransaction splice, FundingOutput funding, Signature theirs, List<Bytes> localWitnesses,
            List<Bytes> remoteWitnesses) implements Transaction {

        @Override
        public List<SignerRequest> requests() {
            return List.of(new SignerRequest.SignSplice(splice, funding));
        }

        @Override
        public Bytes signed(List<SignerAnswer> answers) {
            Bytes shared = UnsignedTransaction.encodeWitness(FundingScript.witness(funding.localKey(),
                    signatures(answers).getFirst(), funding.remoteKey(), theirs));
            return splice.signed(Map.of(Owner.SHARED, List.of(shared), Owner.LOCAL, localWitnesses, Owner.REMOTE,
                    remoteWitnesses));
        }
    }

    /** @param parent the commitment that it pays for, if we have it */
    record Sweep(ClaimTransaction transaction, List<FeeInput> utxos, long feeratePerKw, Optional<Bytes> parent)
            implements Transaction {

        @Override
        public List<SignerRequest> requests() {
            return List.of(new SignerRequest.SignClaim(transaction.unsigned(), transaction.claims(), parent));
        }

        @Override
        public Bytes signed(List<SignerAnswer> answers) {
            Iterator<Signature> signatures = signatures(answers).iterator();
            return transaction.signed((_, _) -> signatures.next());
        }
    }
}
