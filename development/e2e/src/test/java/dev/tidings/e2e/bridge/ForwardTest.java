package dev.tidings.e2e.bridge;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.CircuitBreaker;
import dev.tidings.ConfigurationException;
import dev.tidings.EventRefusedException;
import dev.tidings.EventType;
import dev.tidings.ForwardedEvent;
import dev.tidings.Message;
import dev.tidings.Ordering;
import dev.tidings.Personal;
import dev.tidings.PublishOptions;
import dev.tidings.RetryAfter;
import dev.tidings.Sink;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.UnavailableException;
import dev.tidings.e2e.change.Transport;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.postgres.PostgresBroker;
import dev.tidings.spi.InvalidMessageException;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.ConnectException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.json.JsonMapper;

class ForwardTest {

    @RegisterExtension
    final Harbour harbour = new Harbour(Transport.POSTGRES);

    @Test
    void an_unconfirmed_event_is_not_handled_and_the_next_instance_sends_it_with_the_same_id() {
        var buffering = new Peer(event -> new CompletableFuture<>());
        var first = harbour.start(harbour.forwarder(buffering));
        var published = Harbour.publish(first, 0, 10, 5);
        await().until(() -> buffering.sent.size() == 5);
        first.close();
        assertThat(harbour.count("inbox")).isZero();

        var peer = new Peer(Peer.WORKING);
        harbour.start(harbour.forwarder(peer));

        peer.awaitEachOnceInOrder(10, 5);
        assertThat(peer.confirmed)
                .map(ForwardedEvent::id)
                .containsExactlyInAnyOrderElementsOf(
                        published.stream().map(Message::id).toList());
    }

    @Test
    void an_outage_uses_no_attempts_keeps_the_backlog_in_the_queue_and_is_a_trouble_with_its_age() {
        var peer = new Peer(event -> failedFuture(new ConnectException("https://ada:secret@peer is away")));
        var tidings = harbour.start(harbour.forwarder(peer));
        var hourAgo = PublishOptions.none().time(Instant.now().minusSeconds(3_600));
        tidings.inTransaction(tx -> tx.publish(new Harbour.Loaded("ship-0", 0), hourAgo));
        await().until(() -> peer.sendsOf(0) > 5);
        Harbour.publish(tidings, 1, 300, 100);

        await().until(() -> tidings.circuitBreakers().get(harbour.queue) != CircuitBreaker.State.CLOSED);
        var trouble = Harbour.awaitSinkTrouble(tidings);
        assertThat(trouble.name()).isEqualTo(harbour.queue);
        assertThat(trouble.age()).isGreaterThan(Duration.ofMinutes(59));
        assertThat(trouble.reason())
                .contains("ConnectException", "peer is away")
                .doesNotContain("secret");
        int sends = peer.sent.size();
        await().until(() -> peer.sent.size() > sends);
        assertThat(harbour.count("unhandled")).isLessThan(200);

        peer.behaviour = Peer.WORKING;
        peer.awaitEachOnceInOrder(300, 100);
        assertThat(Harbour.deadLetters(tidings)).isEmpty();
        await().until(() -> Harbour.sinkTrouble(tidings).isEmpty());
    }

    @Test
    void a_refusal_parks_the_event_and_holds_up_only_its_subject() {
        var peer = new Peer(event -> Harbour.numberOf(event) == 0
                ? completedFuture(400).thenAccept(status -> {
                    throw new EventRefusedException("status " + status);
                })
                : completedFuture(null));
        var tidings = harbour.start(harbour.forwarder(peer));
        Harbour.publish(tidings, 0, 4, 2);

        await().until(() -> peer.confirmed.size() == 2 && harbour.count("unhandled") == 2);
        assertThat(peer.numbers()).containsExactly(1, 3);
        assertThat(harbour.count(
                        "unhandled where state = 'DEAD' and reason = 'sink-refused' and detail = 'status 400'"))
                .isOne();

        peer.behaviour = Peer.WORKING;
        tidings.deadLetters().replay(Harbour.deadLetters(tidings).getFirst().id());
        peer.awaitEachOnceInOrder(4, 2);
    }

    @Test
    void waiting_sends_hold_no_connection_and_each_subject_has_only_one() {
        var answer = new CompletableFuture<Void>();
        var peer = new Peer(event -> answer.copy());
        var tidings = harbour.start(harbour.forwarder(peer), harbour.noting(harbour.name + ".other"));
        Harbour.publish(tidings, 0, 60, 30);

        await().until(() -> peer.sent.size() >= 30 && harbour.effects().size() == 60);
        assertThat(peer.sent).map(ForwardedEvent::subject).hasSize(30).doesNotHaveDuplicates();

        answer.complete(null);
        peer.awaitEachOnceInOrder(60, 30);
    }

    @Nested
    @Tag("faults")
    class Failures {

