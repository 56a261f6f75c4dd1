package lnhub.actors.funding;

import akka.pattern.Patterns;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Refused;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.PaymentName;
import lnhub.actors.chain.Wallet;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.AwakeChannels;
import lnhub.actors.services.ChosenFeerate;
import lnhub.actors.services.Errand;
import lnhub.actors.services.Refusals;
import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.candidates.SpliceRequest;
import lnhub.protocol.channel.candidates.Splices;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.splicing.SplicePlan;
import lnhub.protocol.channel.splicing.SpliceRules;
import lnhub.protocol.interactivetx.Contribution;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;

/**
 * The operator's splices: chooses what we contribute, and asks the channel, wherever it is hosted. A call ends when
 * both sides have signed and the transaction is published. After DEADLINE_EXCEEDED the splice may still be signed.
 */
public final class SpliceCalls {
    /** Beyond the 60 seconds after which a channel gives a splice up. */
    private static final Duration SIGNED_WITHIN = Duration.ofSeconds(75);
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(30);
    private static final Duration RECONNECTED_WITHIN = Duration.ofSeconds(3);
    private static final int ATTEMPTS = 5;
    /** Eclair says so of UTXOs that the candidate in its mempool spends, though they are confirmed. */
    private static final String UNCONFIRMED_INPUTS = "contains unconfirmed inputs";

    private final ApiServices services;
    private final SpliceInputs wallet;
    /** Two calls for one channel lease under the same name, and each would release the other's UTXOs. */
    private final Set<ChannelRef> underWay = ConcurrentHashMap.newKeySet();

    /**
     * @param channel its channel point, or one that it had or will have
     * @param feeratePerKw empty: as the chain estimates, and for a replacement at least what that takes
     * @param requestId repeated with the same one, a call returns the first result; may be empty
     */
    public record Order(OutPoint channel, OptionalInt feeratePerKw, String requestId) {
    }

    /** @param warnings of limits that keep a channel that has grown from using its whole capacity */
    public record Result(Splices.Receipt receipt, List<String> warnings) {
    }

    public SpliceCalls(ApiServices services, PsbtCalls psbts) {
        this.services = services;
        this.wallet = new SpliceInputs(services, psbts);
    }

    /** Adds this much to our balance. The wallet pays that and the fee. */
    public CompletionStage<Result> in(Order order, long amountSat) {
        Refusals.within("the amount in satoshi", amountSat, 1, UnsignedTransaction.MAX_MONEY_SAT);
        return splice(order, "in " + amountSat, false, (funded, perKw) -> fund(funded, amountSat, perKw),
                this::withLimits);
    }

    private CompletionStage<Contribution> fund(Funded funded, long amountSat, int feeratePerKw) {
        return wallet.fund(funded, amountSat, feeratePerKw)
                .thenApply(wallets -> SplicePlan.in(funded, wallets, feeratePerKw));
    }

    /** Our balance pays the amount and the fee. @param address empty: a new one of the wallet */
    public CompletionStage<Result> out(Order order, long amountSat, Optional<String> address) {
        Refusals.within("the amount in satoshi", amountSat, 1, UnsignedTransaction.MAX_MONEY_SAT);
        Wallet own = services.chain().wallet();
        Optional<Bytes> script = address.map(text -> Refusals.read("the address", text, own::scriptOf));
        return splice(order, "out " + amountSat + " " + script.map(Bytes::toHex).orElse(""), false, (_, perKw) ->
                script.<CompletionStage<Bytes>>map(CompletableFuture::completedStage)
                        .orElseGet(() -> Refusals.ofWallet(own.newAddress()).thenApply(own::scriptOf))
                        .thenApply(to -> SplicePlan.out(new TransactionOutput(amountSat, to), perKw)));
    }

    /** Replaces our pending splice by one with a higher feerate. */
    public CompletionStage<Result> bump(Order order) {
        return splice(order, "bump", true, (funded, perKw) -> wallet.ofLatest(funded)
                .thenApply(inputs -> SplicePlan.replacing(funded, inputs, perKw)))
                .exceptionallyCompose(failure -> StageFailure.cause(failure) instanceof Refused refused
                        && refused.getMessage().contains(UNCONFIRMED_INPUTS)
                        ? splice(order, "bump", true, this::withOtherUtxos) : CompletableFuture.failedStage(failure));
    }

