package lnhub.protocol.signer.rules;

import java.util.NoSuchElementException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.transactions.Basepoints;
import lnhub.protocol.transactions.CommitmentHtlc;
import lnhub.protocol.transactions.CommitmentParams;
import lnhub.protocol.transactions.CommitmentSpec;
import lnhub.protocol.transactions.CommitmentTerms;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** An honest request with one thing changed at random. */
record Forgery(StolenHub hub) {

    /** Empty if there is nothing to change, or the change is no request at all. */
    Optional<SignerRequest> of(ChannelRef ref, SignerRequest request) {
        try {
            return Optional.of(forged(ref, request)).filter(forged -> !forged.equals(request));
        } catch (IllegalArgumentException | NoSuchElementException unbuildable) {
            return Optional.empty();
        }
    }

    Optional<WalletRequest> of(WalletRequest request) {
        return request instanceof WalletRequest.SignTransaction sign && !sign.transaction().outputs().isEmpty()
                ? Optional.of(new WalletRequest.SignTransaction(forged(sign.transaction()), sign.own(), sign.spent(),
                        sign.parent()))
                : Optional.empty();
    }

    private SignerRequest forged(ChannelRef ref, SignerRequest request) {
        return switch (request) {
            case SignerRequest.SignRemoteCommitment(CommitmentTerms terms, List<Long> fulfilled, PublicKey point) ->
                    hub.chance(80)
                            ? new SignerRequest.SignRemoteCommitment(forged(terms, Side.REMOTE), fulfilled, point)
                            : new SignerRequest.SignRemoteCommitment(terms, forged(fulfilled), terms.holder().htlc());
            case SignerRequest.ValidateLocalCommitment(CommitmentTerms honest, List<Long> fulfilled, _, _) -> {
                CommitmentTerms terms = forged(honest, Side.LOCAL);
                yield hub.chance(20) ? new SignerRequest.SignLocalCommitment(terms)
                        : new SignerRequest.ValidateLocalCommitment(terms, hub.chance(80) ? fulfilled
                                : forged(fulfilled), StolenChannel.signedByPeer(hub, ref, terms), List.of());
            }
            case SignerRequest.SignLocalCommitment(CommitmentTerms terms) ->
                    new SignerRequest.SignLocalCommitment(forged(terms, Side.LOCAL));
            case SignerRequest.RevokeLocalCommitment(long number) ->
                    new SignerRequest.RevokeLocalCommitment(odd(number));
            case SignerRequest.ValidateRevocation(long number, Bytes32 secret) -> hub.chance(50)
                    ? new SignerRequest.ValidateRevocation(odd(number), secret)
                    : new SignerRequest.ValidateRevocation(number, secret.reversed());
            case SignerRequest.ReserveHtlcs(long number, List<CommitmentHtlc> htlcs) ->
                    new SignerRequest.ReserveHtlcs(number, forgedHtlcs(htlcs));
            case SignerRequest.AddChannel(ChannelParams params, FundingOutput funding, long msat, int feerate,
                    PublicKey point) -> new SignerRequest.AddChannel(params, funding,
                            hub.chance(50) ? odd(msat) : msat, hub.chance(50) ? (int) odd(feerate) : feerate, point);
            case SignerRequest.AddSplice(SharedTransaction splice, FundingOutput funding, long localSat) ->
                    new SignerRequest.AddSplice(splice, funding, odd(localSat));
            case SignerRequest.SignClosing(UnsignedTransaction close, FundingOutput funding) ->
                    new SignerRequest.SignClosing(forged(close), funding);
            case SignerRequest.SignClaim(UnsignedTransaction claim, List<Claim> claims, Optional<Bytes> parent) ->
                    new SignerRequest.SignClaim(forged(claim), claims, parent);
            default -> request;
        };
    }

    private long odd(long value) {
        return hub.any(List.of(value + 1, value - 1, -value, 0L, value / 2, value * 1000, value + (1L << 61),
                Long.MAX_VALUE, Long.MIN_VALUE));
    }

    private static List<Long> forged(List<Long> fulfilled) {
        return fulfilled.isEmpty() ? LongStream.range(0, 20).boxed().toList() : List.of();
    }

    private List<CommitmentHtlc> forgedHtlcs(List<CommitmentHtlc> htlcs) {
        List<CommitmentHtlc> forged = new ArrayList<>(htlcs);
        CommitmentHtlc last = forged.removeLast();
        CommitmentHtlc other = new CommitmentHtlc(last.offeredByHolder() ^ hub.chance(30), last.id(),
                hub.chance(50) ? odd(last.amountMsat()) : last.amountMsat(),
                hub.chance(30) ? hub.newPaymentHash() : last.paymentHash(), last.cltvExpiry());
        forged.addAll(hub.any(List.of(List.of(), List.of(other), List.of(last, other))));
        return forged;
    }

    private CommitmentTerms forged(CommitmentTerms terms, Side side) {
        CommitmentSpec spec = terms.spec();
        CommitmentParams params = terms.params();
        long ourMsat = side == Side.LOCAL ? spec.toHolderMsat() : spec.toOtherMsat();
        Basepoints theirs = side == Side.LOCAL ? terms.other() : terms.holder();
        return switch (hub.random.nextInt(7)) {
            case 0 -> with(terms, side, hub.random.nextLong(ourMsat + 1), spec.feeratePerKw(), spec.htlcs());
            case 1 -> with(terms, side, ourMsat, (int) odd(spec.feeratePerKw()), spec.htlcs());
            case 2 -> with(terms, side, ourMsat, spec.feeratePerKw(), forgedHtlcs(spec.htlcs()));
            case 3 -> new CommitmentTerms(params, theirs, theirs, terms.number(), spec);
            case 4 -> Records.with(terms, "number", odd(terms.number()));
            case 5 -> Records.with(terms, "params", Records.with(params, "dustLimitSat", ourMsat / 1000 + 1));
            default -> Records.with(terms, "params", Records.with(params, "toSelfDelay", hub.any(List.of(0, 60_000))));
        };
    }

    /** The peer gets the rest. */
    private static CommitmentTerms with(CommitmentTerms terms, Side side, long ourMsat, int feeratePerKw,
            List<CommitmentHtlc> htlcs) {
        long peerMsat = terms.params().capacitySat() * 1000 - ourMsat
                - htlcs.stream().mapToLong(CommitmentHtlc::amountMsat).sum();
        return Records.with(terms, "spec", side == Side.LOCAL
                ? new CommitmentSpec(ourMsat, peerMsat, feeratePerKw, htlcs)
                : new CommitmentSpec(peerMsat, ourMsat, feeratePerKw, htlcs));
    }

    /** One output goes to the attacker, or in part to his miner. */
    private UnsignedTransaction forged(UnsignedTransaction transaction) {
        List<TransactionOutput> outputs = new ArrayList<>(transaction.outputs());
        int index = hub.random.nextInt(outputs.size());
        TransactionOutput honest = outputs.get(index);
        outputs.set(index, hub.chance(50) ? new TransactionOutput(honest.amountSat(), AttackChain.FOREIGN)
                : new TransactionOutput(honest.amountSat() / 2, honest.scriptPubkey()));
        return Records.with(transaction, "outputs", outputs);
    }
}
