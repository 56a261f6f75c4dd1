package lnhub.protocol.tower;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.InputWitness;
import lnhub.protocol.claims.SigningKey;
import lnhub.protocol.transactions.CommitmentScripts;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;

/**
 * The transaction with which a tower takes both balances of a revoked commitment. The tower gets only its signatures
 * and builds it again, so every byte and the estimate of its weight must be those of lnd.
 */
public final class JusticeTransaction {
    /** With to_local as its only input, and without the output's script. */
    private static final int BASE_WEIGHT = 399;
    private static final int TO_REMOTE_WEIGHT = 277;

    private JusticeTransaction() {
    }

    /** Empty when the fee would leave dust. */
    public static Optional<ClaimTransaction> of(Breach breach, Bytes sweepScript, long feeratePerKw) {
        if (sweepScript.length() != 22 && sweepScript.length() != 34) {
            throw new IllegalArgumentException("a tower pays only to scripts of 22 or 34 bytes");
        }
        Bytes delayed = CommitmentScripts.toHolder(breach.revocationKey(), breach.delayedKey(), breach.toSelfDelay());
        Bytes confirmed = CommitmentScripts.toOther(breach.paymentKey());
        Claim toLocal = claim(Claim.Kind.PENALTY_DELAYED, breach, breach.toLocal(), 0,
                new SigningKey.Revocation(breach.secret()), List.of(Bytes.wrap(new byte[] {1}), delayed));
        Optional<Claim> toRemote = breach.toRemote().map(output ->
                claim(Claim.Kind.TO_REMOTE, breach, output, 1, new SigningKey.Payment(), List.of(confirmed)));
        List<Claim> inputs = Stream.concat(Stream.of(toLocal), toRemote.stream())
                .sorted(Comparator.comparing(Claim::outPoint)).toList(); // BIP 69
        int weight = BASE_WEIGHT + 4 * sweepScript.length() + (toRemote.isPresent() ? TO_REMOTE_WEIGHT : 0);
        return ClaimTransaction.paying(inputs, List.of(), sweepScript, feeratePerKw * weight / 1000, 1)
                instanceof ClaimTransaction justice ? Optional.of(justice) : Optional.empty();
    }

    /** @param witness what follows the signature, with the witness script last */
    private static Claim claim(Claim.Kind kind, Breach breach, Breach.Output output, int sequence, SigningKey key,
            List<Bytes> witness) {
        return new Claim(kind, new OutPoint(breach.txid(), output.index()), output.amountSat(), witness.getLast(),
                sequence, 0, 0, Claim.NO_DEADLINE, key, new InputWitness(List.of(), witness), Optional.empty());
    }
}
