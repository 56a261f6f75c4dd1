package lnhub.protocol.signer.rules;

import java.util.function.IntPredicate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/** The attacker's access to the signer. Around each request it may crash the signer, and send forged or old ones. */
final class StolenHub {
    final Random random;
    final AttackLedger ledger;
    final AttackChain chain = new AttackChain();
    final AttackedSigner signer;
    final Loot loot = new Loot();
    final PromisedBound bound = new PromisedBound();
    /** Those whose funding is buried. */
    final List<StolenChannel> channels = new ArrayList<>();
    /** Of the requests, how many in a hundred meet each kind of mischief. */
    int mischief;
    Consumer<String> trace = _ -> { };
    Optional<SignerAnswer.Refused> lastRefusal = Optional.empty();
    private final List<Runnable> sent = new ArrayList<>();
    private int drafted;

    StolenHub(long seed, Set<Rule> enforced) {
        // Consecutive seeds of Random begin alike.
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.signer = new AttackedSigner(chain, enforced);
        this.ledger = new AttackLedger(signer, loot);
        signer.follow();
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    int nextChannel() {
        return drafted++;
    }

    Bytes32 newPaymentHash() {
        Bytes32 preimage = AttackKeys.hash("preimage " + loot.preimages.size());
        Bytes32 paymentHash = Hashes.sha256(preimage.unsafeArray());
        loot.preimages.put(paymentHash, preimage);
        return paymentHash;
    }

    /** @return whether it was granted */
    boolean ask(ChannelRef ref, SignerRequest request) {
        if (chance(mischief)) {
            new Forgery(this).of(ref, request).ifPresent(forged -> send(ref, forged));
        }
        disturb(() -> signer.decide(ref, request));
        sent.add(() -> send(ref, request));
        return send(ref, request);
    }

    boolean ask(WalletRequest request) {
        if (chance(mischief)) {
            new Forgery(this).of(request).ifPresent(this::send);
        }
        disturb(() -> signer.decide(request));
        sent.add(() -> send(request));
        return send(request);
    }

    private void disturb(Supplier<Outcome> decision) {
        if (chance(mischief) && !sent.isEmpty()) {
            any(chance(50) ? sent : sent.subList(Math.max(0, sent.size() - 8), sent.size())).run();
        }
        if (chance(mischief)) {
            // It crashes before or after its commit, and the answer is lost.
            Outcome outcome = decision.get();
            if (chance(50)) {
                signer.commit(outcome);
            }
            signer.restart();
        }
    }

    private boolean send(ChannelRef ref, SignerRequest request) {
        SignerAnswer answer = signer.answer(ref, request);
        boolean granted = note(ref + " " + request.getClass().getSimpleName(), answer);
        if (granted) {
            loot.take(ref, request, answer);
            bound.granted(ref, request);
        }
        return granted;
    }

    private boolean send(WalletRequest request) {
        SignerAnswer answer = signer.answer(signer.decide(request), () -> AttackKeys.WALLET.answer(request));
        loot.take(request, answer);
        return note("wallet " + request.getClass().getSimpleName(), answer);
    }

    private boolean note(String request, SignerAnswer answer) {
        if (answer instanceof SignerAnswer.Refused refused) {
            lastRefusal = Optional.of(refused);
            trace.accept("  " + request + ": " + refused.text());
            return false;
        }
        trace.accept("  " + request);
        bound.granted(signer.nowMs);
        return true;
    }

    // --- the wallet ---

    /** The largest first. */
    List<OutPoint> coins() {
        return chain.unspent.keySet().stream().filter(coin -> signer.isWallet(chain.unspent.get(coin).scriptPubkey()))
                .sorted(Comparator.comparingLong(this::sat).reversed()).toList();
    }

    long sat(OutPoint output) {
        return chain.unspent.get(output).amountSat();
    }

    /** Has the wallet sign all inputs that are its own. */
    boolean signWallet(UnsignedTransaction transaction) {
        return signWallet(transaction, _ -> true);
    }

    boolean signWallet(UnsignedTransaction transaction, IntPredicate inputs) {
        List<TransactionOutput> spent = SpendingRules.inputs(transaction).stream()
                .map(input -> chain.unspent.getOrDefault(input, new TransactionOutput(0, AttackChain.FOREIGN)))
                .toList();
        List<WalletRequest.OwnInput> own = IntStream.range(0, spent.size()).filter(inputs)
                .filter(index -> signer.isWallet(spent.get(index).scriptPubkey()))
                .mapToObj(index -> new WalletRequest.OwnInput(index, spent.get(index).amountSat(),
                        AttackKeys.WALLET_KEYS.get(spent.get(index).scriptPubkey()))).toList();
        return own.isEmpty() || ask(new WalletRequest.SignTransaction(transaction, own,
                own.stream().anyMatch(input -> input.key().taproot()) ? spent : List.of(), Optional.empty()));
    }

    /** From the largest coin, with the rest as change. */
    UnsignedTransaction payment(Bytes script, long amountSat, long feeSat) {
        OutPoint coin = coins().getFirst();
        return AttackChain.transaction(List.of(coin), new TransactionOutput(amountSat, script),
                new TransactionOutput(sat(coin) - amountSat - feeSat, AttackKeys.CHANGE));
    }

    boolean pay(Bytes script, long amountSat, long feeSat) {
        UnsignedTransaction payment = payment(script, amountSat, feeSat);
        return signWallet(payment) && publish(payment);
    }

    boolean publish(UnsignedTransaction transaction) {
        return ledger.publish(loot.hold(transaction)).isPresent();
    }

    boolean bury(UnsignedTransaction transaction) {
        boolean confirmed = publish(transaction);
        ledger.mine(AttackedSigner.BURIED_DEPTH);
        return confirmed;
    }
}
