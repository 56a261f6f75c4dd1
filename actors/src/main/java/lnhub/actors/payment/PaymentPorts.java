package lnhub.actors.payment;

import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.entity.ChannelGateway;
import lnhub.actors.entity.OperatorList;
import lnhub.actors.entity.SecretSource;
import lnhub.protocol.crypto.PublicKey;

/**
 * What payments need of the node around them.
 *
 * @param nodeId this node's
 * @param news told of every change of every payment
 */
public record PaymentPorts(PublicKey nodeId, RouteFinder routes, ChannelGateway channels, SecretSource secrets,
        InstantSource clock, OperatorList<PaymentView> list, Settings settings, PaymentNews news) {
    /** Fails, and never throws. */
    CompletionStage<RouteFinder.Answer> find(RouteFinder.Wanted wanted) {
        try {
            return routes.find(wanted);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * @param maxAttempts per payment
     * @param askAgain how long a channel may leave an offer unanswered before it is made again
     * @param watch how often a watcher asks for what it may have missed
     */
    public record Settings(int maxAttempts, Duration askAgain, Duration watch) {
        public static final Settings DEFAULT =
                new Settings(30, Duration.ofSeconds(30), Duration.ofSeconds(5));

        public Settings {
            if (maxAttempts < 1 || maxAttempts > 100) {
                throw new IllegalArgumentException("a payment has 1 to 100 attempts, got " + maxAttempts);
            }
        }
    }
}
