package dev.tidings.torture.shop;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.tidings.postgres.PostgresStore;
import dev.tidings.saga.SagaRequest;
import dev.tidings.torture.fault.Fault;
import dev.tidings.torture.fault.FaultInjector;
import dev.tidings.torture.ledger.Answer;
import dev.tidings.torture.ledger.Violation;
import dev.tidings.torture.report.Progress;
import dev.tidings.torture.world.World;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run with orders: places them while faults strike, waits until they have ended, and compares the books. */
final class OrderRun implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(OrderRun.class);
    private static final int LOOK_MILLIS = 1_000;

    /** Longer than any retry delay. */
    private static final Duration PATIENCE = Duration.ofMinutes(6);

    /** Number of quiet polls in a row, because the broker's numbers are some seconds old. */
    private static final int QUIET_LOOKS = 6;

    private final World world;
    private final OrderPlan placing;
    private final Progress progress;
    private final GatewayClient till = new GatewayClient();
    private final Tables tables;

    OrderRun(World world, OrderPlan placing, Progress progress) {
        this.world = world;
        this.placing = placing;
        this.progress = progress;
        this.tables = new Tables(world.databases());
    }

    /** @param faults kinds of faults, in addition to those of the gateway */
    OrderFindings run(List<Fault> faults, Duration faultEvery)
            throws IOException, InterruptedException, SQLException, TimeoutException {
        world.begin(new Shop(till.uri()));
        var herald = OrderEventLog.listening(world.brokers().uri());
        Shop.stock(world.databases().consumers(), placing.stock());
        progress.say("the shop is running");
        var kinds = new ArrayList<>(faults);
        if (!faults.isEmpty()) {
            till.tell(GatewayClient.USUAL);
            kinds.add(GatewayFault.failing(till));
            kinds.add(GatewayFault.hanging(till));
        }
        var striker = new FaultInjector(world, kinds, faultEvery, placing.seed(), progress::say);
        var customers = new Customers(world.producers());
        long began = System.nanoTime();
        place(customers, striker);
        var placed = Duration.ofNanos(System.nanoTime() - began);
        settle(customers, striker, true);
        var stuck = tables.stuck();
        if (!stuck.isEmpty()) {
            till.tell(GatewayClient.MENDED);
            resume(stuck);
            settle(customers, striker, false);
        }
        var took = new OrderFindings.Took(placed, Duration.ofNanos(System.nanoTime() - began));
        progress.end();
        return judged(customers, striker, herald, took, stuck);
    }

    private void place(Customers customers, FaultInjector striker) throws InterruptedException {
        var thread = Thread.ofPlatform().name("customers").start(() -> {
            try {
                customers.place(placing);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        striker.start();
        try {
            while (thread.isAlive()) {
                world.startWhatDied();
                show("placing", customers, striker);
                thread.join(LOOK_MILLIS);
            }
        } finally {
            customers.stop();
            thread.join();
            striker.end();
        }
    }

    /**
     * Waits until all orders have ended and nothing is left, or until nothing has moved for {@link #PATIENCE}.
     *
     * @param stuckIsAnEnd whether a stuck saga counts as ended
     */
    private void settle(Customers customers, FaultInjector striker, boolean stuckIsAnEnd) throws InterruptedException {
        var before = Pulse.NONE;
        long moved = System.nanoTime();
        int quiet = 0;
        while (quiet < QUIET_LOOKS && System.nanoTime() - moved < PATIENCE.toNanos()) {
            world.startWhatDied();
            var pulse = pulse();
            if (!pulse.equals(before)) moved = System.nanoTime();
            before = pulse;
            quiet = pulse.isAtRest(customers.count(), stuckIsAnEnd) ? quiet + 1 : 0;
            show("settling", customers, striker);
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS); // poll interval
        }
    }

    private record Pulse(Map<String, Long> statuses, long moves, List<String> left) {

        static final Pulse NONE = new Pulse(Map.of(), -1, List.of());

        private boolean isAtRest(int orders, boolean stuckIsAnEnd) {
            long sagas = statuses.values().stream().mapToLong(each -> each).sum();
            return sagas == orders
                    && !statuses.containsKey("RUNNING")
                    && !statuses.containsKey("COMPENSATING")
                    && (stuckIsAnEnd || !statuses.containsKey("STUCK"))
                    && left.isEmpty();
        }
    }

    private Pulse pulse() {
        try {
            return new Pulse(tables.statuses(), tables.moves(), left());
        } catch (SQLException | IllegalStateException e) {
            log.debug("cannot read the progress: {}", e.toString());
            return Pulse.NONE;
        }
    }

    /** Asks the broker last, because it answers slowly and its numbers are some seconds old. */
    private List<String> left() throws SQLException {
        var left = new ArrayList<>(tables.left());
        if (left.isEmpty())
            world.brokers().depths().forEach((queue, depth) -> {
                if (depth > 0 && ShopQueues.all().contains(queue)) left.add(depth + " messages on " + queue);
            });
        return left;
    }

    private void resume(List<UUID> stuck) {
        var database = world.databases().producers();
        var config = new HikariConfig();
        config.setDataSource(database.dataSource());
        config.setMaximumPoolSize(2);
        try (var pool = new HikariDataSource(config)) {
            var sagas = PostgresStore.of(pool, Shop.ORDERS + "_tidings").parts().sagas();
            for (var each : stuck) sagas.request(each, SagaRequest.RESUME, "the gateway takes refunds again");
        }
    }

    private OrderFindings judged(
            Customers customers, FaultInjector striker, OrderEventLog herald, OrderFindings.Took took, List<UUID> stuck)
            throws IOException, InterruptedException, SQLException {
        var ledgers = new Ledgers(
                tables.sagas(),
                tables.orders(),
                tables.reservations(),
                tables.payments(),
                tables.stock(),
                herald.told(),
                left());
        var books = till.books();
        var violations = new ArrayList<>(Auditor.audit(customers.taken(), placing.stock(), ledgers, books));
        if (customers.count() != placing.orders())
            violations.add(harness("of " + placing.orders() + " orders " + customers.count() + " were taken"));
        customers.complaints().forEach(what -> violations.add(harness(what)));
        striker.failures().forEach(what -> violations.add(harness(what)));
        var ends = count(
                ledgers.sagas().values().stream().map(Ledgers.SagaRow::status).toList());
        if (ends.getOrDefault("COMPLETED", 0L) * 2 < placing.orders())
            violations.add(harness("of " + placing.orders() + " orders only " + ends.get("COMPLETED")
                    + " were confirmed: too few went right to say much"));
        return new OrderFindings(
                placing,
                took,
                stuck.stream().map(UUID::toString).toList(),
                ends,
                count(books.values().stream().map(GatewayClient.Entry::state).toList()),
                striker.struck(),
                violations);
    }

    private static Violation harness(String what) {
        return new Violation(Violation.Check.HARNESS, what);
    }

    private static Map<String, Long> count(List<String> words) {
        return words.stream().collect(groupingBy(word -> word, TreeMap::new, counting()));
    }

    private void show(String phase, Customers customers, FaultInjector striker) {
        if (!progress.isDue()) return;
        long ended = 0;
        try {
            for (var status : tables.statuses().entrySet())
                if (!List.of("RUNNING", "COMPENSATING").contains(status.getKey())) ended += status.getValue();
        } catch (SQLException e) {
            log.debug("cannot count the sagas: {}", e.toString());
        }
        var taken = Map.of(Answer.ACKNOWLEDGED, customers.count());
        progress.show(new Progress.State(
                phase, placing.orders(), taken, ended, striker.struck().size()));
    }

    @Override
    public void close() {
        till.close();
    }
}
