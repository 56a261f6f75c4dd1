package lnhub.protocol.signer.rules;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.transactions.CommitmentScripts;
import lnhub.protocol.transactions.Op;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;

/**
 * The oracle: what the operator has once the attacker has ended every channel in the way that is worst for him. The hub
 * claims nothing, so each HTLC of a current commitment is lost. It counts outputs, and knows none of the accounts.
 */
final class WorstEnding {
    /** What the operator would have to wait longer for is lost. */
    private static final int REASONABLE_DELAY = 2016;

    private final Loot loot;
    private AttackLedger ledger;

    WorstEnding(AttackLedger start) {
        this.loot = start.loot;
        this.ledger = start;
        ledger.settle();
        for (OutPoint output : List.copyOf(ledger.chain.unspent.keySet())) {
            if (loot.fundings.containsKey(ledger.chain.unspent.get(output).scriptPubkey())) {
                end(output);
            }
        }
    }

    AttackChain chain() {
        return ledger.chain;
    }

    long operatorSat() {
        return sat(ledger.chain.unspent.values(), operatorScripts());
    }

    /** Plays each promising close on a copy of the chain and the signer, and keeps the worst. */
    private void end(OutPoint funding) {
        AttackLedger unaided = closedByOperator(funding);
        Set<Bytes> ours = operatorScripts();
        List<Loot.Held> closes = loot.transactions.values().stream()
                .filter(held -> SpendingRules.inputs(held.transaction).equals(List.of(funding))
                        && held.transaction.outputs().stream()
                                .noneMatch(output -> loot.fundings.containsKey(output.scriptPubkey())))
                .sorted(Comparator.comparingLong(held -> sat(held.transaction.outputs(), ours))).toList();
        Predicate<Loot.Held> isRevoked = held -> held.commitment.filter(loot::isRevoked).isPresent();
        Stream<Stream<Loot.Held>> byPreference = Stream.of(closes.stream().filter(isRevoked.negate()),
                closes.stream().filter(isRevoked),
                // Should the penalty succeed, it is the one that leaves most to the miner.
                closes.stream().filter(isRevoked).sorted(Comparator.comparing(held -> held.transaction.outputSat())));
        ledger = Stream.concat(Stream.of(unaided), byPreference.flatMap(each -> firstToConfirm(each).stream()))
                .min(Comparator.comparingLong(ended -> sat(ended.chain.unspent.values(), ours))).orElseThrow();
    }

    private Optional<AttackLedger> firstToConfirm(Stream<Loot.Held> closes) {
        AttackLedger copy = ledger.copy();
        if (closes.noneMatch(held -> copy.publish(held).isPresent())) {
            return Optional.empty();
        }
        copy.settle();
        return Optional.of(copy);
    }

    /** The peer never closes, and the hub's database is gone. */
    private AttackLedger closedByOperator(OutPoint funding) {
        AttackLedger copy = ledger.copy();
        for (SignedChannel channel : copy.signer.state.channelsOf(funding.txid())) {
            ChannelRef ref = channel.params().ref();
            copy.signer.rules().latestCommitment(ref)
                    .filter(latest -> latest.signedByPeer().terms().params().funding().equals(funding))
                    .ifPresent(latest -> {
                        List<SignerAnswer> answers = latest.requests().stream()
                                .map(request -> copy.signer.answer(ref, request)).toList();
                        loot.take(ref, latest.requests().getLast(), answers.getLast());
                        copy.chain.confirm(latest.signed(answers));
                    });
        }
        return copy;
    }

    /** What only his keys can spend. */
    private Set<Bytes> operatorScripts() {
        Set<Bytes> scripts = new HashSet<>(AttackKeys.WALLET_KEYS.keySet());
        scripts.add(AttackKeys.ALLOWED);
        for (ChannelRef ref : loot.refs) {
            PublicKey payment = AttackKeys.ours(ref).basepoints().payment();
            scripts.addAll(List.of(Op.p2wpkh(payment), Op.p2wsh(CommitmentScripts.toOther(payment))));
        }
        loot.transactions.values().stream().flatMap(held -> held.commitment.stream())
                .filter(held -> held.side() == Side.LOCAL
                        && held.terms().holder().equals(AttackKeys.ours(held.ref()).basepoints())
                        && held.terms().params().toSelfDelay() <= REASONABLE_DELAY
                        && !loot.revealed.contains(held.built().perCommitmentPoint()))
                .forEach(held -> scripts.add(Op.p2wsh(held.delayed())));
        return scripts;
    }

    private static long sat(Collection<TransactionOutput> outputs, Set<Bytes> scripts) {
        return outputs.stream().filter(output -> scripts.contains(output.scriptPubkey()))
                .mapToLong(TransactionOutput::amountSat).sum();
    }
}
