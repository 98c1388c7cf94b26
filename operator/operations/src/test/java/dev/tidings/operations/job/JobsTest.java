package dev.tidings.operations.job;

import static dev.tidings.deadletter.UnhandledFilter.ALL;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tidings.deadletter.ReplayPace;
import dev.tidings.deadletter.UnhandledFilter;
import dev.tidings.operations.OwnService;
import dev.tidings.operations.job.Job.Cause;
import dev.tidings.operations.job.Job.State;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The test runs each step itself, and plays the handlers. */
class JobsTest {

    private static final ReplayPace FAST = ReplayPace.DEFAULT.perSecond(5_000);

    @RegisterExtension
    final OwnService own = new OwnService();

    private final UUID id = UUID.randomUUID();

    @Test
    void a_count_changes_no_letter_and_selects_as_the_store_does() throws SQLException {
        own.dead(FrozenSet.PAGE + 10);
        own.execute("""
            update {schema}.unhandled set queue = 'other', type = 'b', reason = 'malformed', exception = 'x.MyIOException',
                   last_failure = now() - interval '3 hours' where id % 1000 = 7""");

        for (var filter : List.of(
                ALL,
                ALL.queue("other").type("b").reason("malformed"),
                ALL.subject("user-5003"),
                ALL.subject("\0"),
                ALL.exception("IOException"),
                ALL.exception("io.IOException"),
                ALL.exception("x.MyIOException"),
                ALL.olderThan(Duration.ofHours(2)),
                ALL.youngerThan(Duration.ofHours(2)),
                ALL.ids(Set.of(-1L, 7L, 8L, 999_999L)).queue("other"),
                ALL.ids(Set.of())))
            assertThat(counted(UUID.randomUUID(), Verb.REPLAY, filter)
                            .progress()
                            .total())
                    .as("%s", filter)
                    .isEqualTo(own.service().store().deadLetters().count(filter));
        assertThat(own.count("unhandled where state <> 'DEAD'") + own.count("operator_audit"))
                .isZero();
    }

    @Test
    void no_runner_can_take_the_first_step_of_a_count_away_from_its_request() throws SQLException {
        own.dead(3);
        own.execute("""
            create function {schema}.refuse() returns trigger language plpgsql as $$ begin
                assert not exists (select from {schema}.operator_job where state = 'COUNTING'), 'a runner sees it';
                return null;
            end $$;
            create constraint trigger refuse after insert on {schema}.operator_job initially deferred
               for each row execute function {schema}.refuse()""");

        assertThat(jobs().count(id, Verb.REPLAY, ALL, "ada").state()).isEqualTo(State.COUNTED);
    }

    @Test
    void a_count_has_an_idle_limit_before_it_takes_a_lock() throws SQLException {
        own.execute("""
            create function {schema}.refuse() returns trigger language plpgsql as $$ begin
                assert current_setting('idle_in_transaction_session_timeout') <> '0', 'no limit';
                return null;
            end $$;
            create trigger refuse before insert on {schema}.operator_job execute function {schema}.refuse()""");

        assertThat(jobs().count(id, Verb.REPLAY, ALL, "ada").state()).isEqualTo(State.COUNTED);
    }

    @Test
    void letters_that_arrive_after_the_count_stay_even_with_a_lower_id_and_an_earlier_time() throws SQLException {
        own.service().inTransaction(late -> {
            late.update(OwnService.deadLetters(1));
            own.dead(2);
            assertThat(counted(id, Verb.DISCARD, ALL).progress().total()).isEqualTo(2);
            return 1;
        });
        own.dead(1);

        jobs().start(id, "ada", "obsolete", FAST);

        assertThat(step().state()).isEqualTo(State.DONE);
        assertThat(own.texts("select id from {schema}.unhandled where state = 'DEAD' order by id"))
                .containsExactly("1", "4");
        assertThat(own.count("operator_job_letters")).isZero();
    }

    @Test
    void a_letter_that_somebody_has_replayed_since_the_count_is_skipped() throws SQLException {
        own.dead(3);
        started(Verb.REPLAY, FAST);
        own.service().store().deadLetters().replay(2);
        fail();

        var progress = step().progress();

        assertThat(List.of(progress.changed(), progress.skipped())).containsExactly(2L, 1L);
        assertThat(own.count("unhandled where replays <> 1")).isZero();
    }

    @Test
    void a_replay_tries_ten_letters_and_says_that_nobody_consumes_them() throws SQLException {
        own.dead(50);
        started(Verb.REPLAY, FAST);

        for (int i = 0; i < 3; i++) assertThat(step().progress().changed()).isEqualTo(Step.TRIAL);
        assertThat(job().hold()).isNull();
        age("10 s");
        assertThat(requireNonNull(step().hold()).text()).startsWith("Nobody consumes queue mails.queue");
        own.service().store().pauses().pause("mails.queue", "");
        assertThat(cause()).isEqualTo(Cause.PAUSED);

        succeed();
        assertThat(step().progress().changed()).isEqualTo(50);
        assertThat(step().state()).as("it awaits the last outcomes too").isEqualTo(State.RUNNING);
        succeed();
        assertThat(step().state()).isEqualTo(State.DONE);
    }

