package dev.tidings.e2e.eventstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tidings.EventType;
import dev.tidings.Tidings;
import dev.tidings.e2e.Applications;
import dev.tidings.eventstore.Boundary;
import dev.tidings.eventstore.Decider;
import dev.tidings.eventstore.ExpectedVersion;
import dev.tidings.eventstore.StreamId;
import dev.tidings.eventstore.Tag;
import dev.tidings.eventstore.Tagged;
import dev.tidings.testkit.memory.InMemoryStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A course has three seats, and a student attends two courses at most. No single stream knows both. */
class ConsistencyBoundaryTest {

    @RegisterExtension
    final Applications applications = new Applications();

    private final Tidings tidings = applications.start(
            application -> application.store(InMemoryStore.create()).types(Enrolled.class));

    // snippet: tags
    @EventType("course.enrolled")
    record Enrolled(
            @Tagged("course") String course,
            @Tagged("student") String student) {}
    // end

    record Enrol(String course, String student) {}

    // snippet: enrolment
    record Seats(int taken, int coursesOfStudent) {}

    static Decider<Enrol, Seats, Enrolled> enrolment(Enrol wanted) {
        return new Decider<>(
                new Seats(0, 0),
                (command, seats) -> seats.taken() < 3 && seats.coursesOfStudent() < 2
                        ? List.of(new Enrolled(command.course(), command.student()))
                        : List.of(),
                (seats, event) -> new Seats(
                        seats.taken() + (event.course().equals(wanted.course()) ? 1 : 0),
                        seats.coursesOfStudent() + (event.student().equals(wanted.student()) ? 1 : 0)));
    }
    // end

    private boolean enrol(String course, String student) {
        var wanted = new Enrol(course, student);
        // snippet: boundary
        var boundary = Boundary.of(Enrolled.class, Tag.of("course", course)).or(Tag.of("student", student));
        var stream = StreamId.of("enrolment", course + "/" + student);
        List<Enrolled> enrolled = tidings.callInTransaction(
                tx -> tidings.events().handle(tx, enrolment(wanted), boundary, stream, wanted));
        // end
        return !enrolled.isEmpty();
    }

    @Test
    void a_decision_sees_the_events_of_several_streams() {
        assertThat(enrol("history", "ada")).isTrue();
        assertThat(enrol("latin", "ada")).isTrue();
        assertThat(enrol("greek", "ada")).as("a third course").isFalse();
        assertThat(enrol("greek", "zoe")).isTrue();
    }

    @Test
    void a_decision_sees_each_event_of_several_pages_once() {
        var enrolments = Collections.nCopies(600, new Enrolled("history", "ada"));
        for (var term : List.of("spring", "autumn"))
            tidings.events().append(StreamId.of("term", term), ExpectedVersion.any(), enrolments);
        var counting = new Decider<String, Integer, Enrolled>(
                0, (course, seen) -> List.of(new Enrolled(course, "number " + seen)), (seen, event) -> seen + 1);
        var boundary = Boundary.of(Enrolled.class, Tag.of("course", "history"));

        List<Enrolled> decided = tidings.callInTransaction(
                tx -> tidings.events().handle(tx, counting, boundary, StreamId.of("term", "winter"), "history"));

        assertThat(decided).containsExactly(new Enrolled("history", "number 1200"));
    }

    @Test
    void parallel_enrolments_never_overbook_a_course() throws Exception {
        var students = new ArrayList<Callable<Boolean>>();
        for (int i = 0; i < 12; i++) {
            var student = "student-" + i;
            students.add(() -> enrol("history", student));
        }
        int enrolled = 0;
        try (var threads = Executors.newFixedThreadPool(6)) {
            for (var each : threads.invokeAll(students)) if (each.get()) enrolled++;
        }
        assertThat(enrolled).isEqualTo(3);
    }
}
