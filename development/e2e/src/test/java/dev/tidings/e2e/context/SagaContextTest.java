package dev.tidings.e2e.context;

import static dev.tidings.e2e.context.InMemory.ACME;
import static dev.tidings.e2e.context.InMemory.take;
import static dev.tidings.saga.Outcome.fail;
import static dev.tidings.saga.Outcome.proceed;
import static java.time.Duration.ofMillis;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.Message;
import dev.tidings.MessageInterceptor;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.e2e.context.Rentals.Done;
import dev.tidings.e2e.context.Rentals.Hold;
import dev.tidings.e2e.context.Rentals.Refused;
import dev.tidings.e2e.context.Rentals.Release;
import dev.tidings.e2e.context.Rentals.Requested;
import dev.tidings.e2e.context.Rentals.State;
import dev.tidings.saga.Saga;
import dev.tidings.saga.SagaRequest;
import dev.tidings.saga.SagaStatus;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A saga keeps the context of its start event, whatever moves it later. */
class SagaContextTest {

    @RegisterExtension
    final InMemory world = new InMemory();

    private final Queue<String> seenBySaga = new ConcurrentLinkedQueue<>();
    private final Queue<Message<?>> commands = new ConcurrentLinkedQueue<>();
    private final Queue<Message<?>> ends = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean refusesRelease = new AtomicBoolean(true);

    @Test
    void it_survives_timeouts_a_compensation_a_person_and_replies_of_another_tenant() {
        startCars();
        var tidings = world.start(builder -> builder.propagate("tenant")
                .interceptor(new Tenants())
                .interceptor(new MessageInterceptor() {
                    @Override
                    public void handling(Message<?> message, Next next) throws Exception {
                        next.run(tx -> seenBySaga.add(message.type() + " " + Tenants.CURRENT.get()));
                    }
                })
                .saga(saga()));

        tidings.publisher().publish(new Requested("1"), ACME);
        await().until(() -> isStuck(tidings) && seenBySaga.contains("rental.done acme"));
        refusesRelease.set(false);
        await().until(() -> {
            tidings.sagas()
                    .request(requireNonNull(tidings.sagas().find("rental", "1")).id(), SagaRequest.RESUME, "repaired");
            return !ends.isEmpty();
        });

        assertThat(take(ends).extensions()).containsEntry("tenant", "acme");
        assertThat(commands)
                .allSatisfy(command -> assertThat(command.extensions()).containsEntry("tenant", "acme"))
                .extracting(Message::type)
                .containsSubsequence("rental.hold", "rental.hold", "rental.release", "rental.release");
        assertThat(seenBySaga)
                .containsOnly(
                        "rental.requested acme",
                        "tidings.saga-due acme",
                        "tidings.saga-timeout acme",
                        "rental.done acme");
    }

    private static boolean isStuck(Tidings tidings) {
        var saga = tidings.sagas().find("rental", "1");
        return saga != null && saga.status() == SagaStatus.STUCK;
    }

    private Saga<State> saga() {
        return Saga.named("rental", 1, State.class)
                .startedBy(Requested.class, Requested::key, requested -> new State(requested.key()))
                .step(
                        "car",
                        Hold.class,
                        state -> new Hold(state.key()),
                        step -> step.timeout(ofMillis(100))
                                .retry(Backoff.fixed(ofMillis(10)).attempts(2))
                                .compensation(
                                        Release.class,
                                        state -> new Release(state.key()),
                                        undo -> undo.onReply((state, done) ->
                                                refusesRelease.get() ? fail(state, "refused") : proceed(state))))
                .compensatedBy(Refused.class, (state, reason) -> new Refused(state.key()));
    }

    /** Never answers the first command, and puts a wrong tenant on its replies. */
    private void startCars() {
        world.start(builder -> builder.interceptor(new MessageInterceptor() {
                    @Override
                    public PublishOptions publishing(Record data, PublishOptions options) {
                        return options.extension("tenant", "globex");
                    }
                })
                .subscribe(Subscription.of("cars.queue")
                        .concurrency(1)
                        .retry(Backoff.none())
                        .answerWithIntent(Hold.class, (message, tx) -> {}, (message, tx) -> {
                            commands.add(message);
                            throw new IllegalStateException("no answer");
                        })
                        .answer(Release.class, (message, tx) -> {
                            commands.add(message);
                            return new Done();
                        })
                        .on(Refused.class, (message, tx) -> ends.add(message))));
    }
}