    @Test
    void a_job_says_when_nobody_runs_its_steps() throws SQLException {
        own.dead(1);
        started(Verb.DISCARD, FAST);
        own.execute("update {schema}.operator_job set due_at = now() - interval '1 min'");

        assertThat(cause()).isEqualTo(Cause.NO_RUNNER);
    }

    @Test
    void a_replay_without_an_outcome_stops_after_an_hour() throws SQLException {
        own.dead(20);
        started(Verb.REPLAY, FAST);
        step();
        age("61 min");

        assertThat(step().state()).isEqualTo(State.STOPPED);
        assertThat(cause()).isEqualTo(Cause.NO_OUTCOME);
    }

    @Test
    void a_failed_trial_stops_the_job_and_a_continued_job_tries_again_with_other_letters() throws SQLException {
        own.dead(40);
        started(Verb.REPLAY, FAST);
        step();
        fail();
        assertThat(step().state()).isEqualTo(State.STOPPED);
        assertThat(cause()).isEqualTo(Cause.FAILED_AGAIN);

        jobs().proceed(id, "grace", "fixed");
        jobs().proceed(id, "grace", "fixed");
        assertThat(step().progress().changed()).isEqualTo(20);
        succeed();
        step();
        succeed();

        assertThat(step().state()).isEqualTo(State.DONE);
        assertThat(job().progress().failedAgain()).isEqualTo(10);
        assertThat(own.texts("select replays from {schema}.unhandled"))
                .hasSize(10)
                .containsOnly("1");
        assertThat(trail()).containsExactly("ada dlq replay 40", "grace job continue 1");
    }

    @Test
    void the_successes_of_an_earlier_run_do_not_hide_the_failures_of_a_continued_job() throws SQLException {
        own.dead(1_000);
        started(Verb.REPLAY, ReplayPace.DEFAULT.perSecond(1_000));
        while (step().progress().changed() < 500) succeed();
        own.execute("update {schema}.operator_job set state = 'STOPPED', stop = 'NO_OUTCOME'");
        succeed();
        jobs().proceed(id, "grace", "");

        step();
        fail();

        assertThat(step().state()).isEqualTo(State.STOPPED);
        assertThat(cause()).isEqualTo(Cause.FAILED_AGAIN);
    }

    @Test
    void a_replay_stays_near_its_handlers_so_that_late_failures_stop_it() throws SQLException {
        own.dead(1_000);
        started(Verb.REPLAY, ReplayPace.DEFAULT.perSecond(50));
        step();
        step();
        succeed();

        for (int i = 0; i < 45; i++) step();
        assertThat(job().progress().changed()).isEqualTo(10 + 200);
        fail();

        assertThat(step().state()).isEqualTo(State.STOPPED);
        assertThat(own.count("unhandled where replays = 0")).isEqualTo(790);
    }

    @Test
    void a_step_earns_its_pause_and_no_step_runs_during_it() throws SQLException {
        own.dead(2);
        started(Verb.REPLAY, ReplayPace.DEFAULT.perSecond(1));
        own.execute("update {schema}.operator_job set due_at = '2000-01-01'");

        Step.run(own.service(), id, false);

        assertThat(own.count("operator_job where changed = 1 and due_at > run_at + interval '900 ms'"))
                .isOne();
        own.execute("update {schema}.operator_job set due_at = now() + interval '1 hour'");
        assertThat(Step.run(own.service(), id, false)).isFalse();
    }

    @Test
    void a_letter_behind_an_unchosen_one_of_its_subject_keeps_its_place_and_does_not_hold_up_the_job()
            throws SQLException {
        own.dead(2);
        own.execute("update {schema}.unhandled set blocks = true, subject = 'user-1'");
        counted(id, Verb.REPLAY, ALL.ids(Set.of(2L)));
        jobs().start(id, "ada", "", FAST);

        step();

        assertThat(step().state()).isEqualTo(State.DONE);
        assertThat(own.texts("select id from {schema}.unhandled_claim('mails.queue', false, 10, 1000)"))
                .isEmpty();
    }

