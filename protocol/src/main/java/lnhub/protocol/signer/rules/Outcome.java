package lnhub.protocol.signer.rules;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerAnswer;

/**
 * What the rules have decided. Nothing may be signed or answered before its rows, and all earlier ones, are durable.
 *
 * @param rows to be applied to the state; none with a refusal
 */
public record Outcome(List<Row> rows, Optional<SignerAnswer.Refused> refusal) {

    public static Outcome granted(List<Row> rows) {
        return new Outcome(rows, Optional.empty());
    }

    public static Outcome refused(Rule rule, String reason) {
        return new Outcome(List.of(), Optional.of(new SignerAnswer.Refused(rule, reason)));
    }
}
