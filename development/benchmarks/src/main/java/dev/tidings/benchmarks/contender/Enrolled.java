package dev.tidings.benchmarks.contender;

import dev.tidings.EventType;
import dev.tidings.eventstore.Tagged;

/** A student enrolled in a course. */
@EventType("bench.enrolled")
record Enrolled(
        @Tagged("course") String course, @Tagged("student") String student) {}
