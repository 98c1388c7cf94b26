package dev.tidings.simulation.engines;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.Backoff;
import dev.tidings.Command;
import dev.tidings.CommandType;
import dev.tidings.EventType;
import dev.tidings.ReplyType;
import dev.tidings.Subject;
import dev.tidings.Subscription;
import dev.tidings.Tidings;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import dev.tidings.testkit.crash.CrashSchedule;
import dev.tidings.testkit.crash.TidingsTest;
import dev.tidings.testkit.crash.TidingsTest.Scenario;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A saga and its participants in a crash matrix. */
@Tag("faults")
class SagaCrashTest {

    @EventType("meal.ordered")
    record MealOrdered(@Subject String table, int dishes) {}

    @EventType("meal.tasted")
    record MealTasted(@Subject String table) {}

    @EventType("meal.served")
    record MealServed(@Subject String table) {}

    @EventType("meal.cancelled")
    record MealCancelled(@Subject String table, String reason) {}

    /** A participant's report of its work. */
    @EventType("kitchen.worked")
    record Worked(@Subject String table, String what) {}

    @CommandType("kitchen.cook")
    record Cook(@Subject String table, int dishes) implements Command<Cooked> {}

    @ReplyType("kitchen.cooked")
    record Cooked() {}

    @CommandType("kitchen.throw-away")
    record ThrowAway(@Subject String table) implements Command<ThrownAway> {}

    @ReplyType("kitchen.thrown-away")
    record ThrownAway() {}

    @CommandType("till.charge")
    record Charge(@Subject String table, int dishes) implements Command<Charge.Answer> {

        sealed interface Answer {}

        @ReplyType("till.charged")
        record Charged() implements Answer {}

        @ReplyType("till.declined")
        record Declined() implements Answer {}
    }

    @CommandType("till.refund")
    record Refund(@Subject String table, int dishes) implements Command<Refunded> {}

    @ReplyType("till.refunded")
    record Refunded() {}

    record Meal(String table, int dishes) {}

    private static final int TOO_MANY = 7;

    private static Saga<Meal> meal(Duration patience) {
        return Saga.named("meal", 1, Meal.class)
                .startedBy(MealOrdered.class, MealOrdered::table, e -> new Meal(e.table(), e.dishes()))
                .step(
                        "cook",
                        Cook.class,
                        s -> new Cook(s.table(), s.dishes()),
                        step -> step.timeout(patience)
                                .retry(Backoff.fixed(ofSeconds(1)).attempts(2))
                                .compensation(
                                        ThrowAway.class,
                                        s -> new ThrowAway(s.table()),
                                        undo -> undo.timeout(patience)
                                                .retry(Backoff.fixed(ofSeconds(5))
                                                        .attempts(1_000))))
                .step(
                        "charge",
                        Charge.class,
                        s -> new Charge(s.table(), s.dishes()),
                        step -> step.timeout(patience)
                                .onReply((s, reply) -> switch (reply) {
                                    case Charge.Charged() -> Outcome.proceed(s);
                                    case Charge.Declined() -> Outcome.fail(s, "declined");
                                })
                                .compensation(
                                        Refund.class,
                                        s -> new Refund(s.table(), s.dishes()),
                                        undo -> undo.timeout(patience)
                                                .retry(Backoff.fixed(ofSeconds(5))
                                                        .attempts(1_000))))
                .completedBy(MealServed.class, s -> new MealServed(s.table()))
                .compensatedBy(MealCancelled.class, (s, reason) -> new MealCancelled(s.table(), reason));
    }

    /** The saga and its participants in one service. */
    private static void restaurant(Tidings.Builder tidings, Duration patience) {
        tidings.saga(meal(patience))
                .types(Worked.class)
                .subscribe(Subscription.of("kitchen.queue")
                        .answer(Cook.class, (message, tx) -> {
                            tx.publish(new Worked(message.data().table(), "cook"));
                            return new Cooked();
                        })
                        .answer(ThrowAway.class, (message, tx) -> {
                            tx.publish(new Worked(message.data().table(), "throw away"));
                            return new ThrownAway();
                        }))
                .subscribe(Subscription.of("till.queue")
                        .answer(Charge.class, (message, tx) -> {
                            if (message.data().dishes() >= TOO_MANY) return new Charge.Declined();
                            tx.publish(new Worked(message.data().table(), "charge"));
                            return new Charge.Charged();
                        })
                        .answer(Refund.class, (message, tx) -> {
                            if (message.data().dishes() < TOO_MANY) // a declined charge needs no refund
                            tx.publish(new Worked(message.data().table(), "refund"));
                            return new Refunded();
                        }));
    }

    @Test
    @Tag("release-large")
    void a_saga_survives_every_crash() throws Exception {
        tell(TidingsTest.inMemory().interleavings(4).check(scenario(ofSeconds(30), 1)));
    }

    @Test
    void a_saga_with_two_instances_survives_every_crash() throws Exception {
        tell(TidingsTest.inMemory().interleavings(2).check(scenario(ofSeconds(30), 2)));
    }

