package dev.tidings.e2e.context;

import static dev.tidings.e2e.context.InMemory.ACME;
import static dev.tidings.e2e.context.InMemory.take;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Message;
import dev.tidings.MessageHandler;
import dev.tidings.MessageInterceptor;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.deadletter.LastFailure;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.context.Rentals.Booked;
import dev.tidings.e2e.context.Rentals.Listed;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Interceptors around the handlers of a subscription, also those that misbehave. */
class InterceptorTest {

    private static final String QUEUE = "desk.queue";

    @RegisterExtension
    final InMemory world = new InMemory();

    private final Queue<String> calls = new ConcurrentLinkedQueue<>();

    private interface Around {
        void run(Message<?> message, MessageInterceptor.Next next) throws Exception;
    }

    @Test
    void the_first_interceptor_is_the_outermost_and_prepares_first() {
        var tidings = world.start(builder -> builder.interceptor(noting("a"))
                .interceptor(noting("b"))
                .subscribe(desk((message, tx) -> calls.add("handler"))));

        tidings.publisher().publish(new Booked("1"));

        await().until(() -> calls.size() == 7);
        assertThat(calls).containsExactly("a in", "b in", "a prepares", "b prepares", "handler", "b out", "a out");
    }

    private MessageInterceptor noting(String name) {
        return around((message, next) -> {
            calls.add(name + " in");
            next.run(tx -> calls.add(name + " prepares"));
            calls.add(name + " out");
        });
    }

    @Test
    void the_tenant_of_a_thread_reaches_each_way_of_publishing() {
        var tidings = world.start(builder -> {
            // snippet: context-add
            builder.propagate("tenant").interceptor(new Tenants());
            // end
            return builder.subscribe(desk((message, tx) -> calls.add(String.valueOf(Tenants.CURRENT.get()))));
        });

        Tenants.CURRENT.set("acme");
        try {
            tidings.publisher().publishAll(List.of(new Booked("1"), new Booked("2")));
            tidings.inTransaction(tx -> tx.publish(new Booked("3")));
            tidings.inTransaction(tx -> tx.schedule(Duration.ZERO, new Booked("4")));
        } finally {
            Tenants.CURRENT.remove();
        }

        await().until(() -> calls.size() == 4);
        assertThat(calls).containsOnly("acme");
    }

    @Test
    void options_that_lack_those_of_the_publisher_are_refused() {
        var tidings = world.start(builder -> builder.types(Booked.class).interceptor(new MessageInterceptor() {
            @Override
            public PublishOptions publishing(Record data, PublishOptions options) {
                return ACME;
            }
        }));

        assertThatThrownBy(() -> tidings.publisher().publish(new Booked("1"), ACME.id("order-1")))
                .hasMessageContaining("dropped options of the message");
    }

    @Test
    void an_exception_before_the_handler_fails_the_attempt() {
        var failure = failureWith((message, next) -> {
            throw new SecurityException("unknown tenant");
        });

        assertThat(failure.exception()).isEqualTo(SecurityException.class.getName());
        assertThat(calls).isEmpty();
    }

    @Test
    void a_message_is_not_dropped_if_an_interceptor_never_calls_the_handler() {
        assertThat(failureWith((message, next) -> {}).detail()).contains("returned without next.run()");
    }

    @Test
    void a_handler_cannot_be_moved_to_another_thread() {
        var failure = failureWith((message, next) -> {
            var task = new FutureTask<>(() -> {
                next.run();
                return message;
            });
            Thread.startVirtualThread(task);
            task.get();
        });

        assertThat(failure.detail()).contains("on its own thread");
        assertThat(calls).isEmpty();
    }

    @Test
    void a_failure_of_the_handler_counts_although_an_interceptor_catches_it() {
        var failure = failureWith((message, next) -> {
            assertThatThrownBy(next::run).hasMessage("no car");
            assertThatThrownBy(next::run).hasMessageContaining("once");
        });

        assertThat(failure.detail()).contains("no car");
        assertThat(calls).containsExactly("handler");
    }

    @Test
    void an_interceptor_that_hangs_before_the_handler_has_the_timeout_of_the_handler() {
        var failure = failureWith(
                (message, next) -> new CountDownLatch(1).await(), desk -> desk.timeout(Duration.ofMillis(50)));

        assertThat(failure.exception()).contains("Timeout");
    }

    @Test
    void an_exception_after_the_commit_does_not_repeat_the_handler() {
        var tidings = world.start(builder -> builder.interceptor(around((message, next) -> {
                    next.run();
                    throw new IllegalStateException("too late");
                }))
                .subscribe(desk((message, tx) -> calls.add(message.data().key()))
                        .atLeastOnce()
                        .concurrency(1)));

        tidings.publisher().publishAll(List.of(new Booked("1"), new Booked("2")));

        await().until(() -> calls.size() == 2);
        assertThat(calls).containsExactly("1", "2");
        assertThat(tidings.deadLetters().count(UnhandledFilter.ALL)).isZero();
    }

    @Test
    void only_messages_with_the_same_context_share_a_batch() throws Exception {
        var store = InMemoryStore.create();
        var transactions = new NotedTransactions(store.parts().transactions(), false);
        var gate = new CountDownLatch(1);
        var tidings = world.start(builder -> builder.store(store)
                .transactions(transactions)
                .propagate("tenant")
                .interceptor(new Tenants())
                .subscribe(desk((message, tx) -> NotedTransactions.noteTenant())
                        .on(Listed.class, (message, tx) -> {
                            calls.add("gate");
                            gate.await();
                        })
                        .concurrency(1)
                        .batched(10)));
        tidings.publisher().publish(new Listed("first"));
        take(calls);

        for (int i = 0; i < 9; i++)
            tidings.publisher().publish(new Booked("" + i), ACME.extension("tenant", "t" + i % 2));
        await().until(() -> world.broker().unsettled(QUEUE) == 10);
        gate.countDown();

        await().until(() -> transactions.tenants().size() == 9);
        assertThat(transactions.committed())
                .allSatisfy(tenants -> assertThat(tenants).containsOnly(tenants.getFirst()))
                .anySatisfy(tenants -> assertThat(tenants).hasSizeGreaterThan(1));
    }

    private LastFailure failureWith(Around around) {
        return failureWith(around, UnaryOperator.identity());
    }

    private LastFailure failureWith(Around around, UnaryOperator<Subscription> settings) {
        Tidings tidings = world.start(builder -> builder.interceptor(around(around))
                .subscribe(settings.apply(desk((message, tx) -> {
                    calls.add("handler");
                    throw new IllegalStateException("no car");
                }))));
        tidings.publisher().publish(new Booked("1"));
        await().until(() -> tidings.deadLetters().count(UnhandledFilter.ALL) == 1);
        return tidings.deadLetters().list(UnhandledFilter.ALL, 0, 1).getFirst().failure();
    }

    private static Subscription desk(MessageHandler<Booked> handler) {
        return Subscription.of(QUEUE).retry(Backoff.none()).on(Booked.class, handler);
    }

    private static MessageInterceptor around(Around around) {
        return new MessageInterceptor() {
            @Override
            public void handling(Message<?> message, Next next) throws Exception {
                around.run(message, next);
            }
        };
    }
}
