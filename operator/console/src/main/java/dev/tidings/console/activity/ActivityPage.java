package dev.tidings.console.activity;

import static java.util.Comparator.comparing;
import static java.util.Objects.requireNonNull;

import dev.tidings.console.web.AgeFilter;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Refusal;
import dev.tidings.operations.activity.AuditTrail;
import dev.tidings.operations.activity.AuditTrail.Filter;
import dev.tidings.operations.activity.AuditTrail.Place;
import dev.tidings.operations.job.Job;
import dev.tidings.operations.job.Jobs;
import dev.tidings.operations.services.Outage;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The bulk jobs that need a look, and a page of the audit trail. */
public record ActivityPage(List<Job> jobs, AuditTrail.Page trail, boolean isFiltered, List<Outage> outages) {

    static final int ROWS = 50;
    private static final int ENDED_JOBS = 3;

    static ActivityPage of(Call call) {
        record OfService(List<Job> jobs, List<AuditTrail.Row> rows) {}
        var filter = filter(call);
        var after = after(call);
        boolean isFiltered = !filter.equals(Filter.ALL);
        boolean showsJobs = !isFiltered && after == null;
        var answers = call.askShared(service -> new OfService(
                showsJobs ? new Jobs(service).latest(ENDED_JOBS) : List.of(),
                AuditTrail.rows(service, filter, after, ROWS)));
        var all = answers.values();
        return new ActivityPage(
                inOrder(all.stream().map(OfService::jobs).toList(), ENDED_JOBS),
                AuditTrail.merge(all.stream().map(OfService::rows).toList(), ROWS),
                isFiltered,
                answers.outages());
    }

    /** Returns the unfinished jobs, then the latest of the others; each the newest first. */
    static List<Job> inOrder(List<List<Job>> ofServices, int ended) {
        var all = ofServices.stream()
                .flatMap(List::stream)
                .sorted(comparing((Job job) -> requireNonNull(job.startedAt())).reversed())
                .toList();
        return Stream.concat(
                        all.stream().filter(job -> !job.state().hasEnded()),
                        all.stream().filter(job -> job.state().hasEnded()).limit(ended))
                .toList();
    }

    static Filter filter(Call call) {
        var job = call.optional("job") == null ? null : call.uuid("job");
        return new Filter(
                call.optional("who"),
                call.optional("what"),
                call.optional("about"),
                job,
                AgeFilter.of(call).olderThan(),
                AgeFilter.of(call).youngerThan());
    }

    static @Nullable Place after(Call call) {
        var cursor = call.optional("after");
        try {
            return cursor == null ? null : Place.of(cursor);
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest(String.valueOf(e.getMessage()), "");
        }
    }

    public boolean isMoving() {
        return jobs.stream().anyMatch(job -> job.state().isActive());
    }
}
