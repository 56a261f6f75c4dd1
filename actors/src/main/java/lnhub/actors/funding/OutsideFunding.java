package lnhub.actors.funding;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import lnhub.actors.StageFailure;
import lnhub.actors.funding.FundingCalls.Outside;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.NodeFacts;
import lnhub.actors.services.Refusals;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect.Outcome;
import lnhub.protocol.channel.Live;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.psbt.Psbt;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.SegwitAddress;

/** How far a program has got with the funding transaction of one channel. For one actor. */
final class OutsideFunding {
    private static final int VERSION = 2;
    /** BIP 141: what pays to a channel looks like this, and little else does. */
    private static final int P2WSH_SIZE = 34;

    private final ApiServices services;
    private final SharedFunding wallet;
    private final Outside request;
    private final FundingAddresses shown;
    private final Runnable ended;
    private Optional<Outcome.FundingWanted> wanted = Optional.empty();
    private Optional<UnsignedTransaction> verified = Optional.empty();
    /** Signed, or left to the wallet to sign at publication, and not given to the channel yet. */
    private Optional<ChainTransaction> signed = Optional.empty();
    /** Done when the peers of all other channels that it pays for have signed. */
    private final CompletableFuture<Void> othersAgreed = new CompletableFuture<>();
    /** Done when, after that, the wallet has locked the UTXOs of one that it is to sign. */
    private CompletionStage<?> kept = othersAgreed;
    private boolean over;

    /** @param ended run when nobody can go on with it any more */
    OutsideFunding(SharedFunding wallet, Outside request, FundingAddresses shown, Runnable ended) {
        this.shown = shown;
        this.wallet = wallet;
        this.services = wallet.services();
        this.request = request;
        this.ended = ended;
    }

    void stop() {
        ended.run();
    }

    /** The channel has its transaction, or nobody waits for that any more. */
    boolean isOver() {
        return over;
    }

    /** The channel that waits. */
    Optional<Outcome.FundingWanted> waiting() {
        return wanted.filter(channel -> !over);
    }

    OpenUpdate.FundingWanted wanted(Outcome.FundingWanted channel) {
        wanted = Optional.of(channel);
        shown.add(channel.script());
        Psbt template = request.begun().map(PsbtTemplate::parse).orElseGet(() ->
                Psbt.of(new UnsignedTransaction(VERSION, List.of(), List.of(), 0)));
        byte[] program = channel.script().slice(2, P2WSH_SIZE).toArray();
        return new OpenUpdate.FundingWanted(SegwitAddress.fromProgram(
                NodeFacts.bitcoin(services.facts().network()), 0, program).toBech32(), channel.amountSat(),
                template.paying(new TransactionOutput(channel.amountSat(), channel.script())).encode());
    }

    /**
     * @return what the channel is told now, if anything
     * @throws lnhub.actors.api.Refused when it cannot be done, or not yet
     */
    Optional<Command> step(FundingStep step) {
        if (step instanceof FundingStep.Cancel && !over) {
            over = true;
            return wanted.map(channel -> new Command.GiveUpOpening("the operator has given it up"));
        }
        if (over || signed.isPresent()) {
            throw Refusals.precondition("the channel has its funding transaction already: once it is pending it can be"
                    + " closed, or given up with abandonchannel");
        }
        if (wanted.isEmpty()) {
            throw Refusals.precondition("the peer has not accepted the channel yet");
        }
        return step instanceof FundingStep.Verify verify ? verify(verify) : finalise((FundingStep.Finalise) step);
    }

    private TransactionOutput output() {
        return wanted.map(channel -> new TransactionOutput(channel.amountSat(), channel.script())).orElseThrow();
    }

    private Optional<Command> verify(FundingStep.Verify verify) {
        Refusals.check(!verify.last() || !request.publish(), "cannot set skip_finalize for a channel that did not set"
                + " no_publish");
        Psbt psbt = PsbtTemplate.parse(verify.psbt());
        UnsignedTransaction transaction = psbt.transaction();
        Refusals.check(transaction.outputs().contains(output()), "the PSBT does not pay " + output().amountSat()
                + " sat to the channel's address");
        Refusals.check(transaction.outputs().stream().map(TransactionOutput::scriptPubkey)
                .filter(output().scriptPubkey()::equals)
                .count() == 1, "the PSBT pays the channel's address more than once: all but one would be lost");
        Refusals.check(!transaction.inputs().isEmpty(), "the PSBT has no inputs");
        verified = Optional.of(transaction);
        return verify.last() ? Optional.of(withoutTransaction(psbt)) : Optional.empty();
    }

