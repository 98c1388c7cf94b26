package dev.tidings.benchmarks.scenario;

import dev.tidings.benchmarks.contender.Place;
import dev.tidings.benchmarks.contender.Schemas;
import dev.tidings.benchmarks.report.Series;
import dev.tidings.benchmarks.worker.Library;
import dev.tidings.benchmarks.worker.WorkerProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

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
            return isPrevious ? Schemas.PREVIOUS + name : name;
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

    /** Starts one more worker, with the class path of an earlier release. */
    public Member addPrevious(Library library, Place place, String classPath) {
        members.add(new Member(library, WorkerProcess.startPrevious(library, place, classPath), true));
        return members.getLast();
    }

    /** Returns workers that all run an earlier release, with this class path. */
    static Crew ofPrevious(List<Library> libraries, Place place, String classPath) {
        var crew = new Crew();
        for (var library : libraries)
            crew.members.add(new Member(library, WorkerProcess.startPrevious(library, place, classPath), true));
        return crew;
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