    @Test
    void a_discard_locks_one_subject_in_each_step_and_releases_the_messages_behind() throws SQLException {
        own.dead(5);
        own.execute("""
            update {schema}.unhandled set blocks = true where id in (2, 3);
            update {schema}.unhandled set blocks = true, subject = 'user-2', state = 'BEHIND' where id = 5""");
        started(Verb.DISCARD, FAST);

        for (int changed = 2; changed <= 4; changed++)
            assertThat(step().progress().changed()).isEqualTo(changed);

        assertThat(own.texts("select concat(state, discard_reason) from {schema}.unhandled where id > 3 order by id"))
                .containsExactly("DISCARDEDthe bug is fixed", "RETRY");
    }

    @Test
    void a_step_commits_its_change_its_progress_and_its_audit_row_or_none() throws SQLException {
        own.dead(5);
        started(Verb.REPLAY, FAST);

        for (var change : List.of("insert on operator_audit", "update on operator_job")) {
            own.refuse(change);
            assertThatThrownBy(() -> Step.run(own.service(), id, false)).hasMessageContaining("disk full");
            own.allow();
        }

        assertThat(own.count("unhandled where state = 'DEAD'")).isEqualTo(5);
        assertThat(job().progress().changed() + own.count("operator_audit")).isZero();
    }

    @Test
    void a_step_that_one_process_runs_is_left_alone_by_another() throws SQLException {
        own.dead(5);
        started(Verb.DISCARD, FAST);

        own.service().inTransaction(first -> {
            assertThat(Step.run(first, id, false)).isTrue();
            assertThat(Step.run(own.service(), id, false)).isFalse();
            return 1;
        });

        assertThat(trail()).containsExactly("ada dlq discard 5");
    }

    @Test
    void a_cancelled_job_takes_no_more_letters() throws SQLException {
        own.dead(30);
        started(Verb.REPLAY, FAST);
        step();

        jobs().cancel(id, "grace", "wrong queue");
        jobs().cancel(id, "grace", "wrong queue");
        succeed();

        assertThat(step().state()).isEqualTo(State.CANCELLED);
        assertThat(own.count("unhandled where state = 'DEAD'")).isEqualTo(20);
        assertThat(trail()).containsExactly("ada dlq replay 10", "grace job cancel 1");
        assertThatThrownBy(() -> jobs().proceed(id, "ada", "")).isInstanceOf(JobConflictException.class);
    }

    @Test
    void repeated_requests_make_one_job() throws SQLException {
        own.dead(3);
        started(Verb.REPLAY, FAST);
        own.dead(1);

        jobs().count(id, Verb.REPLAY, ALL, "grace");
        var again = jobs().start(id, "grace", "again", ReplayPace.DEFAULT);

        assertThat(List.of(again.who(), again.progress().total(), own.count("operator_job")))
                .isEqualTo(List.of("ada", 3L, 1L));
        assertThatThrownBy(() -> jobs().count(id, Verb.DISCARD, ALL, "ada")).hasMessageContaining("Use a new id");
    }

    @Test
    void a_start_is_refused_without_a_fresh_count_or_a_fitting_reason() throws SQLException {
        own.dead(1);
        counted(id, Verb.DISCARD, ALL);

        assertThatThrownBy(() -> jobs().start(id, "ada", " ", FAST)).hasMessage("A discard needs a reason.");
        assertThatThrownBy(() -> jobs().start(id, "ada", "x".repeat(2_001), FAST))
                .hasMessageContaining("Shorten");
        age("61 min");
        assertThatThrownBy(() -> jobs().start(id, "ada", "obsolete", FAST)).hasMessageContaining("an hour old");
    }

    private Jobs jobs() {
        return new Jobs(own.service());
    }

    private Job job() throws SQLException {
        return jobs().find(id).orElseThrow();
    }

    private Cause cause() throws SQLException {
        return requireNonNull(job().hold()).cause();
    }

    private Job counted(UUID key, Verb verb, UnhandledFilter filter) throws SQLException {
        var job = jobs().count(key, verb, filter, "ada");
        for (; job.state() == State.COUNTING; job = Jobs.require(own.service(), key))
            Step.run(own.service(), key, false);
        return job;
    }

    private void started(Verb verb, ReplayPace pace) throws SQLException {
        counted(id, verb, ALL);
        jobs().start(id, "ada", "the bug is fixed", pace);
    }

    private Job step() throws SQLException {
        own.execute("update {schema}.operator_job set due_at = now()");
        Step.run(own.service(), id, false);
        return job();
    }

    private void age(String interval) {
        own.execute("update {schema}.operator_job set moved_at = moved_at - interval '" + interval + "'");
    }

    private void succeed() {
        own.execute("delete from {schema}.unhandled where state = 'RETRY'");
    }

    private void fail() {
        own.execute("update {schema}.unhandled set state = 'DEAD', due_at = null, attempts = 1, ended = 1,"
                + " last_failure = clock_timestamp() where state = 'RETRY'");
    }

    private List<String> trail() throws SQLException {
        return own.texts("select concat_ws(' ', who, what, count) from {schema}.operator_audit order by at");
    }
}