    private Command withoutTransaction(Psbt psbt) {
        UnsignedTransaction transaction = psbt.transaction();
        for (int i = 0; i < transaction.inputs().size(); i++) {
            Refusals.check(psbt.isNativeSegwit(i), "input " + i + " must be known to spend a segwit output: else the"
                    + " signed transaction may have another id");
        }
        return given(Bytes.EMPTY, transaction.txid(), transaction.outputs());
    }

    /** A validating signer would take it for a payment if it were asked before the peer has signed. */
    private Optional<Command> signedAtPublication(Psbt psbt) {
        if (!request.publish()) {
            return Optional.of(withoutTransaction(psbt));
        }
        ChainTransaction transaction = ChainTransaction.parse(psbt.transaction().encode());
        int index = transaction.outputs().indexOf(output());
        signed = Optional.of(transaction);
        kept = othersAgreed.thenCompose(_ -> wallet.keepLeased(transaction, index)).exceptionally(failure -> {
            throw Refusals.precondition(String.valueOf(StageFailure.cause(failure).getMessage()));
        });
        return Optional.empty();
    }

    private Optional<Command> finalise(FundingStep.Finalise finalise) {
        UnsignedTransaction agreed = verified.orElseThrow(() ->
                Refusals.precondition("the funding transaction must be verified before it is signed"));
        Optional<Psbt> psbt = finalise.psbt().filter(_ -> finalise.transaction().isEmpty()).map(PsbtTemplate::parse)
                .map(Psbt::finalised);
        if (services.chain().wallet().signsAtPublication() && psbt.filter(given -> given.transaction().equals(agreed)
                && IntStream.range(0, agreed.inputs().size()).noneMatch(given::isFinal)).isPresent()) {
            return signedAtPublication(psbt.orElseThrow());
        }
        Bytes raw = finalise.transaction()
                .orElseGet(() -> Refusals.read("the PSBT", psbt.orElseThrow(), Psbt::extract));
        ChainTransaction transaction = Refusals.read("the transaction", raw, ChainTransaction::parse);
        Refusals.check(transaction.unsigned().equals(agreed), "the signed transaction is not the one that"
                + " was verified");
        Refusals.check(transaction.inputs().stream().noneMatch(input -> input.witness().isEmpty()), "all inputs must"
                + " be segwit: else others could change the id of the transaction, and the channel would be lost");
        if (!request.publish()) {
            return Optional.of(given(Bytes.EMPTY, transaction.txid(), transaction.outputs()));
        }
        signed = Optional.of(transaction);
        return Optional.empty();
    }

    private Command given(Bytes raw, Bytes32 txid, List<TransactionOutput> outputs) {
        over = true;
        return new Command.FundingPrepared(raw, new OutPoint(txid, outputs.indexOf(output())));
    }

    // --- before this node publishes it ---

    boolean isSigned() {
        return signed.isPresent() && !over;
    }

    /**
     * Whether the channel may have the transaction, and publish it: not before the peers of all other channels that it
     * pays for have signed. Fails with a refusal when the mempool would not take it.
     */
    CompletionStage<Boolean> mayPublish() {
        ChainTransaction transaction = signed.orElseThrow();
        CompletionStage<Boolean> agreed = wallet.requireAcceptable(transaction).thenApply(_ -> true);
        for (int i = 0; i < transaction.outputs().size(); i++) {
            TransactionOutput output = transaction.outputs().get(i);
            if (mayPayChannel(output) && !output.equals(output())) {
                CompletionStage<Boolean> other = services.channels().members().find(transaction.outPoint(i))
                        .thenApply(found -> found.filter(channel -> channel.state() instanceof Live live
                                && !UnpublishedFunding.isUnsigned(live) && live.funded().params().funder())
                                .isPresent());
                agreed = agreed.thenCombine(other, Boolean::logicalAnd);
            }
        }
        CompletionStage<?> locked = kept;
        return agreed.thenCompose(all -> {
            if (!all) {
                return CompletableFuture.completedStage(false);
            }
            othersAgreed.complete(null);
            return locked.thenApply(_ -> true);
        });
    }

    static boolean mayPayChannel(TransactionOutput output) {
        return output.scriptPubkey().length() == P2WSH_SIZE && output.scriptPubkey().at(0) == 0;
    }

    Command published() {
        ChainTransaction transaction = signed.orElseThrow();
        return given(transaction.raw(), transaction.txid(), transaction.outputs());
    }
}