        @Test
        void a_failure_that_looks_like_one_of_tidings_is_still_the_sinks() {
            var failures = List.<Throwable>of(
                    new UnavailableException("no connection"),
                    new SQLException("lost", "08006"),
                    new InvalidMessageException(InvalidMessageException.Reason.MALFORMED, "the answer is no JSON"),
                    new NoClassDefFoundError("a/Client"));
            var peer = new Peer(event -> failedFuture(failures.get(Harbour.numberOf(event))));
            var tidings = harbour.start(harbour.forwarder(peer));
            Harbour.publish(tidings, 0, 4, 4);

            await().until(() -> IntStream.range(0, 4).allMatch(number -> peer.sendsOf(number) > 4));
            assertThat(Harbour.awaitSinkTrouble(tidings).count()).isEqualTo(4);
            peer.behaviour = Peer.WORKING;
            peer.awaitEachOnceInOrder(4, 4);
        }

        @Test
        void a_rule_can_name_the_clients_own_exception_as_a_refusal() {
            var peer = new Peer(event -> failedFuture(new IllegalArgumentException("too large")));
            var tidings = harbour.start(harbour.forwarder(peer).deadLetterOn(IllegalArgumentException.class));
            Harbour.publish(tidings, 0, 1, 1);

            await().until(() -> harbour.count("unhandled where state = 'DEAD' and reason = 'sink-refused'") == 1);
            assertThat(peer.sent).hasSize(1);
        }

        @Test
        void a_send_that_blocks_or_never_completes_ends_with_the_timeout_and_uses_no_attempt() {
            var results = new CopyOnWriteArrayList<CompletableFuture<Void>>();
            var calls = new AtomicInteger();
            var peer = new Peer(Peer.WORKING);
            Sink silent = event -> {
                int call = calls.incrementAndGet();
                if (call <= 3) new CountDownLatch(1).await();
                if (call > 6) return peer.send(event);
                results.add(new CompletableFuture<>());
                return results.getLast();
            };
            var tidings = harbour.start(harbour.forwarder(silent).timeout(Duration.ofMillis(100)));
            Harbour.publish(tidings, 0, 2, 1);

            await().until(() -> peer.numbers().contains(1));
            assertThat(peer.numbers()).startsWith(0);
            assertThat(results).hasSize(3).allMatch(CompletableFuture::isCancelled);
        }

        @Test
        void a_sink_that_returns_null_confirms_nothing() {
            @SuppressWarnings("NullAway")
            Sink careless = event -> null;
            var tidings = harbour.start(harbour.forwarder(careless));
            Harbour.publish(tidings, 0, 1, 1);

            assertThat(Harbour.awaitSinkTrouble(tidings).reason()).contains("returned null");
            assertThat(harbour.count("inbox")).isZero();
        }

        @Test
        void events_that_always_fail_do_not_stop_the_others() {
            var peer = new Peer(event -> Harbour.numberOf(event) < 4 || Harbour.numberOf(event) == 50
                    ? failedFuture(new IOException("status 500"))
                    : completedFuture(null));
            var tidings = harbour.start(harbour.forwarder(peer));
            Harbour.publish(tidings, 0, 4, 100);
            await().until(() -> peer.sendsOf(3) > 10);
            assertThat(tidings.circuitBreakers()).containsValue(CircuitBreaker.State.CLOSED);

            Harbour.publish(tidings, 4, 100, 100);
            await().until(() -> peer.confirmed.size() == 95);
            assertThat(Harbour.awaitSinkTrouble(tidings).count()).isEqualTo(5);
        }

        @Test
        void the_breaker_closes_although_the_events_that_opened_it_go_on_failing() {
            var peer = new Peer(event ->
                    Harbour.numberOf(event) < 12 ? failedFuture(new IOException("status 500")) : completedFuture(null));
            var tidings = harbour.start(harbour.forwarder(peer));
            Harbour.publish(tidings, 0, 12, 100);
            await().until(() -> harbour.count("unhandled") == 12
                    && tidings.circuitBreakers().containsValue(CircuitBreaker.State.OPEN));

            Harbour.publish(tidings, 12, 30, 100);

            await().until(() -> peer.confirmed.size() == 18);
        }

        @Test
        void the_other_side_chooses_the_delay() {
            var peer = new Peer(event -> completedFuture(429).thenAccept(status -> {
                throw new RetryAfter(Duration.ofHours(2));
            }));
            var tidings = harbour.start(harbour.forwarder(peer));
            Harbour.publish(tidings, 0, 1, 1);

            await().until(() ->
                    harbour.count("unhandled where attempts = 0 and due_at > now() + interval '1 hour'") == 1);
            tidings.close();
            assertThat(Harbour.awaitSinkTrouble(harbour.start(harbour.forwarder(peer)))
                            .reason())
                    .contains("PT2H");
            assertThat(peer.sent).hasSize(1);
        }

        @Test
        void a_send_that_ignores_its_interrupt_is_a_trouble_and_is_not_overtaken() {
            var answer = new CompletableFuture<Boolean>();
            var peer = new Peer(event -> {
                answer.join();
                return completedFuture(null);
            });
            var tidings = harbour.start(harbour.forwarder(peer).timeout(Duration.ofMillis(100)));
            Harbour.publish(tidings, 0, 2, 1);

            assertThat(Harbour.awaitSinkTrouble(tidings).reason()).contains("instead of join()");
            assertThat(peer.sent).hasSize(1);
            answer.complete(true);
            await().until(() ->
                    peer.numbers().contains(1) && Harbour.sinkTrouble(tidings).isEmpty());
        }

