package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Appending;
import dev.tidings.benchmarks.contender.Library;
import dev.tidings.benchmarks.contender.Pace;
import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.report.Measurement;
import dev.tidings.benchmarks.report.ScenarioResult;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.scenario.Rounds.Competitor;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Compares appends and reads in event stores of different sizes. With the same streams in use, the size alone counts.
 * With all streams in use, the data also outgrow the cache; bare statements on the same tables show that limit.
 */
public final class EventGrowth implements Scenario {

    private static final int THREADS = 8;
    private static final int EVENTS_OF_A_STREAM = 10;

    /** @param share the store has ten times the backlog, divided by this */
    private record Size(Library library, Library bare, String schema, int share) {

        int events(BenchPlan plan) {
            return (int) (10L * plan.backlog() / share);
        }

        Appending appending(BenchPlan plan) {
            return new Appending(THREADS, 1, events(plan) / EVENTS_OF_A_STREAM);
        }
    }

    private static final List<Size> SIZES = List.of(
            new Size(Library.FEW_EVENTS, Library.FEW_BARE_EVENTS, Schemas.FEW_EVENTS, 1_000),
            new Size(Library.MORE_EVENTS, Library.MORE_BARE_EVENTS, Schemas.MORE_EVENTS, 10),
            new Size(Library.MOST_EVENTS, Library.MOST_BARE_EVENTS, Schemas.MOST_EVENTS, 1));

    private static final Size SMALLEST = SIZES.getFirst();

    @Override
    public String name() {
        return "event-growth";
    }

    @Override
    public String description() {
        return "appends and reads of streams with 10,000, 1 M and 10 M events in the table; 11 GB of disk and some minutes";
    }

    @Override
    public List<ScenarioResult> run(BenchPlan plan) throws Exception {
        try (var database = DatabaseStage.open(plan)) {
            var sizes = grow(plan, database);
            var libraries = SIZES.stream()
                    .flatMap(size -> Stream.of(size.library(), size.bare()))
                    .toList();
            try (var crew = Crew.of(libraries, database.place(Place.NOWHERE))) {
                // Otherwise, a turn would be faster if the one before it used the same table.
                var fillCache = new Pace(plan.seconds() / 3, 0);
                var pace = new Pace(plan.seconds(), 0);
                Turn reading = (library, load) -> {
                    crew.worker(library).read(load, fillCache);
                    return crew.worker(library).read(load, pace);
                };
                Turn appending = (library, load) -> {
                    crew.worker(library).append(load, fillCache);
                    database.shrinkEvents(SMALLEST.schema()); // one turn doubles it; the others keep their appends
                    return crew.worker(library).append(load, pace);
                };
                var read = new Rounds(this, plan).of(competitors(plan, reading));
                var appended = new Rounds(this, plan).of(competitors(plan, appending));
                return List.of(
                        result("read", "The first ten events of a stream: reads a second. " + sizes, read, database),
                        result("append", "Events appended a second. " + sizes, appended, database));
            }
        }
    }

    /** Fills the event stores and returns a description of their sizes. */
    private String grow(BenchPlan plan, DatabaseStage database) throws SQLException {
        var sizes = new StringBuilder();
        for (var size : SIZES) {
            int events = size.events(plan);
            long began = System.nanoTime();
            database.growEvents(size.schema(), events);
            var text = String.format(
                    Locale.ROOT,
                    "%s: %,d, %d bytes each and %d in indexes, inserted in %d s.",
                    size.library().label(),
                    events,
                    database.bytes("pg_table_size", size.schema() + ".event") / events,
                    database.bytes("pg_indexes_size", size.schema() + ".event") / events,
                    (System.nanoTime() - began) / 1_000_000_000);
            ProgressLine.tell(this, text);
            sizes.append(text).append(' ');
        }
        return sizes.toString();
    }

    private interface Turn {
        Measurement take(Library library, Appending load) throws SQLException;
    }

    private static List<Competitor> competitors(BenchPlan plan, Turn turn) {
        var competitors = new ArrayList<Competitor>();
        for (var size : SIZES) {
            var label = size.library().label();
            var all = size.appending(plan);
            var same = SMALLEST.appending(plan);
            competitors.add(new Competitor(label, all.text(), () -> turn.take(size.library(), all)));
            competitors.add(new Competitor(label + ", bare rows", all.text(), () -> turn.take(size.bare(), all)));
            if (!all.equals(same))
                competitors.add(
                        new Competitor(label + ", same streams", same.text(), () -> turn.take(size.library(), same)));
        }
        return competitors;
    }

    private ScenarioResult result(String part, String text, List<Series> series, DatabaseStage database)
            throws Exception {
        return ScenarioResult.ofRates(
                name() + " " + part, text + database.settings() + ".", Library.FEW_EVENTS.label(), series);
    }
}
