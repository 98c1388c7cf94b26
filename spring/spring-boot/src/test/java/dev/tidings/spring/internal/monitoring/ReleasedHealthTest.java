package dev.tidings.spring.internal.monitoring;

import static org.awaitility.Awaitility.await;

import dev.tidings.BrokerCondition;
import dev.tidings.BrokerStatus;
import dev.tidings.CircuitBreaker;
import dev.tidings.Tidings;
import dev.tidings.fixtures.Surface;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.spring.Database;
import dev.tidings.spring.Harbour;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.health.contributor.Health;
import tools.jackson.databind.json.JsonMapper;

/** Probes and monitors that were written for a release keep working. */
class ReleasedHealthTest {

    @RegisterExtension
    static final Database database = new Database();

    @RegisterExtension
    final Harbour harbour = new Harbour();

    private final Surface surface = new Surface("health");

    @Test
    void released_statuses_and_details_remain() throws IOException {
        add("connected", of(new BrokerStatus.Connected("here")));
        add("blocked", of(new BrokerStatus.Blocked("low on memory")));
        add("disconnected", of(new BrokerStatus.Disconnected("refused")));
        add("stopped", of(new BrokerStatus.Stopped()));
        database.under(harbour.application(), 4).run(context -> {
            database.run("""
                insert into tidings.saga (id, name, version, key, status, state, progress, correlation_id, due_at,
                                          failures, failed_at, failure)
                select gen_random_uuid(), 'voyage', 1, status, status, '{}', '{}', 'c', now() + interval '1 hour',
                       3, now(), 'no berth'
                  from unnest(array['STUCK', 'RUNNING']) status;
                insert into tidings.unhandled (queue, state, blocks, attempts, ended, first_failure, last_failure, reason,
                                               exchange, routing_key, properties, body)
                values ('mails', 'DEAD', false, 1, 1, now(), now(), 'handler-failed', '', 'mails', '{}', '');
                insert into tidings.outbox (lane, id, must_route, exchange, routing_key, message_id, source, type, time,
                                            media_type, correlation_id, body, held_until, reason)
                values (3, nextval('tidings.outbox_id_3'), true, 'ship.events', 'ship.sighted', 'm', 'urn:test',
                        'ship.sighted', now(), 'application/json', 'c', '', now() + interval '1 hour', 'refused')""");
            var ofInstance = List.of(
                    TroubleKind.BROKER_REFUSES.at("queue mails", 1, "refused"),
                    TroubleKind.OVER_AGE_BUDGET.late("mails", 1, Duration.ofMinutes(1)));
            var indicator = new TidingsHealthIndicator(new TidingsHealth(
                    () -> new BrokerStatus.Connected("here"),
                    () -> List.of(new BrokerCondition("queue mails", "refused", "Grant the right")),
                    () -> Map.of("mails", CircuitBreaker.State.OPEN),
                    () -> Stream.concat(ofInstance.stream(), context.getBean(Tidings.class).troubles().stream())
                            .toList()));
            add(
                    "work waits",
                    await().until(
                                    indicator::health,
                                    health -> health.getDetails().containsKey("heldMessages")));
        });

        surface.assertKeepsReleases();
    }

    private static Health of(BrokerStatus status) {
        return new TidingsHealthIndicator(new TidingsHealth(() -> status, List::of, Map::of, List::of)).health();
    }

    private void add(String situation, Health health) {
        surface.addJson(situation, JsonMapper.shared().convertValue(health, Map.class), Set.of("status"));
    }
}
