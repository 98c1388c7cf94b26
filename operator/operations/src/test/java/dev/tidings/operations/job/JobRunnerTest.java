package dev.tidings.operations.job;

import static dev.tidings.deadletter.UnhandledFilter.ALL;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.tidings.deadletter.ReplayPace;
import dev.tidings.operations.OwnService;
import dev.tidings.operations.Service;
import dev.tidings.operations.cause.LetterFilter;
import dev.tidings.operations.job.Job.Cause;
import dev.tidings.operations.job.Job.State;
import dev.tidings.postgres.PostgresStore;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class JobRunnerTest {

    @RegisterExtension
    final OwnService own = new OwnService();

    private final UUID id = UUID.randomUUID();

    @Test
    void two_runners_share_a_job_beside_a_service_that_fails() throws SQLException {
        own.dead(4_000);
        started(id);
        var broken = new Service("broken", own.dataSource(), own.unusedSchema());

        try (var one = new JobRunner(() -> List.of(broken, own.service()));
                var other = new JobRunner(() -> List.of(broken, own.service()))) {
            one.start();
            other.start();
            await().until(() -> job(id).state() == State.DONE);
        }

        assertThat(job(id).progress().skipped()).isZero();
        assertThat(own.texts("select count from {schema}.operator_audit")).containsExactly("4000");
    }

    @Test
    void a_step_that_fails_again_and_again_stops_its_job_until_a_person_continues_it() throws SQLException {
        own.dead(1);
        started(id);
        own.refuse("update on unhandled");
        own.execute("update {schema}.operator_job set errors = 9");

        try (var runner = runner()) {
            await().until(() -> job(id).state() == State.STOPPED);
            assertThat(requireNonNull(job(id).hold()).text()).contains("disk full");

            own.allow();
            jobs().proceed(id, "ada", "");
            runner.wake(own.service());
            await().until(() -> job(id).state() == State.DONE);
        }
    }

    @Test
    void the_job_of_a_killed_command_continues_only_on_request() throws SQLException {
        own.dead(2);
        jobs().create(id, Verb.DISCARD, LetterFilter.of(ALL.subject("user-1")), "ada", true);
        Step.run(own.service(), id, true);
        jobs().begin(id, "ada", "obsolete", ReplayPace.DEFAULT);
        own.execute("update {schema}.operator_job set moved_at = now() - interval '1 min'");
        var other = UUID.randomUUID();
        jobs().count(other, Verb.DISCARD, ALL.subject("user-2"), "ada");
        jobs().start(other, "ada", "obsolete", ReplayPace.DEFAULT);

        try (var runner = runner()) {
            await().until(() -> job(other).state() == State.DONE);
            assertThat(requireNonNull(job(id).hold()).cause()).isEqualTo(Cause.INTERRUPTED);

            jobs().proceed(id, "grace", "");
            runner.wake(own.service());
            await().until(() -> job(id).state() == State.DONE);
        }
    }

    @Test
    void a_runner_deletes_old_counts_jobs_and_audit_rows() throws SQLException {
        own.dead(1);
        var old = UUID.randomUUID();
        for (var each : List.of(id, old)) {
            started(each);
            jobs().cancel(each, "ada", "");
        }
        jobs().count(UUID.randomUUID(), Verb.REPLAY, ALL, "ada");
        own.execute("update {schema}.operator_job set moved_at = now() - interval '2 hours';"
                + " update {schema}.operator_job set moved_at = now() - interval '91 days' where id = '" + old + "'");
        auditRows(10_001, 401);
        auditRows(1, 399);

        try (var runner = runner()) {
            await().until(() -> {
                runner.wake(own.service());
                return own.count("operator_audit") == 3;
            });
        }

        assertThat(own.texts("select id from {schema}.operator_job")).containsExactly(id.toString());
        assertThat(own.count("operator_job_letters")).isZero();
    }

    @Test
    void a_subscriber_deletes_old_audit_rows_without_any_console() throws SQLException {
        auditRows(1, 401);

        PostgresStore.of(own.dataSource(), own.service().store().schema())
                .parts()
                .inbox()
                .keep(Map.of(), Duration.ofDays(7));

        assertThat(own.count("operator_audit")).isZero();
    }

    private void auditRows(int many, int days) {
        own.execute("insert into {schema}.operator_audit (at, who, what, about, why, count) select now() - interval '"
                + days + " days', 'ada', 'saga skip', '', '', 1 from generate_series(1, " + many + ")");
    }

    private JobRunner runner() {
        return new JobRunner(() -> List.of(own.service())).start();
    }

    private Jobs jobs() {
        return new Jobs(own.service());
    }

    private Job job(UUID key) throws SQLException {
        return jobs().find(key).orElseThrow();
    }

    private void started(UUID key) throws SQLException {
        jobs().count(key, Verb.DISCARD, ALL, "ada");
        jobs().start(key, "ada", "obsolete", ReplayPace.DEFAULT);
    }
}
