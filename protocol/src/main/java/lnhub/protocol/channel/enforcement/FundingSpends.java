package lnhub.protocol.channel.enforcement;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FundedChannel;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.claims.FundingWitness;
import lnhub.protocol.claims.KnownCommitments;
import lnhub.protocol.claims.Recognition;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentNumber;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Tells what a transaction that spends a channel's funding output is (BOLT 5). */
public final class FundingSpends {
    private FundingSpends() {
    }

    public static boolean spendsOurs(Funding funding, ChainTransaction transaction) {
        return FundingWitness.hasOurSignature(transaction, funding.localKey(), funding.remoteKey(),
                funding.capacitySat());
    }

    /** Also a splice, which may have further inputs. */
    public static boolean hasOurSignature(Funding funding, ChainTransaction transaction) {
        return transaction.inputSpending(funding.outPoint()).stream().anyMatch(input -> FundingWitness.hasOurSignature(
                transaction, input, funding.localKey(), funding.remoteKey(), funding.capacitySat()));
    }

    /** What a transaction is that spends the funding output. */
    public static FundingSpend kind(Live state, ChannelPublicKeys keys, Bytes transaction) {
        KnownCommitments known =
                state.isWithoutCommitments() ? KnownCommitments.NONE : known(state.funded(), keys);
        ChainTransaction spend = ChainTransaction.parse(transaction);
        FundedChannel channel = ChainClaims.channel(state.funded().commitments());
        boolean isCommitment = spend.inputs().size() == 1 && CommitmentNumber.read(spend.inputs().getFirst().sequence(),
                spend.lockTime(), channel.local().funderPaymentBasepoint(), channel.local().fundeePaymentBasepoint())
                .isPresent();
        if (!isCommitment && mayBeSplice(state.funded(), spend)) {
            return FundingSpend.Unknown.SPLICE;
        }
        FundingSpend kind = Recognition.of(channel, known, keys::commitmentPoint, spend);
        // A splice changes the balances of a commitment, but not its number.
        if (kind instanceof FundingSpend.Unknown && isCommitment && state.isLostAndSpliced()) {
            return Recognition.of(channel, KnownCommitments.NONE, keys::commitmentPoint, spend);
        }
        return kind instanceof FundingSpend.Unknown && ClosingTransaction.isSimpleClose(transaction)
                && paysPeerOnlyItsBalance(state.funded(), spend) ? new FundingSpend.MutualClose() : kind;
    }

    /**
     * The peer may change its funding key, so any P2WSH output can be the new funding output. A splice signals
     * replaceability (BOLT 2, tx_add_input), as a simple close does: that is told apart by paying our address.
     */
    private static boolean mayBeSplice(Funded funded, ChainTransaction spend) {
        List<Bytes> scripts = spend.outputs().stream().map(TransactionOutput::scriptPubkey).toList();
        boolean paysLikeClose = spend.inputs().size() == 1 && scripts.contains(funded.deliveryScript())
                && !scripts.contains(funded.funding().output().scriptPubkey());
        return funded.params().format().allowsCpfp() && !funded.maySignClose() && !paysLikeClose
                && spend.outputs().stream().anyMatch(TransactionOutput::isP2wsh) && spend.inputs().stream()
                        .anyMatch(input -> Integer.compareUnsigned(input.sequence(), Claim.REPLACEABLE) <= 0);
    }

    /** With option_simple_close each version may pay the peer at another script, and only the last is recorded. */
    private static boolean paysPeerOnlyItsBalance(Funded funded, ChainTransaction close) {
        List<TransactionOutput> others = close.outputs().stream()
                .filter(output -> !output.scriptPubkey().equals(funded.deliveryScript())).toList();
        return funded.maySignClose() && close.inputs().size() == 1 && others.size() == 1
                && others.getFirst().amountSat() <= funded.finalMsat(false) / 1000;
    }

    private static KnownCommitments known(Funded funded, ChannelPublicKeys keys) {
        Commitments commitments = funded.commitments();
        Commitments.Remote remote = commitments.remote();
        Set<Bytes> scripts = new HashSet<>();
        funded.localShutdown().ifPresent(scripts::add);
        funded.remoteShutdown().ifPresent(scripts::add);
        Optional<Bytes32> next = remote.awaitingRevocation()
                ? Optional.of(txid(() -> CommitmentTransactions.remote(commitments, remote.nextPoint(),
                        remote.number() + 1, View.REMOTE_SIGNED))) : Optional.empty();
        // On a splice that we have forgotten we lack the peer's signatures, and so cannot claim the HTLCs of ours.
        Bytes32 ours = ifPayable(() -> CommitmentTransactions.local(commitments, keys, commitments.localNumber(),
                View.LOCAL)).filter(local -> local.htlcTransactions().isEmpty()
                        || !funded.funding().htlcSignatures().isEmpty()).map(Commitment::txid).orElse(Bytes32.ZEROES);
        return new KnownCommitments(commitments.localNumber(), ours,
                txid(() -> CommitmentTransactions.remote(commitments, remote.point(), remote.number(), View.REMOTE)),
                next, commitments.secrets(), scripts);
    }

    private static Bytes32 txid(Supplier<Commitment> commitment) {
        return ifPayable(commitment).map(Commitment::txid).orElse(Bytes32.ZEROES);
    }

    /** Empty where the balances do not fit the funding: a splice has replaced it, or we have forgotten its splice. */
    static Optional<Commitment> ifPayable(Supplier<Commitment> commitment) {
        try {
            return Optional.of(commitment.get());
        } catch (IllegalArgumentException unpayable) {
            return Optional.empty();
        }
    }

    /** Also one to an address that the peer has changed since, or that was lost. */
    public static boolean isAgreedClose(Funded funded, Command.OutputSpentUnconfirmed seen, Context context) {
        ChainTransaction spend = ChainTransaction.parse(seen.transaction());
        if (!seen.output().equals(funded.funding().outPoint())
                || !spendsOurs(funded.funding(), spend)) {
            return false;
        }
        FundingSpend kind = kind(new NegotiatingClose(funded), context.keys(), seen.transaction());
        return kind instanceof FundingSpend.MutualClose
                || kind instanceof FundingSpend.Unknown && ClosingTransaction.isMutualClose(seen.transaction());
    }
}