        @Test
        void the_trouble_names_the_root_cause() {
            var wrapped = new IllegalStateException("error in handler", new IOException("the key is no byte array"));
            var tidings = harbour.start(harbour.forwarder(event -> failedFuture(wrapped)));
            Harbour.publish(tidings, 0, 1, 1);

            assertThat(Harbour.awaitSinkTrouble(tidings).reason()).contains("error in handler", "no byte array");
        }
    }

    @Nested
    @Tag("faults")
    class Forms {

        @EventType(value = "ship.boarded", exchange = "${harbour}")
        record Boarded(
                @Subject String person, @Personal @Nullable String passport) {}

        private final Peer peer = new Peer(Peer.WORKING);

        private ForwardedEvent forwarded(Tidings tidings, Record event) {
            int before = peer.confirmed.size();
            var options = PublishOptions.none().extension("tenant", "a\"b\\");
            tidings.inTransaction(tx -> tx.publish(event, options));
            await().until(() -> peer.confirmed.size() > before);
            return peer.confirmed.getLast();
        }

        @Test
        void each_form_leaves_as_a_cloud_event_with_its_data_untouched() {
            var tidings = harbour.start(
                    harbour.builder().propagate("tenant", "x-tenant").subscribe(harbour.forwarder(peer)));
            var events = Map.of(
                    new Harbour.Loaded("Zoë", 1), "{\"ship\":\"Zoë\",\"number\":1}",
                    new Harbour.Weighed("a\"b", new BigDecimal("1.10")), "{\"ship\":\"a\\\"b\",\"tons\":1.10}",
                    new Harbour.Left("c"), "{\"ship\":\"c\"}");

            events.forEach((record, data) -> {
                var event = forwarded(tidings, record);
                var json = JsonMapper.shared().readTree(event.cloudEvent());
                assertThat(event.data()).isEqualTo(data);
                assertThat(event.cloudEvent()).contains("\"data\":" + data);
                assertThat(json.path("specversion").asString()).isEqualTo("1.0");
                assertThat(json.path("id").asString()).isEqualTo(event.id());
                assertThat(json.path("source").asString()).isEqualTo("urn:test:harbour");
                assertThat(json.path("subject").asString(null)).isEqualTo(event.subject());
                assertThat(json.path("tenant").asString()).isEqualTo("a\"b\\");
                assertThat(event.headers()).containsOnly(Map.entry("x-tenant", "a\"b\\"));
            });
        }

        @Test
        void events_without_a_subject_share_the_key_of_their_transaction() {
            var tidings = harbour.start(harbour.forwarder(peer));
            tidings.inTransaction(tx -> tx.publishAll(List.of(new Harbour.Left("a"), new Harbour.Left("b"))));

            await().until(() -> peer.confirmed.size() == 2);
            assertThat(peer.confirmed)
                    .map(ForwardedEvent::key)
                    .containsOnly(peer.confirmed.getFirst().id());
        }

        @Test
        void personal_data_leaves_encrypted() {
            var key = Base64.getEncoder().encodeToString(new byte[32]);
            var tidings = harbour.start(
                    harbour.builder().masterKeys(key).types(Boarded.class).subscribe(harbour.forwarder(peer)));

            var event = forwarded(tidings, new Boarded("ada", "C01X00T47"));

            assertThat(event.cloudEvent() + event.data()).contains("passport").doesNotContain("C01X00T47");
        }

        @Test
        void only_the_chosen_events_leave() {
            var tidings = harbour.start(Subscription.of(harbour.queue).forward(harbour.name, "ship.left", peer));
            Harbour.publish(tidings, 0, 3, 1);

            assertThat(forwarded(tidings, new Harbour.Left("a")).type()).isEqualTo("ship.left");
            assertThat(peer.sent).hasSize(1);
        }
    }

    @Test
    @Tag("faults")
    void a_setup_that_would_lose_or_stop_events_is_refused_with_its_remedy() {
        var forwarder = harbour.forwarder(Peer.WORKING);
        var own = PostgresBroker.of(harbour.pool);
        Map.of(
                        "queue of its own",
                                harbour.builder().subscribe(forwarder).subscribe(harbour.noting(harbour.queue)),
                        "is a broadcast",
                                harbour.builder()
                                        .subscribe(
                                                forwarder.ordered(Ordering.NONE).broadcast()),
                        "Remove batched", harbour.builder().subscribe(forwarder.batched(5)),
                        "own broker", harbour.builder().broker(own).subscribe(harbour.forwarder(Sink.to(own))),
                        "needs a store",
                                Tidings.builder()
                                        .source("urn:a")
                                        .broker(own)
                                        .format(CloudEventsJson.format())
                                        .subscribe(forwarder))
                .forEach((remedy, builder) -> assertThatThrownBy(builder::build)
                        .isInstanceOf(ConfigurationException.class)
                        .hasMessageContaining(remedy));
    }
}
