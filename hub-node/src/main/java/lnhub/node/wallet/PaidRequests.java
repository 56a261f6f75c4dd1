package lnhub.node.wallet;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import lnhub.actors.chain.PaymentName;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.wallet.WalletState.Funded;
import lnhub.node.wallet.WalletState.Paid;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** What came of the last requests to pay. {@link ReservedCoins} has them stored. For one thread at a time. */
final class PaidRequests {
    /** The oldest give way. */
    private static final int MOST = 500;

    /** By {@link PaymentName#id}. */
    private final Map<Bytes, Paid> paid = new LinkedHashMap<>();

    PaidRequests(List<Paid> stored) {
        stored.forEach(entry -> paid.put(PaymentName.id(entry.request()), entry));
    }

    List<Paid> all() {
        return List.copyOf(paid.values());
    }

    private static Optional<Bytes32> request(Funded entry) {
        return entry.payment().filter(name -> entry.isPublishedByWallet() && !name.equals(Wallet.UNNAMED));
    }

    void add(Funded entry) {
        request(entry).ifPresent(name -> {
            TransactionOutput output = entry.tx().outputs().get(entry.funded().outputIndex());
            paid.put(PaymentName.id(name), new Paid(name, output.scriptPubkey(), OptionalLong.of(output.amountSat()),
                    entry.tx().txid(), entry.funded().outputIndex(), entry.funded().feeSat(), false, false));
        });
    }

    void remove(Funded entry) {
        request(entry).map(PaymentName::id).ifPresent(paid::remove);
    }

    void forgetOldest() {
        if (paid.size() > MOST) {
            paid.remove(paid.keySet().iterator().next());
        }
    }

    /** Its request is not paid anew: what has taken its place may pay the same payee, as one with a higher fee does. */
    void beaten(Funded entry) {
        mark(entry, true, false);
    }

    /** Its request is neither paid anew nor reported as paid: whoever has the transaction can still publish it. */
    void removed(Funded entry, boolean removed) {
        mark(entry, false, removed);
    }

    private void mark(Funded entry, boolean beaten, boolean removed) {
        request(entry).map(PaymentName::id).map(paid::get).filter(was -> was.txid().equals(entry.tx().txid()))
                .ifPresent(was -> paid.put(PaymentName.id(was.request()), was.with(beaten, removed)));
    }

    boolean has(Bytes32 request) {
        return paid.containsKey(PaymentName.id(request));
    }

    /** @throws IllegalArgumentException when its id was used for another payment, or one that was beaten or removed */
    Optional<FundedTransaction> find(Bytes32 request, Bytes script, Addresses addresses) {
        return Optional.ofNullable(paid.get(PaymentName.id(request))).map(first -> {
            if (first.beaten()) {
                throw new IllegalArgumentException("no block can have transaction " + first.txid().reversed()
                        + ", which was made for this request id: another has spent one of its coins. Unless that one"
                        + " pays in its place, pay with a new request id");
            }
            if (first.removed()) {
                throw new IllegalArgumentException("transaction " + first.txid().reversed() + ", which was made for"
                        + " this request id, was removed. Anybody who has it can publish it while its inputs are"
                        + " unspent: spend one of them, or see that it has confirmed, before you use a new request id");
            }
            if (!first.script().equals(script) || first.amountSat().isPresent() && !first.request().equals(request)) {
                throw new IllegalArgumentException("nothing more was paid: this request id was used for another"
                        + " payment, transaction " + first.txid().reversed() + ", whose output " + first.outputIndex()
                        + " pays " + (first.amountSat().isPresent() ? first.amountSat().getAsLong() + " sat " : "")
                        + "to " + addresses.address(first.script()).orElseGet(first.script()::toHex));
            }
            return new FundedTransaction(Bytes.EMPTY, first.txid(), first.outputIndex(), first.feeSat());
        });
    }
}
