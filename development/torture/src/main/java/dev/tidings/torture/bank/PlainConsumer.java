package dev.tidings.torture.bank;

import static org.awaitility.Awaitility.await;

import dev.tidings.torture.ledger.Violation;
import dev.tidings.torture.ledger.Violation.Check;
import dev.tidings.torture.world.Tap;
import dev.tidings.torture.world.World;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/**
 * A subscriber without an inbox, which keeps the last event of each account. It watches one fault at a time, because a
 * paused process may send a late copy, and a producer may repeat an old event on purpose.
 */
public final class PlainConsumer implements AutoCloseable {

    private final World world;
    private final Accounts accounts;
    private final Tap tap;
    private final Map<String, Long> before;

    /** The caller holds the traffic. */
    public PlainConsumer(World world) throws Exception {
        this.world = world;
        this.accounts = new Accounts(world.databases());
        awaitSent();
        this.before = accounts.lastSequences();
        this.tap = world.queues().tap(Queues.BOOKING);
        tap.declare();
    }

    public void reconnect() throws Exception {
        tap.declare();
    }

    private void awaitSent() {
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(500))
                .during(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(SQLException.class)
                .until(accounts::hasSentAllTransfers);
    }

    /** Compares its state with the producers'. The caller holds the traffic. */
    public void judge() throws Exception {
        awaitSent();
        var last = new HashMap<String, Long>();
        var seen = new HashSet<List<Object>>();
        for (var body : tap.read()) {
            var data = JsonMapper.shared().readTree(body).path("data");
            last.put(data.path("from").asString(), data.path("sequence").asLong());
            seen.add(List.of(data.path("from").asString(), data.path("sequence").asLong()));
        }
        accounts.lastSequences().forEach((account, newest) -> {
            long from = before.getOrDefault(account, 0L);
            for (long sequence = from + 1; sequence <= newest; sequence++)
                if (!seen.contains(List.<Object>of(account, sequence)))
                    world.found(new Violation(Check.LOST, "the plain consumer lacks " + sequence + " of " + account));
            if (newest > from && seen.contains(List.<Object>of(account, newest)) && !newest.equals(last.get(account)))
                world.found(new Violation(
                        Check.ORDER,
                        "the plain consumer keeps " + last.get(account) + " of " + account + ", not " + newest));
        });
    }

    @Override
    public void close() {
        tap.close();
    }
}