    /** The UTXOs of the pending candidates are leased, so the wallet chooses others. */
    private CompletionStage<Contribution> withOtherUtxos(Funded funded, int feeratePerKw) {
        long amountSat = funded.splices().attempts().getLast().funding().splicedSat().localSat()
                - funded.funding().splicedSat().localSat();
        return fund(funded, amountSat, feeratePerKw).exceptionally(failure -> {
            throw Refusals.precondition("the peer accepts no replacement that spends the pending splice's UTXOs, and"
                    + " the wallet cannot pay " + amountSat + " sat with others ("
                    + StageFailure.cause(failure).getMessage() + "): deposit that much and bump once it is confirmed,"
                    + " or wait for the pending splice");
        });
    }

    private CompletionStage<Result> splice(Order order, String terms, boolean replaces,
            BiFunction<Funded, Integer, CompletionStage<Contribution>> contribute) {
        return splice(order, terms, replaces, contribute, (result, _) -> result);
    }

    private CompletionStage<Result> splice(Order order, String terms, boolean replaces,
            BiFunction<Funded, Integer, CompletionStage<Contribution>> contribute,
            BiFunction<Result, Funded, Result> shown) {
        Bytes32 name = order.requestId().isEmpty() ? Bytes32.ZEROES : PaymentName.of(order.requestId(), terms);
        return Errand.of(errand -> find(order.channel()).thenCompose(state -> {
            Optional<Result> earlier = earlier(state.funded(), name, order.requestId());
            if (earlier.isPresent()) {
                return CompletableFuture.completedStage(shown.apply(earlier.get(), state.funded()));
            }
            requirePossible(state, name, order, replaces);
            int perKw = feerate(order, state.funded());
            ChannelRef ref = state.funded().params().ref();
            if (!underWay.add(ref)) {
                throw Refusals.precondition("another splice of the channel is being negotiated");
            }
            return CompletableFuture.completedStage(null).thenCompose(_ -> contribute.apply(state.funded(), perKw))
                    .thenCompose(ours -> ask(ref, new SpliceRequest(name, replaces, perKw, ours), order, errand))
                    .whenComplete((_, _) -> underWay.remove(ref))
                    .thenApply(result -> shown.apply(result, state.funded()));
        }));
    }

    private CompletionStage<Live> find(OutPoint point) {
        return new AwakeChannels(services).counted().thenCompose(_ -> services.channels().members().find(point))
                .thenApply(found -> found.map(ShownChannel::state).filter(Live.class::isInstance).map(Live.class::cast)
                        .orElseThrow(() -> Refusals.notFound("no channel is at " + point.txid().reversed() + ":"
                                + Integer.toUnsignedString(point.index()))));
    }

    private static Optional<Result> earlier(Funded funded, Bytes32 name, String requestId) {
        return funded.splices().receipts().stream()
                .filter(receipt -> PaymentName.id(receipt.request()).equals(PaymentName.id(name))).findFirst()
                .map(receipt -> {
                    Refusals.check(receipt.request().equals(name),
                            "the request id " + requestId + " was used for another splice of this channel");
                    return result(receipt);
                });
    }

    private static Result result(Splices.Receipt receipt) {
        return new Result(receipt, List.of());
    }

    /** BOLT 2 has no way to change max_htlc_value_in_flight_msat after the opening. */
    private Result withLimits(Result result, Funded funded) {
        NodeChannels all = services.channels().all();
        ChannelParams params = funded.params();
        long maximumMsat = all.get(params.ref()).map(all::operatorsPolicy).map(RelayPolicy::htlcMaximumMsat)
                .orElse(Long.MAX_VALUE);
        return new Result(result.receipt(), Stream.of(
                limit(result, params.remote().maxHtlcValueInFlightMsat(),
                        "the peer accepts at most %,d sat in flight, as agreed when the channel was opened"),
                limit(result, params.local().maxHtlcValueInFlightMsat(),
                        "we accept at most %,d sat in flight, as agreed when the channel was opened"),
                limit(result, maximumMsat, "the channel's policy forwards no HTLC above %,d sat: raise it with"
                        + " updatechanpolicy --max_htlc_msat after the lock")).flatMap(Optional::stream).toList());
    }

