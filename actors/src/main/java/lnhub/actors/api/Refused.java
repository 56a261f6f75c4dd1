package lnhub.actors.api;

/** The operator asked for something that is not allowed or not possible; the message says what is. */
public final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Named and meant as gRPC's status codes. */
    public enum Code {
        INVALID_ARGUMENT, NOT_FOUND, ALREADY_EXISTS, FAILED_PRECONDITION, RESOURCE_EXHAUSTED, DEADLINE_EXCEEDED,
        UNAVAILABLE
    }

    private final Code code;

    public Refused(Code code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    public Code code() {
        return code;
    }
}
