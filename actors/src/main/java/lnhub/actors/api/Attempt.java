package lnhub.actors.api;

import java.time.Instant;
import java.util.Optional;

public record Attempt(long id, AttemptStatus status, Route route, Instant started, Optional<Instant> resolved,
        Optional<AttemptFailure> failure) {
}
