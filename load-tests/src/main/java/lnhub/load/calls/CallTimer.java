package lnhub.load.calls;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import lnhub.load.report.CallsReport.Age;
import lnhub.load.report.CallsReport.Key;
import lnhub.load.report.CallsReport.Timing;
import lnhub.load.report.CallsReport.Via;
import lnhub.ops.lnrpc.Payment;

/** Times the calls of one node through each interface that has them. */
final class CallTimer {
    static final int AT_A_TIME = 20;
    private static final int YOUNG_CALLS = 10;
    private static final int COMMANDS = 3;
    private static final int CHAIN_CALLS = 2;
    /** A warm call is repeated for about so long, twice: the second batch counts. */
    private static final double WARM_MS = 500;
    private static final int MOST_WARM_CALLS = 500;

    private final TimedNode node;
    private final TimedNode peer;
    private final Regtest chain;
    private final Placeholders placeholders;
    private final List<Timing> timings = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    CallTimer(TimedNode node, TimedNode peer, Regtest chain, Placeholders placeholders) {
        this.node = node;
        this.peer = peer;
        this.chain = chain;
        this.placeholders = placeholders;
    }

    /** The first calls of a process, then the same once it is warm. */
    void time(List<Call> calls) throws IOException, InterruptedException {
        Map<Key, Timing> young = new LinkedHashMap<>();
        for (Call call : calls) {
            Optional<Timing> grpc = batch(call, Via.GRPC, Age.YOUNG, count(call, YOUNG_CALLS));
            // Only gRPC says that a node lacks a call: REST's 404 is also the answer for a missing invoice.
            Optional<Timing> rest = grpc.isPresent() && has(call, Via.REST)
                    ? batch(call, Via.REST, Age.YOUNG, count(call, YOUNG_CALLS)) : Optional.empty();
            Stream.concat(grpc.stream(), rest.stream()).forEach(timing -> young.put(timing.key(), timing));
        }
        timings.addAll(young.values());
        for (Call call : calls) {
            for (Via via : Via.values()) {
                Timing first = young.get(new Key(call.name(), via == Via.CLI ? Via.GRPC : via, Age.YOUNG));
                if (first != null && has(call, via)) {
                    warm(call, via, first.wallMs()).ifPresent(timings::add);
                }
            }
        }
    }

    private static boolean has(Call call, Via via) {
        boolean isLoad = call.is(Call.Kind.PARALLEL) || call.is(Call.Kind.PEER);
        return switch (via) {
            case GRPC -> true;
            case REST -> !isLoad && Api.hasRoute(call.method());
            case CLI -> !call.arguments().isEmpty();
            case PROCESS -> false;
        };
    }

    private static int count(Call call, int usual) {
        return call.is(Call.Kind.CHAIN) ? CHAIN_CALLS : call.is(Call.Kind.PARALLEL) ? AT_A_TIME * usual : usual;
    }

    private Optional<Timing> warm(Call call, Via via, double youngMs) throws IOException, InterruptedException {
        if (via == Via.CLI || call.is(Call.Kind.CHAIN)) {
            return batch(call, via, Age.WARM, count(call, COMMANDS));
        }
        if (call.is(Call.Kind.PARALLEL)) {
            return batch(call, via, Age.WARM, MOST_WARM_CALLS);
        }
        Optional<Timing> warmUp = batch(call, via, Age.WARM, fitting(youngMs));
        return warmUp.isEmpty() ? warmUp : batch(call, via, Age.WARM, fitting(warmUp.get().wallMs()));
    }

    private static int fitting(double eachMs) {
        return Math.clamp(Math.round(WARM_MS / eachMs), COMMANDS, MOST_WARM_CALLS);
    }

    /** Empty if it fails, or if the node does not have the call. */
    private Optional<Timing> batch(Call call, Via via, Age age, int count) throws IOException, InterruptedException {
        try {
            List<Callable<?>> prepared = prepare(call, via, count);
            long cpuMs = node.cpuMs();
            long began = System.nanoTime();
            run(prepared, call.is(Call.Kind.PARALLEL) ? AT_A_TIME : 1);
            long nanos = System.nanoTime() - began;
            return Optional.of(Timing.of(new Key(call.name(), via, age), count, nanos, node.cpuMs() - cpuMs));
        } catch (ExecutionException | StatusRuntimeException failed) {
            Throwable cause = failed instanceof ExecutionException ? failed.getCause() : failed;
            if (Status.fromThrowable(cause).getCode() != Status.Code.UNIMPLEMENTED) {
                failures.add(call.name() + " by " + via + ": " + cause.getMessage());
            }
            return Optional.empty();
        } finally {
            if (call.is(Call.Kind.CHAIN)) {
                chain.mine(Regtest.DEPTH, node, peer);
            }
        }
    }

    /** For what fills a node, and is not timed. */
    void repeat(String name, int count) throws IOException, InterruptedException {
        Call call = Call.all().stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
        try {
            run(prepare(call, Via.GRPC, count), AT_A_TIME);
        } catch (ExecutionException failed) {
            throw new IOException(name + " fails: " + failed.getCause().getMessage(), failed);
        }
    }

    private List<Callable<?>> prepare(Call call, Via via, int count) throws IOException, InterruptedException {
        Api api = (call.is(Call.Kind.PEER) ? peer : node).api();
        boolean first = call.is(Call.Kind.FIRST);
        List<Callable<?>> prepared = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Callable<?> one = switch (via) {
                case CLI -> api.commandLine(placeholders.fill(call.arguments()));
                case REST -> api.rest(call.method(), placeholders.fill(call.request()), first);
                default -> api.grpc(call.method(), placeholders.fill(call.request()), first)::get;
            };
            prepared.add(call.is(Call.Kind.PAYS) ? () -> requirePaid(one.call()) : one);
        }
        return prepared;
    }

    private static Object requirePaid(Object answer) throws IOException {
        if (answer instanceof Payment payment ? payment.getStatus() != Payment.PaymentStatus.SUCCEEDED
                : !answer.toString().contains("SUCCEEDED")) {
            throw new IOException("the payment has failed: " + answer);
        }
        return answer;
    }

    private static void run(List<Callable<?>> calls, int atATime) throws InterruptedException, ExecutionException {
        try (ExecutorService threads = Executors.newFixedThreadPool(atATime)) {
            // The answers are dropped at once: a list can take megabytes.
            for (Future<Boolean> done : threads.invokeAll(calls.stream()
                    .<Callable<Boolean>>map(call -> () -> call.call() != null).toList())) {
                done.get();
            }
        }
    }

    List<Timing> timings() {
        return timings;
    }

    List<String> failures() {
        return failures;
    }
}
