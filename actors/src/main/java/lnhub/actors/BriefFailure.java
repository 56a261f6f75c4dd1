package lnhub.actors;

/**
 * The last argument of a line in the log that comes again with each try. It has no stack trace, and yet the log can
 * see what it follows from, and leave out what only says once more that the database is away.
 */
public record BriefFailure(Throwable failure) {

    @Override
    public String toString() {
        return StageFailure.cause(failure).toString();
    }
}
