package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.benchmarks.worker.WorkerProcess;
import dev.tidings.fixtures.PreviousRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One worker for each library. Workers live for all rounds, so that their code stays compiled. */
public final class Crew implements AutoCloseable {
    private final List<Member> members = new ArrayList<>();

    /** @param isPrevious whether the worker runs the earlier release */
    public record Member(Library library, WorkerProcess worker, boolean isPrevious) {

        public String name() {
            return name("");
        }

        String name(String suffix) {
            return isPrevious ? Series.previous(library.label() + suffix) : library.label() + suffix;
        }

        /** Returns the name that one of Tidings' schemas or tables has for this worker. */
        String own(String name) {
            return isPrevious ? Schemas.PREVIOUS + name : library.schemaPrefix() + name;
        }
    }

    public static Crew of(List<Library> libraries, Place place) {
        var crew = new Crew();
        for (var library : libraries) crew.members.add(new Member(library, WorkerProcess.start(library, place), false));
        return crew;
    }

    /** Adds a second worker for each of these libraries, if the plan has an earlier release. */
    Crew withPrevious(List<Library> libraries, Place place, BenchPlan plan) {
        if (plan.release() != null)
            for (var library : libraries)
                members.add(new Member(library, WorkerProcess.startPrevious(library, place, plan.previous()), true));
        return this;
    }

    /** Starts one more worker. */
    public Member add(Library library, Place place) {
        members.add(new Member(library, WorkerProcess.start(library, place), false));
        return members.getLast();
    }

    /** Starts one more Spring application, on this release; null for the current code. */
    public Member add(Library library, Place place, @Nullable Path release) {
        if (release == null) return add(library, place);
        var classPath = PreviousRelease.classPathWithStarter(release);
        members.add(new Member(library, WorkerProcess.startPrevious(library, place, classPath), true));
        return members.getLast();
    }

    public List<Member> members() {
        return List.copyOf(members);
    }

    /** Returns the worker with the current code. */
    WorkerProcess worker(Library library) {
        return members.stream()
                .filter(member -> member.library() == library)
                .findFirst()
                .orElseThrow()
                .worker();
    }

    @Override
    public void close() throws IOException {
        for (var member : members) member.worker().close();
    }
}
