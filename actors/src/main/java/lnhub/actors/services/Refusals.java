package lnhub.actors.services;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Refused.Code;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.SignerFailure;
import lnhub.protocol.onion.HopPayload;

/** What the operator is told that can do something about it. */
public final class Refusals {
    /** In characters. */
    public static final int MAX_LABEL = 500;


    private Refusals() {
    }

    public static Refused invalid(String message) {
        return new Refused(Code.INVALID_ARGUMENT, message);
    }

    public static Refused precondition(String message) {
        return new Refused(Code.FAILED_PRECONDITION, message);
    }

    public static Refused notFound(String message) {
        return new Refused(Code.NOT_FOUND, message);
    }

    public static Refused unavailable(String message) {
        return new Refused(Code.UNAVAILABLE, message);
    }

    public static void check(boolean allowed, String message) {
        if (!allowed) {
            throw invalid(message);
        }
    }

    /** @throws Refused naming the range */
    public static void within(String what, long value, long smallest, long largest) {
        check(value >= smallest && value <= largest,
                what + " must be " + smallest + " to " + largest + ", got " + value);
    }

    /** Below them are the types that BOLT 4 gives a meaning to. */
    public static void customTypes(Set<Long> types) {
        check(types.stream().allMatch(type -> Long.compareUnsigned(type, HopPayload.Final.FIRST_CUSTOM) >= 0),
                "types of custom records begin with " + HopPayload.Final.FIRST_CUSTOM);
    }

    /** The stage, with the failures of wallet and chain as refusals. */
    public static <T> CompletionStage<T> ofWallet(CompletionStage<T> stage) {
        return stage.exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                ofWallet(StageFailure.cause(failure))));
    }

    public static Throwable ofWallet(Throwable failure) {
        return switch (failure) {
            case InsufficientFunds funds -> precondition("the wallet " + funds.getMessage());
            case ChainException chain -> unavailable("the chain cannot be asked: " + chain.getMessage());
            case SignerFailure signer when signer.isAway() -> unavailable(signer.getMessage());
            case SignerFailure signer -> precondition(signer.getMessage());
            case IllegalArgumentException argument -> invalid(argument.getMessage());
            default -> failure;
        };
    }

    /** Reads an argument whose reader throws {@link IllegalArgumentException}. */
    public static <A, B> B read(String what, A argument, Function<A, B> reader) {
        try {
            return reader.apply(argument);
        } catch (IllegalArgumentException malformed) {
            throw invalid(what + ": " + malformed.getMessage());
        }
    }

    public static void checkLabel(String label) {
        check(label.length() <= MAX_LABEL,
                "a label has at most " + MAX_LABEL + " characters, got " + label.length());
        check(label.indexOf('\0') < 0, "a label has no zero bytes");
    }
}
