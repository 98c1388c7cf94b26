package dev.tidings.e2e.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.tidings.EventClass;
import dev.tidings.Tidings;
import dev.tidings.fixtures.Checkout;
import dev.tidings.operations.Service;
import dev.tidings.operations.access.EnvironmentVariables;
import dev.tidings.operations.doctor.Doctor;
import dev.tidings.operations.doctor.Finding;
import dev.tidings.operations.queue.Leftovers;
import dev.tidings.operations.queue.QueueAccess;
import dev.tidings.saga.Outcome;
import dev.tidings.saga.Saga;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Version 2 of a saga begins five sagas and is withdrawn, while twenty of version 1 wait. */
class WithdrawnSagaTest {

    public record Opened(String loan) {}

    public record Granted(String loan, String reference) {}

    /** Only version 2 waits for it. */
    public record Declined(String reference) {}

    record Loan(String id, String end) {}

    @Nested
    @Tag("faults")
    class OnPostgres extends Cases {
        OnPostgres() {
            super(Transport.POSTGRES);
        }

        @Test
        @Tag("release-large")
        void the_manual_deletes_only_the_sagas_of_the_withdrawn_version() throws Exception {
            var old = withdraw();
            var leftovers = new Leftovers(
                    new Service(bank.name, bank.pool, bank.name),
                    QueueAccess.of(new EnvironmentVariables(Transport.POSTGRES.variables())));
            var consent = new Leftovers.Consent("ada", "version 2 is given up", true);
            var events = "saga." + sagaName() + ".events";
            var replies = "saga." + sagaName() + ".2.replies";
            assertThatThrownBy(() -> leftovers.remove(replies, consent)).hasMessageContaining("open sagas");
            assertThatThrownBy(() -> leftovers.unbind(events, null, consent)).hasMessageContaining("open sagas");
            var page = Files.readString(Checkout.file("docs/operations/cleanup.md"));
            int from = page.indexOf("with gone as", page.indexOf("## Remove a saga"));

            bank.execute(page.substring(from, page.indexOf("```", from))
                    .replace("tidings.", "{schema}.")
                    .replace("NAME", sagaName())
                    .replace("VERSION", "2"));
            leftovers.remove(replies, consent);
            leftovers.unbind(events, null, consent);

            assertThat(leftovers.list()).isEmpty();
            assertThat(bank.count("saga")).isEqualTo(20);
            grantAllOfVersion1(old);
        }
    }

    @Nested
    @Tag("rabbitmq")
    @Tag("release-large")
    class OnRabbit extends Cases {
        OnRabbit() {
            super(Transport.RABBITMQ);
        }
    }

    @Nested
    @Tag("release-large")
    class OnKafka extends Cases {
        OnKafka() {
            super(Transport.KAFKA);
        }
    }

    abstract static class Cases {

        @RegisterExtension
        final Bank bank;

        Cases(Transport transport) {
            bank = new Bank(transport);
        }

        @Test
        void the_old_version_goes_on_and_the_new_one_returns_to_its_events_in_order() {
            var old = withdraw();
            old.publisher().publish(new Declined("new-0"));
            old.publisher().publish(new Granted("new-0", "new-0"));
            old.publisher().publish(new Granted("another key", "new-1"));
            old.publisher().publish(new Declined("new-1"));
            old.publisher().publish(new Declined("new-2"));
            old.publisher().publish(new Granted("new-3", "new-3"));
            old.publisher().publish(new Granted("another key", "new-4"));

            grantAllOfVersion1(old);
            assertThat(Bank.awaitTrouble(old, "saga-version-missing")).isEqualTo("version 2");
            assertThat(Doctor.examine(bank.pool, List.of(new Service(bank.name, bank.pool, bank.name)))
                            .findings())
                    .extracting(Finding::what)
                    .contains("no running instance has version 2; its open sagas: 5");

            bank.execute("""
                    update {schema}.saga set due_at = now(), revision = revision + 1,
                           progress = jsonb_set(progress, '{steps,0,wake_at}', to_jsonb(now()))
                     where version = 2""");
            bank.start(second());

            await().until(() -> bank.count("saga where status = 'COMPLETED'") == 25);
            var ends = List.of("declined", "granted", "declined", "granted", "granted");
            for (int i = 0; i < ends.size(); i++)
                assertThat(bank.count("saga where key = 'new-%d' and state ->> 'end' = '%s'".formatted(i, ends.get(i))))
                        .as("new-%d", i)
                        .isOne();
            assertThat(bank.count("saga_event where key = ''")).isZero();
        }

        /** Returns an instance of version 1 after the rollback. */
        Tidings withdraw() {
            try (var old = bank.start(first())) {
                open(old, "old-", 20);
            }
            try (var canary = bank.start(second())) {
                open(canary, "new-", 5);
            }
            bank.execute("update {schema}.saga_wait_step set seen_at = seen_at - interval '1 minute'");
            return bank.start(first());
        }

        private void open(Tidings instance, String prefix, int count) {
            int before = bank.count("saga_wait");
            for (int i = 0; i < count; i++) instance.publisher().publish(new Opened(prefix + i));
            await().until(() -> bank.count("saga_wait") == before + count);
        }

        void grantAllOfVersion1(Tidings old) {
            for (int i = 0; i < 20; i++) old.publisher().publish(new Granted("old-" + i, "none"));
            await().untilAsserted(() ->
                    assertThat(bank.count("saga where status = 'COMPLETED'")).isEqualTo(20));
        }

        /** All decisions have one subject, so that Kafka keeps their order. */
        private Tidings.Builder first() {
            return bank.builder()
                    .event(EventClass.of(Opened.class, "loan.opened").exchange(bank.name))
                    .event(EventClass.of(Granted.class, "loan.granted")
                            .exchange(bank.name)
                            .subject(event -> "board"))
                    .event(EventClass.of(Declined.class, "loan.declined")
                            .exchange(bank.name)
                            .subject(event -> "board"))
                    .saga(begun(1).waitFor(
                                    "decision",
                                    Loan::id,
                                    wait -> wait.on(Granted.class, Granted::loan, (loan, event) -> end(loan, "granted"))
                                            .withoutTimeout()));
        }

        private Tidings.Builder second() {
            return first().saga(begun(2).waitFor(
                            "decision",
                            Loan::id,
                            wait -> wait.on(Granted.class, Granted::reference, (loan, event) -> end(loan, "granted"))
                                    .on(Declined.class, Declined::reference, (loan, event) -> end(loan, "declined"))
                                    .timeout(Duration.ofDays(1), loan -> end(loan, "late"))));
        }

        String sagaName() {
            return bank.name.replace('_', '-');
        }

        private Saga<Loan> begun(int version) {
            return Saga.named(sagaName(), version, Loan.class)
                    .startedBy(Opened.class, Opened::loan, opened -> new Loan(opened.loan(), ""));
        }

        private static Outcome<Loan> end(Loan loan, String how) {
            return Outcome.proceed(new Loan(loan.id(), how));
        }
    }
}
