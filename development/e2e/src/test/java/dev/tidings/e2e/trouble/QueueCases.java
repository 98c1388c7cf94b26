package dev.tidings.e2e.trouble;

import static dev.tidings.internal.trouble.TroubleKind.BROKER_DEAD_LETTERS;
import static dev.tidings.internal.trouble.TroubleKind.CIRCUIT_BREAKER_OPEN;
import static dev.tidings.internal.trouble.TroubleKind.DEAD_LETTERS;
import static dev.tidings.internal.trouble.TroubleKind.HANDLERS_STUCK;
import static dev.tidings.internal.trouble.TroubleKind.JOB_STALLED;
import static dev.tidings.internal.trouble.TroubleKind.OVER_AGE_BUDGET;
import static dev.tidings.internal.trouble.TroubleKind.QUEUE_LATE;
import static dev.tidings.internal.trouble.TroubleKind.QUEUE_PAUSED;
import static dev.tidings.internal.trouble.TroubleKind.QUEUE_UNCONSUMED;
import static dev.tidings.internal.trouble.TroubleKind.RETRIES_STUCK;
import static dev.tidings.internal.trouble.TroubleKind.SUBJECTS_BLOCKED;
import static dev.tidings.internal.trouble.TroubleKind.SUBJECTS_LATE;
import static java.util.Map.entry;
import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import dev.tidings.Backoff;
import dev.tidings.PublishOptions;
import dev.tidings.Subscription;
import dev.tidings.deadletter.ReplayPace;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.e2e.trouble.Case.Remedy;
import dev.tidings.e2e.trouble.Mail.UserCreated;
import dev.tidings.internal.cursor.CursorRecords;
import dev.tidings.internal.trouble.TroubleKind;
import dev.tidings.operations.audit.Audit;
import dev.tidings.operations.audit.AuditReport;
import dev.tidings.operations.audit.Settlements;
import dev.tidings.operations.job.Job;
import dev.tidings.operations.job.JobRunner;
import dev.tidings.operations.job.Jobs;
import dev.tidings.operations.job.Verb;
import dev.tidings.operations.services.Answers;
import dev.tidings.operations.subscription.Repair;
import dev.tidings.resilience4j.Resilience4jBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

/** Troubles of messages that have not taken effect. */
final class QueueCases {

    private static final UserCreated ADA = new UserCreated("ada");

    private QueueCases() {}

    static Map<TroubleKind, Case> all() {
        return Map.ofEntries(
                entry(DEAD_LETTERS, QueueCases::firstMalformedMessage),
                entry(BROKER_DEAD_LETTERS, QueueCases::malformedWithoutStore),
                entry(JOB_STALLED, QueueCases::replayFailsAgain),
                entry(TroubleKind.MESSAGES_MISSING, QueueCases::lostCommit),
                entry(TroubleKind.CHANGES_LOST, QueueCases::restoredPublisher),
                entry(RETRIES_STUCK, QueueCases::retryOfPausedQueue),
                entry(SUBJECTS_BLOCKED, QueueCases::behindDeadLetter),
                entry(SUBJECTS_LATE, QueueCases::behindRetry),
                entry(QUEUE_PAUSED, QueueCases::paused),
                entry(QUEUE_UNCONSUMED, QueueCases::stoppedConsumer),
                entry(QUEUE_LATE, QueueCases::oldMessageInSlowHandler),
                entry(OVER_AGE_BUDGET, QueueCases::retryBeyondBudget),
                entry(HANDLERS_STUCK, QueueCases::handlerIgnoresTimeout),
                entry(TroubleKind.POOL_HELD, QueueCases::slowQueuesHoldThePool),
                entry(TroubleKind.SINK_FAILS, QueueCases::peerIsAway),
                entry(CIRCUIT_BREAKER_OPEN, QueueCases::breakerWithSlowProbes));
    }

