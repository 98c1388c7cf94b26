package dev.tidings.e2e.guide;

import static dev.tidings.saga.Outcome.fail;
import static dev.tidings.saga.Outcome.proceed;
import static java.time.Duration.ofDays;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventType;
import dev.tidings.Subject;
import dev.tidings.Tidings;
import dev.tidings.json.CloudEventsJson;
import dev.tidings.saga.Saga;
import dev.tidings.saga.SagaStatus;
import dev.tidings.testkit.memory.InMemoryBroker;
import dev.tidings.testkit.memory.InMemoryStore;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Runs the code of the guide about sagas that wait, with broker and store in memory. */
class SagaWaitsGuideTest {

    // snippet: wait-types
    @EventType("expense.submitted")
    public record Submitted(@Subject String expenseId, Instant payday) {}

    @EventType("expense.approved")
    public record Approved(@Subject String expenseId, String manager) {}

    @EventType("expense.refused")
    public record Refused(@Subject String expenseId) {}

    public record Expense(String id, Instant payday, String manager) {

        static Expense of(Submitted event) {
            return new Expense(event.expenseId(), event.payday(), "");
        }

        Expense approved(Approved event) {
            return new Expense(id, payday, event.manager());
        }
    }
    // end

    private static Saga<Expense> saga() {
        // snippet: wait-saga
        var saga = Saga.named("expense", 1, Expense.class)
                .startedBy(Submitted.class, Submitted::expenseId, Expense::of)
                .waitFor(
                        "review",
                        Expense::id,
                        wait -> wait.on(Approved.class, Approved::expenseId, (s, event) -> proceed(s.approved(event)))
                                .on(Refused.class, Refused::expenseId, (s, event) -> fail(s, "refused"))
                                .timeout(ofDays(14), s -> fail(s, "nobody has reviewed it")))
                .sleepUntil("payday", Expense::payday);
        // end
        return saga;
    }

    @Test
    void an_approved_expense_completes_on_its_payday() {
        try (var tidings = Tidings.builder()
                .source("urn:test:expenses")
                .broker(InMemoryBroker.create().connect())
                .store(InMemoryStore.create())
                .format(CloudEventsJson.format())
                .saga(saga())
                .build()) {
            tidings.start();
            var publisher = tidings.publisher();
            publisher.publish(new Submitted("e-17", Instant.now()));

            // snippet: wait-decide
            publisher.publish(new Approved("e-17", "manager-4"));
            // end

            var ended = await().until(
                            () -> tidings.sagas().find("expense", "e-17"),
                            view -> view != null && view.status() == SagaStatus.COMPLETED);
            assertThat(requireNonNull(ended).state()).contains("manager-4");
        }
    }

    @Test
    void the_diagram_shows_what_each_step_waits_for() {
        assertThat(saga().describe())
                .contains(
                        "review<br/>waits for expense.approved<br/>expense.refused<br/>(up to 14d)",
                        "payday<br/>waits until a time");
    }
}
