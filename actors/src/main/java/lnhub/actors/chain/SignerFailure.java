package lnhub.actors.chain;

import lnhub.protocol.signer.SignerAnswer;

/** A validating signer has refused what the wallet asked of it, or has not answered. Nothing was published. */
public final class SignerFailure extends IllegalStateException {
    private static final String AWAY = "the signer is away";
    /** How {@link SignerAnswer.Refused#text} begins. */
    private static final String REFUSES = "the signer refuses";

    private SignerFailure(String message) {
        super(message);
    }

    public static SignerFailure refused(SignerAnswer.Refused refusal) {
        return new SignerFailure(refusal.text());
    }

    public static SignerFailure away(String why) {
        return new SignerFailure(AWAY + ": " + why);
    }

    /** Between processes a wallet's failure travels as its message. */
    public static IllegalStateException orOther(String message) {
        return message.startsWith(AWAY) || message.startsWith(REFUSES) ? new SignerFailure(message)
                : new IllegalStateException(message);
    }

    public boolean isAway() {
        return getMessage().startsWith(AWAY);
    }
}