    private static Remedy lostCommit(Ward ward) throws Exception {
        ward.start();
        ward.publish(new UserCreated("ada"));
        ward.change(
                "update {schema}.archive_reader set reached = reached where reached > (select max(sent_at) from {schema}.archive)");
        var cursors = ward.service().store().cursors();
        ward.change("delete from {schema}.inbox");
        await().until(() -> {
            var store = cursors.read();
            var stored = requireNonNull(store.of(Mail.QUEUE));
            var older =
                    stored.state().with(stored.state().consent(), store.now().minus(Duration.ofHours(1)));
            return cursors.write(new CursorRecords.Stored(older, 1, Instant.EPOCH), stored.revision(), store.server());
        });
        return () -> new Repair(ward.service(), Mail.QUEUE).run("ada", "");
    }

    private static Remedy restoredPublisher(Ward ward) throws Exception {
        ward.start();
        ward.publish(new UserCreated("ada"));
        ward.change("""
            delete from {schema}.archive
             where exists (select from {schema}.inbox) and exists (select from {schema}.archive_type)""");
        var services = new Answers<>(List.of(new Answers.Answer<>(ward.service(), ward.service())), List.of());
        var report = await().until(() -> Audit.of(services, List.of(), null), AuditReport::hasLosses);
        return () -> Settlements.settle(services, report, "ada", "entered again");
    }

    private static Remedy firstMalformedMessage(Ward ward) throws Exception {
        var tidings = ward.start();
        ward.publishMalformed();
        return () -> tidings.deadLetters().discard(UnhandledFilter.ALL, "nobody can read it");
    }

    private static Remedy malformedWithoutStore(Ward ward) throws Exception {
        ward.start();
        ward.restartWithoutStore();
        ward.publishMalformed();
        return () -> {
            ward.onBroker(channel -> channel.queuePurge(Mail.QUEUE + ".dlq"));
            ward.restart();
        };
    }

    private static Remedy replayFailsAgain(Ward ward) throws Exception {
        var tidings = ward.start();
        ward.mail.fail(new IllegalArgumentException("no address"));
        tidings.inTransaction(tx -> IntStream.range(0, 30).forEach(n -> tx.publish(new UserCreated("u" + n))));
        Faces.patiently().until(() -> tidings.deadLetters().count(UnhandledFilter.ALL) == 30);
        var jobs = new Jobs(ward.service());
        var id = jobs.count(UUID.randomUUID(), Verb.REPLAY, UnhandledFilter.ALL, "ada")
                .id();
        ward.closeLater(new JobRunner(() -> List.of(ward.service())).start());
        Faces.patiently().until(() -> jobs.find(id).orElseThrow().state() == Job.State.COUNTED);
        jobs.start(id, "ada", "", ReplayPace.DEFAULT);
        return () -> {
            jobs.cancel(id, "ada", "they have no address");
            tidings.deadLetters().discard(UnhandledFilter.ALL, "they have no address");
        };
    }

    /** Leaves a message that waits for a retry. */
    private static Remedy failOnce(Ward ward) {
        ward.mail.fail(new IllegalStateException("the mail server says no"));
        ward.publish(ADA);
        ward.change("update {schema}.unhandled set came_at = came_at where state = 'RETRY'");
        return () -> {
            ward.mail.work();
            ward.tidings().retries().retryNow(UnhandledFilter.ALL);
        };
    }

    private static Remedy retryOfPausedQueue(Ward ward) throws Exception {
        var tidings = ward.start();
        failOnce(ward);
        tidings.pauses().pause(Mail.QUEUE, "the mail server moves");
        ward.onBroker(channel -> Faces.patiently().until(() -> channel.consumerCount(Mail.QUEUE) == 0));
        ward.change("update {schema}.unhandled set due_at = now() - interval '5 minutes'");
        return () -> {
            ward.mail.work();
            tidings.pauses().resume(Mail.QUEUE);
        };
    }

    private static void waitBehind(Ward ward) {
        ward.publish(ADA);
        ward.change("update {schema}.unhandled set came_at = now() - interval '11 minutes' where state = 'BEHIND'");
    }

