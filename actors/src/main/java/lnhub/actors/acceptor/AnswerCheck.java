package lnhub.actors.acceptor;

import java.util.Optional;
import java.util.function.Function;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.transactions.ShutdownScript;
import lnhub.protocol.units.Bytes;

/**
 * Which answers of programs are possible.
 *
 * @param scriptOf reads an address, or throws {@link IllegalArgumentException}
 */
record AnswerCheck(ChannelPolicy policy, Function<String, Bytes> scriptOf) {
    /** As lnd has it. */
    private static final int MAX_ERROR = 500;

    /** What is wrong with it; such an answer refuses the channel, as with lnd. */
    Optional<String> objection(AcceptorResponse answer, AcceptorRequest request) {
        if (answer.error().length() > MAX_ERROR) {
            return Optional.of("error must be at most " + MAX_ERROR + " characters long, and has "
                    + answer.error().length());
        }
        if (!answer.accept()) {
            return Optional.empty();
        }
        if (!answer.error().isEmpty()) {
            return Optional.of("it accepts the channel, and gives an error");
        }
        return answer.terms().objection(request.fundingSat(), request.dustLimitSat(), policy)
                .or(() -> answer.closeAddress().flatMap(this::unpayable));
    }

    private Optional<String> unpayable(String address) {
        try {
            return ShutdownScript.isAcceptable(script(address), true) ? Optional.empty()
                    : Optional.of("upfront_shutdown must be a segwit address (BOLT 2, shutdown)");
        } catch (IllegalArgumentException unreadable) {
            return Optional.of("upfront_shutdown: " + unreadable.getMessage());
        }
    }

    Bytes script(String address) {
        return scriptOf.apply(address);
    }
}