    @Test
    @Tag("release-large")
    void a_saga_with_short_timeouts_survives_every_crash() throws Exception {
        tell(TidingsTest.inMemory().interleavings(4).check(scenario(Duration.ofMillis(400), 1)));
    }

    @Test
    @Tag("release-large")
    void external_effects_survive_every_crash_or_are_undone() throws Exception {
        tell(TidingsTest.inMemory().interleavings(4).check(schedule -> elsewhere(schedule, ofSeconds(30))));
        tell(TidingsTest.inMemory().interleavings(4).check(schedule -> elsewhere(schedule, Duration.ofMillis(400))));
    }

    @Test
    void a_wait_survives_every_crash_and_may_outlast_the_run() throws Exception {
        var saga = Saga.named("tasting", 1, Meal.class)
                .startedBy(MealOrdered.class, MealOrdered::table, e -> new Meal(e.table(), e.dishes()))
                .waitFor(
                        "taste",
                        Meal::table,
                        wait -> wait.on(MealTasted.class, MealTasted::table, (s, e) -> Outcome.proceed(s))
                                .timeout(Duration.ofDays(2), Outcome::proceed))
                .completedBy(MealServed.class, s -> new MealServed(s.table()));

        tell(TidingsTest.inMemory()
                .interleavings(2)
                .check(schedule -> schedule.service(tidings -> tidings.saga(saga))
                        .arrives(new MealOrdered("one", 2), new MealTasted("one"), new MealOrdered("two", 2))
                        .invariant("only the tasted meal is served", outcome -> {
                            assertThat(outcome.published(MealServed.class)).containsExactly(new MealServed("one"));
                            assertThat(outcome.deadLetters()).isEmpty();
                        })));
    }

    /** The money is at a bank without transactions. */
    private static void elsewhere(CrashSchedule schedule, Duration patience) {
        var bank = new ConcurrentHashMap<String, String>();
        schedule.service(tidings -> tidings.saga(meal(patience))
                        .subscribe(Subscription.of("kitchen.queue")
                                .answer(Cook.class, (message, tx) -> new Cooked())
                                .answer(ThrowAway.class, (message, tx) -> new ThrownAway()))
                        .subscribe(Subscription.of("till.queue")
                                .answerWithIntent(Charge.class, (message, tx) -> {}, (message, tx) -> {
                                    var state =
                                            bank.computeIfAbsent(message.data().table(), table -> "charged");
                                    return state.equals("charged") ? new Charge.Charged() : new Charge.Declined();
                                })
                                .answer(Refund.class, (message, tx) -> {
                                    bank.put(message.data().table(), "refunded");
                                    return new Refunded();
                                })))
                .arrives(new MealOrdered("one", 2))
                .invariant("what was served is paid, and what was cancelled is not", outcome -> {
                    boolean served = !outcome.published(MealServed.class).isEmpty();
                    assertThat(served || !outcome.published(MealCancelled.class).isEmpty())
                            .isTrue();
                    if (served) assertThat(bank).containsEntry("one", "charged");
                    else assertThat(bank).doesNotContainValue("charged");
                });
    }

    private static Scenario scenario(Duration patience, int instances) {
        return schedule -> schedule.service(tidings -> restaurant(tidings, patience))
                .instances(instances)
                .arrives(new MealOrdered("one", 2), new MealOrdered("two", TOO_MANY))
                .invariant("each has one end", outcome -> {
                    var served = outcome.published(MealServed.class).stream()
                            .map(MealServed::table)
                            .toList();
                    var cancelled = outcome.published(MealCancelled.class).stream()
                            .map(MealCancelled::table)
                            .toList();
                    assertThat(served.size() + cancelled.size()).isEqualTo(2);
                    assertThat(cancelled).contains("two");
                    assertThat(outcome.deadLetters()).isEmpty();
                })
                .invariant("what was served is paid, and of what was cancelled nothing is left", outcome -> {
                    for (var table : new String[] {"one", "two"}) {
                        boolean served = outcome.published(MealServed.class).contains(new MealServed(table));
                        assertThat(done(outcome, table, "cook") - done(outcome, table, "throw away"))
                                .isEqualTo(served ? 1 : 0);
                        assertThat(done(outcome, table, "charge") - done(outcome, table, "refund"))
                                .isEqualTo(served ? 1 : 0);
                        assertThat(done(outcome, table, "cook")).isLessThanOrEqualTo(1);
                        assertThat(done(outcome, table, "charge")).isLessThanOrEqualTo(1);
                    }
                });
    }

    private static long done(dev.tidings.testkit.crash.CrashOutcome outcome, String table, String what) {
        return outcome.published(Worked.class).stream()
                .filter(new Worked(table, what)::equals)
                .count();
    }

    private static void tell(int schedules) {
        System.out.printf("%,d schedules of a saga%n", schedules);
        assertThat(schedules).isGreaterThan(100);
    }
}