    private static Remedy behindDeadLetter(Ward ward) throws Exception {
        var tidings =
                ward.start(builder -> builder.subscribe(ward.mail.subscription().ordered()));
        ward.mail.fail(new IllegalArgumentException("no address"));
        ward.publish(ADA);
        waitBehind(ward);
        return () -> {
            ward.mail.work();
            tidings.deadLetters().discard(UnhandledFilter.ALL, "it has no address");
        };
    }

    private static Remedy behindRetry(Ward ward) throws Exception {
        ward.start(builder -> builder.subscribe(ward.mail.subscription().ordered()));
        var remedy = failOnce(ward);
        waitBehind(ward);
        return remedy;
    }

    private static Remedy paused(Ward ward) throws Exception {
        var pauses = ward.start().pauses();
        pauses.pause(Mail.QUEUE, "the mail server moves");
        return () -> pauses.resume(Mail.QUEUE);
    }

    private static Remedy stoppedConsumer(Ward ward) throws Exception {
        ward.start().stopConsuming();
        ward.publish(ADA);
        return ward::restart;
    }

    private static Remedy oldMessageInSlowHandler(Ward ward) throws Exception {
        var tidings = ward.start();
        ward.mail.hang();
        tidings.publisher()
                .publish(ADA, PublishOptions.none().time(Instant.now().minusSeconds(300)));
        return ward.mail::work;
    }

    private static Remedy retryBeyondBudget(Ward ward) throws Exception {
        ward.start(builder -> builder.subscribe(ward.mail.subscription().ageBudget(Duration.ofSeconds(5))));
        return failOnce(ward);
    }

    /** The pool has three connections for handlers, and each of four queues wants one. */
    private static Remedy slowQueuesHoldThePool(Ward ward) throws Exception {
        var end = new CountDownLatch(1);
        ward.start(builder -> {
            for (var queue : List.of(Mail.QUEUE, "b.queue", "c.queue", "d.queue"))
                builder.subscribe(Subscription.of(queue).on(UserCreated.class, (message, tx) -> {
                    tx.connection();
                    end.await();
                }));
            return builder;
        });
        ward.publish(ADA);
        return end::countDown;
    }

    private static Remedy handlerIgnoresTimeout(Ward ward) throws Exception {
        ward.start(builder -> builder.subscribe(ward.mail.subscription().timeout(Duration.ofSeconds(1))));
        ward.mail.hang();
        ward.publish(ADA);
        return ward.mail::work;
    }

    /** The breaker opens, and is half-open as long as its probe takes. */
    private static Remedy peerIsAway(Ward ward) throws Exception {
        var forwarder = Subscription.of("to-peer")
                .retry(Backoff.fixed(Duration.ofSeconds(1)))
                .forward("user.events", "#", event -> {
                    ward.mail.send();
                    return CompletableFuture.completedFuture(null);
                });
        ward.start(builder -> builder.types(UserCreated.class).subscribe(forwarder));
        ward.mail.fail(new ConnectException("the peer is away"));
        ward.publish(ADA);
        return ward.mail::work;
    }

    private static Remedy breakerWithSlowProbes(Ward ward) throws Exception {
        var config = CircuitBreakerConfig.custom()
                .slidingWindowSize(1)
                .permittedNumberOfCallsInHalfOpenState(1)
                .slowCallDurationThreshold(Duration.ofHours(1))
                .waitDurationInOpenState(Duration.ofHours(1));
        var breaker = CircuitBreaker.of("mail", config.build());
        ward.start(
                builder -> builder.subscribe(ward.mail.subscription().circuitBreaker(Resilience4jBreaker.of(breaker))));
        ward.mail.fail(new ConnectException("the mail server is away"));
        ward.publish(ADA);
        ward.alternateWith("state=\"open\"} 1.0");
        ward.mail.hang();
        ward.publish(new UserCreated("bob"));
        breaker.transitionToHalfOpenState();
        ward.alternateWith("state=\"half-open\"} 1.0");
        return ward.mail::work;
    }
}
