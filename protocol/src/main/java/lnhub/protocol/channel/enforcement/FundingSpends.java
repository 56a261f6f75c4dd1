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
import lnhub.protocol.channel.commitment.ChannelSigner;
import lnhub.protocol.channel.commitment.CommitmentTransactions;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.claims.FundingWitness;
import lnhub.protocol.claims.KnownCommitments;
import lnhub.protocol.claims.Recognition;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.Commitment;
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

    /** What a transaction is that spends the funding output. */
    public static FundingSpend kind(Live state, ChannelSigner signer, Bytes transaction) {
        KnownCommitments known =
                state.isWithoutCommitments() ? KnownCommitments.NONE : known(state.funded(), signer);
        ChainTransaction spend = ChainTransaction.parse(transaction);
        FundingSpend kind = Recognition.of(ChainClaims.channel(state.funded().commitments()), known,
                signer::commitmentPoint, spend);
        return kind instanceof FundingSpend.Unknown && ClosingTransaction.isSimpleClose(transaction)
                && paysPeerOnlyItsBalance(state.funded(), spend) ? new FundingSpend.MutualClose() : kind;
    }

    /** With option_simple_close each version may pay the peer at another script, and only the last is recorded. */
    private static boolean paysPeerOnlyItsBalance(Funded funded, ChainTransaction close) {
        List<TransactionOutput> others = close.outputs().stream()
                .filter(output -> !output.scriptPubkey().equals(funded.deliveryScript())).toList();
        return funded.maySignClose() && close.inputs().size() == 1 && others.size() == 1
                && others.getFirst().amountSat() <= funded.finalMsat(false) / 1000;
    }

    private static KnownCommitments known(Funded funded, ChannelSigner signer) {
        Commitments commitments = funded.commitments();
        Commitments.Remote remote = commitments.remote();
        Set<Bytes> scripts = new HashSet<>();
        funded.localShutdown().ifPresent(scripts::add);
        funded.remoteShutdown().ifPresent(scripts::add);
        Optional<Bytes32> next = remote.awaitingRevocation()
                ? Optional.of(txid(() -> CommitmentTransactions.remote(commitments, remote.nextPoint(),
                        remote.number() + 1, View.REMOTE_SIGNED))) : Optional.empty();
        return new KnownCommitments(commitments.localNumber(),
                txid(() -> CommitmentTransactions.local(commitments, signer, commitments.localNumber(), View.LOCAL)),
                txid(() -> CommitmentTransactions.remote(commitments, remote.point(), remote.number(), View.REMOTE)),
                next, commitments.secrets(), scripts);
    }

    /** Zeroes where the balances have outgrown a funding that a splice has replaced: no such commitment exists. */
    private static Bytes32 txid(Supplier<Commitment> commitment) {
        try {
            return commitment.get().txid();
        } catch (IllegalArgumentException unpayable) {
            return Bytes32.ZEROES;
        }
    }

    /** Also one to an address that the peer has changed since, or that was lost. */
    public static boolean isAgreedClose(Funded funded, Command.OutputSpentUnconfirmed seen, Context context) {
        ChainTransaction spend = ChainTransaction.parse(seen.transaction());
        if (!seen.output().equals(funded.funding().outPoint())
                || !spendsOurs(funded.funding(), spend)) {
            return false;
        }
        FundingSpend kind = kind(new NegotiatingClose(funded), context.signer(), seen.transaction());
        return kind instanceof FundingSpend.MutualClose
                || kind instanceof FundingSpend.Unknown && ClosingTransaction.isMutualClose(seen.transaction());
    }
}
