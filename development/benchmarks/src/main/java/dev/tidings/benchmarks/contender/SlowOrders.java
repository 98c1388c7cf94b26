package dev.tidings.benchmarks.contender;

import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.benchmarks.contender.OrderSaga.Charge;
import dev.tidings.benchmarks.contender.OrderSaga.Completed;
import dev.tidings.benchmarks.contender.OrderSaga.Confirm;
import dev.tidings.benchmarks.contender.OrderSaga.Placed;
import dev.tidings.benchmarks.contender.OrderSaga.Reserve;
import dev.tidings.benchmarks.contender.OrderSaga.State;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.rabbitmq.RabbitBroker;
import dev.tidings.saga.Saga;
import dev.tidings.spi.Transactions;
import dev.tidings.spi.monitoring.MessageTracing;
import dev.tidings.spi.store.Store;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Many orders at once, whose three participants each take seconds. The saga's service and the participants are two
 * applications in one new process. It uses only the API of release {@code 9e1fd961}, so that it can run on that one.
 */
public final class SlowOrders {

    /** No order may time out, however long the queues get. */
    private static final Duration PATIENCE = Duration.ofHours(1);

    private static final int PLACED_AT_ONCE = 100;

    private static final Pattern TIMERS = Pattern.compile("tidings-sagas");

    private final Place place;
    private final int orders;
    private final Duration step;
    private final Tally tally = new Tally();
    private final TimeoutProbes probes = new TimeoutProbes(tally);
    private final LongAdder timerTransactions = new LongAdder();

    /**
     * @param orders its latencies say how late the timeouts of the probes were
     * @param timerTransactions those of the probes included; the search for due sagas does not count
     */
    public record Result(Measurement orders, long timerTransactions, int probes) {}

    private SlowOrders(Place place, int orders, Duration step) {
        this.place = place;
        this.orders = orders;
        this.step = step;
    }

    /** @param release class path of an earlier release; empty for the current code */
    public static Result measure(Place place, int orders, Duration step, String release)
            throws IOException, InterruptedException, URISyntaxException {
        var benchmarks = Path.of(SlowOrders.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        var current = System.getProperty("java.class.path");
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-cp",
                release.isEmpty() ? current : String.join(File.pathSeparator, benchmarks.toString(), release, current),
                "-Dbench.step=" + step,
                SlowOrders.class.getName(),
                Integer.toString(orders)));
        command.addAll(place.arguments());
        var process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            var line = process.inputReader().readLine();
            if (line == null) throw new BenchException("the slow orders did not end; see the output above.");
            process.waitFor();
            return JsonMapper.shared().readValue(line, Result.class);
        } finally {
            process.destroyForcibly();
        }
    }

    public static void main(String[] arguments) throws Exception {
        var answers = System.out;
        System.setOut(System.err); // other output must not be mistaken for the answer
        var step = Duration.parse(System.getProperty("bench.step"));
        var result = new SlowOrders(Place.of(arguments), Integer.parseInt(arguments[0]), step).run();
        answers.println(JsonMapper.shared().writeValueAsString(result));
        answers.flush();
        System.exit(0);
    }

    private Result run() throws InterruptedException {
        try (var pool = place.pool(Orders.CONNECTIONS);
                var theirs = place.pool(Orders.CONNECTIONS)) {
            var ofParticipants = PostgresStore.of(theirs, Schemas.READER);
            try (var absent = application("absent", ofParticipants)
                    .subscribe(TimeoutProbes.participant())
                    .build()) {
                absent.start(); // leaves a queue that nobody reads
            }
            try (var participants = participants(ofParticipants);
                    var service = service(PostgresStore.of(pool, Schemas.SCHEMA))) {
                participants.start();
                service.start();
                return placeAndAwait(service);
            }
        }
    }

    private Result placeAndAwait(Tidings service) throws InterruptedException {
        tally.restart();
        tally.begin();
        for (int left = orders; left > 0; left -= PLACED_AT_ONCE) {
            var placed = Stream.generate(() -> new Placed(UUID.randomUUID(), Orders.PRODUCT, 1))
                    .limit(Math.min(left, PLACED_AT_ONCE))
                    .toList();
            service.inTransaction(tx -> tx.publishAll(placed));
        }
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (tally.messages() < orders || probes.areOpen()) {
            if (System.nanoTime() - end > 0) throw new BenchException("only " + tally.messages() + " orders ended.");
            if (tally.messages() < orders) probes.begin(service);
            Thread.sleep(TimeoutProbes.BETWEEN);
        }
        return new Result(tally.soFar(), timerTransactions.sum(), probes.count());
    }

    private Tidings.Builder application(String name, Store store) {
        return Tidings.builder()
                .source("urn:tidings:benchmarks:" + name)
                .broker(RabbitBroker.builder(place.broker()).build())
                .format(CloudEventsJson.format())
                .store(store);
    }

    /** Each waits in its span, before its transaction. Later it would hold a connection, or a place in the line for one. */
    private Tidings participants(Store store) {
        var application = application("participants", store).tracing(new MessageTracing() {
            @Override
            public <R extends @Nullable Object> R handle(HandledMessages messages, Callable<R> work) throws Exception {
                Thread.sleep(step);
                return work.call();
            }
        });
        for (var participant : OrderSaga.participants(new Accounts()))
            application.subscribe(participant.concurrency(orders));
        return application.build();
    }

    private Tidings service(Store store) {
        return application("orders", store)
                .transactions(before(store.transactions(), TIMERS, timerTransactions::increment))
                .types(Placed.class, TimeoutProbes.Begun.class)
                .saga(saga())
                .saga(probes.saga())
                .subscribe(Subscription.of("order.ends")
                        .atLeastOnce()
                        .on(Completed.class, (message, tx) -> tally.allDone(1)))
                .build();
    }

    private static Saga<State> saga() {
        return Saga.named("order", 1, State.class)
                .startedBy(Placed.class, Placed::orderId, State::of)
                .step(
                        "stock",
                        Reserve.class,
                        s -> new Reserve(s.orderId(), s.product(), s.quantity()),
                        step -> step.timeout(PATIENCE).readOnly())
                .step(
                        "payment",
                        Charge.class,
                        s -> new Charge(s.orderId(), s.quantity()),
                        step -> step.timeout(PATIENCE).readOnly())
                .step(
                        "delivery",
                        Confirm.class,
                        s -> new Confirm(s.orderId()),
                        step -> step.timeout(PATIENCE).irreversible())
                .completedBy(Completed.class, s -> new Completed(s.orderId(), s.charge()));
    }

    /** Runs an action before each transaction of some threads. A proxy forwards the methods of each release. */
    private static Transactions before(Transactions transactions, Pattern threads, Runnable action) {
        return (Transactions) Proxy.newProxyInstance(
                Transactions.class.getClassLoader(), new Class<?>[] {Transactions.class}, (self, method, arguments) -> {
                    var thread = Thread.currentThread().getName();
                    if (method.getName().equals("call")
                            && threads.matcher(thread).matches()) action.run();
                    try {
                        return method.invoke(transactions, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
