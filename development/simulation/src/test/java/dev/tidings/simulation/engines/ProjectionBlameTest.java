package dev.tidings.simulation.engines;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.StoreException;
import dev.tidings.UnconfirmedException;
import dev.tidings.eventstore.ParkedStream;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the event that ends a process is parked for it (H47). */
@ParameterizedClass
@ValueSource(longs = {1, 2, 3, 4, 5})
class ProjectionBlameTest extends TwoProjections {

    ProjectionBlameTest(long seed) {
        super(seed);
    }

    @Test
    void a_slow_event_is_not_blamed_for_another_projection() {
        handlings.put("a-slow", TwoProjections::beSlow);
        handlings.put("b-killer", this::die);

        append("a-slow", "b-killer");
        untilAllRests();

        assertThat(parkedDoors()).containsExactly("b-killer");
        assertThat(opened()).containsExactly("a-slow");
        assertThat(deaths).isEqualTo(6);
    }

    @Test
    void a_slow_event_is_not_blamed_for_several_slow_killers() {
        handlings.put("a-slow", TwoProjections::beSlow);
        for (var door : List.of("b-1", "b-2", "b-3"))
            handlings.put(door, self -> {
                self.waits(SLOW.dividedBy(2));
                die(self);
            });

        append("a-slow", "b-1", "b-2", "b-3");
        untilAllRests();

        assertThat(parkedDoors()).containsExactly("b-1", "b-2", "b-3");
        assertThat(opened()).containsExactly("a-slow");
    }

    @Test
    void a_slow_event_is_not_blamed_for_retries_that_end_the_process() {
        parkByFailures("b-1", "b-2", "b-3");
        killAtSlowEvent(1);

        for (var door : List.of("b-1", "b-2", "b-3"))
            retry(door, self -> {
                self.waits(SLOW.dividedBy(2));
                die(self);
            });
        untilAllRests();

        assertThat(parkedDoors()).containsExactly("b-1", "b-2", "b-3");
        assertThat(opened()).containsExactly("a-slow");
    }

    @Test
    void a_slow_retry_is_not_blamed_for_another_projection() {
        parkByFailures("a-slow");
        handlings.put("b-killer", self -> {
            self.waits(SLOW.dividedBy(2));
            die(self);
        });

        retry("a-slow", TwoProjections::beSlow);
        append("b-killer");
        untilAllRests();

        assertThat(parkedDoors()).containsExactly("b-killer");
        assertThat(opened()).containsExactly("a-slow");
    }

    @Test
    void other_projections_pass_a_slow_event_after_two_crashes() {
        killAtSlowEvent(2);
        untilNextAttempt();

        append("b-quick");
        untilAllRests();

        assertThat(opened()).containsExactly("b-quick", "a-slow");
    }

    @Test
    void other_projections_wait_for_a_slow_event_after_three_crashes() {
        killAtSlowEvent(3);
        untilNextAttempt();

        append("b-quick");
        untilAllRests();

        assertThat(opened()).containsExactly("a-slow", "b-quick");
    }

    @Test
    void other_projections_continue_at_the_timeout_of_an_event_that_runs_alone() {
        killAtSlowEvent(3);
        handlings.put("a-slow", self -> new Semaphore(0).acquireUninterruptibly());
        untilNextAttempt();
        begun.clear();

        handlings.put("b-slow", TwoProjections::beSlow);
        append("b-slow", "b-slow", "b-slow");
        stage.until(() -> opened().size() == 3);

        assertThat(begun).containsOnlyOnce("a-slow");
    }

    @ParameterizedTest
    @CsvSource({"4, b-quick", "5, a-slow"})
    void a_failed_event_is_repeated_alone_only_after_five_crashes(int crashes, String first) {
        killAtSlowEvent(crashes);
        handlings.put("a-slow", self -> {
            handlings.put("a-slow", TwoProjections::beSlow);
            throw new IllegalStateException("jammed");
        });
        stage.until(() -> begun.size() == crashes + 2);

        append("b-quick");
        untilAllRests();

        assertThat(opened()).hasSize(2).startsWith(first);
    }

    private void atReadOfHugeEvents(Runnable mishap) {
        stage.atRead(event -> {
            if (event.stream().id().equals("a-huge")) mishap.run();
        });
        append("a-before", "a-huge", "a-huge", "a-after");
    }

    private void assertOnlyHugeEventsAreParked(String why) {
        untilAllRests();
        assertThat(parkedDoors()).containsExactly("a-huge");
        assertThat(parked()).allSatisfy(each -> {
            assertThat(each.version()).isEqualTo(1);
            assertThat(each.why()).contains(why);
        });
        assertThat(opened()).containsExactly("a-before", "a-after");
    }

    @Test
    void an_event_that_ends_the_process_while_it_is_read_is_parked() {
        atReadOfHugeEvents(() -> die(instance));

        assertOnlyHugeEventsAreParked("5 instances ended");
    }

    @Test
    void an_event_that_does_not_fit_into_the_heap_is_parked() {
        atReadOfHugeEvents(() -> {
            throw new OutOfMemoryError("Java heap space");
        });

        assertOnlyHugeEventsAreParked("Java heap space");
    }

    @Test
    void an_event_that_the_database_cannot_read_is_parked() {
        atReadOfHugeEvents(() -> {
            throw new StoreException("the database refused a query", new SQLException("missing chunk", "XX001"));
        });

        assertOnlyHugeEventsAreParked("missing chunk");
    }

    @Test
    void an_outage_at_the_read_of_an_event_parks_nothing() {
        killAtSlowEvent(1);
        stage.atRead(event -> {
            throw new UnconfirmedException("no answer", new SQLException("no answer", "08006"));
        });
        stage.passes(A_WHILE);

        stage.atRead(event -> {});

        assertSlowEventIsHandled();
    }

    @Test
    void a_statement_timeout_at_the_read_of_an_event_parks_nothing() {
        killAtSlowEvent(1);
        stage.refuse("EventLog.next", "57014");
        stage.passes(A_WHILE);

        stage.heal();

        assertSlowEventIsHandled();
    }

    @Test
    void a_retry_parks_its_stream_at_the_event_that_ends_the_process() {
        parkByFailures("a-long", "a-long", "a-long", "a-long");
        deadlyVersion = 3;

        retry("a-long", self -> {});
        untilAllRests();

        assertThat(parked()).extracting(ParkedStream::version).containsExactly(3L);
        assertThat(opened()).hasSize(2);
        assertThat(deaths).isEqualTo(1 + 3);
    }
}