    private static Optional<String> limit(Result result, long limitMsat, String text) {
        return Long.compareUnsigned(limitMsat, result.receipt().capacitySat() * 1000) >= 0 ? Optional.empty()
                : Optional.of(String.format(Locale.ROOT, text, limitMsat / 1000));
    }

    /** Before the wallet is touched. The channel checks again, with what only it knows. */
    private static void requirePossible(Live state, Bytes32 name, Order order, boolean replaces) {
        if (!(state instanceof Normal)) {
            throw Refusals.precondition(state instanceof AwaitingReady ? "the channel's funding is not confirmed yet"
                    : "the channel is not open: it is in state " + state.name());
        }
        state.funded().splices().incomplete().ifPresent(signing -> {
            throw !name.equals(Bytes32.ZEROES) && signing.request().equals(name) ? undecided(order)
                    : Refusals.precondition("another splice of the channel is being signed");
        });
        SpliceRules.obstacle(state.funded(), replaces, true).ifPresent(why -> {
            throw Refusals.precondition(why);
        });
    }

    private int feerate(Order order, Funded funded) {
        ChainView chain = services.chain().view();
        ChosenFeerate.check(order.feeratePerKw(), chain);
        ChosenFeerate.checkKnown(order.feeratePerKw(), chain);
        int least = funded.splices().unlocked().map(splice -> SpliceRules.leastReplacementPerKw(splice.latest()))
                .orElse(0);
        return ChosenFeerate.relayed(order.feeratePerKw(), chain).orElse(Math.max(least, chain.feeratePerKw()));
    }

    private CompletionStage<Result> ask(ChannelRef ref, SpliceRequest request, Order order, Errand<?> errand) {
        CompletionStage<Effect.Outcome> outcome = outcome(ref, request, errand, 1);
        return outcome.exceptionally(_ -> new Effect.Outcome.Uncertain("")).thenCompose(told -> switch (told) {
            case Effect.Outcome.FundingPublished(OutPoint candidate) -> state(ref).thenApply(state ->
                    receipt(state, candidate).map(SpliceCalls::result).orElseThrow(() -> undecided(order)))
                    .exceptionally(_ -> {
                        throw undecided(order);
                    });
            case Effect.Outcome.Refused(String why) -> state(ref).thenCompose(state ->
                    wallet.release(ref, request.contribution(), state)).handle((_, _) -> {
                        throw Refusals.precondition(why);
                    });
            default -> throw undecided(order);
        });
    }

    /** Core Lightning disconnects when our stfu crosses an update of its own, which a busy channel makes likely. */
    private CompletionStage<Effect.Outcome> outcome(ChannelRef channel, SpliceRequest request, Errand<?> errand,
            int attempt) {
        if (errand.isGivenUp()) {
            return CompletableFuture.completedStage(new Effect.Outcome.Refused(Errand.GIVEN_UP));
        }
        CompletionStage<Effect.Outcome> asked = services.ask(channel,
                replyTo -> new ChannelCommand.Ask(new Command.Splice(request), replyTo), SIGNED_WITHIN);
        return asked.thenCompose(told -> {
            boolean again = attempt < ATTEMPTS && told instanceof Effect.Outcome.Refused(String why)
                    && (why.equals(SpliceRequest.INTERRUPTED)
                            || attempt > 1 && why.equals(SpliceRequest.NOT_CONNECTED));
            return !again ? asked : Patterns.after(RECONNECTED_WITHIN, services.system(),
                    () -> outcome(channel, request, errand, attempt + 1));
        });
    }

    private CompletionStage<ChannelState> state(ChannelRef channel) {
        return services.ask(channel, ChannelCommand.Query::new, ANSWER_WITHIN)
                .thenApply(ChannelCommand.Snapshot::state);
    }

    private static Optional<Splices.Receipt> receipt(ChannelState state, OutPoint candidate) {
        return !(state instanceof Live live) ? Optional.empty() : live.funded().splices().pending()
                .flatMap(splice -> splice.attempt(candidate.txid())).map(Splices.Receipt::of);
    }

    private static Refused undecided(Order order) {
        return new Refused(Refused.Code.DEADLINE_EXCEEDED, "the splice may still be signed when the peer answers: "
                + (order.requestId().isEmpty() ? "look at pendingchannels before you ask again"
                        : "ask again with the request id " + order.requestId() + ", which does not splice twice"));
    }
}
