package dev.tidings.console.activity;

import dev.tidings.console.web.Call;
import dev.tidings.console.web.Refusal;
import dev.tidings.deadletter.ReplayPace;
import dev.tidings.operations.job.Job;
import dev.tidings.operations.job.JobConflictException;
import dev.tidings.operations.job.JobRunners;
import dev.tidings.operations.job.Jobs;
import java.sql.SQLException;

/** The requests that forms and the API share. */
final class JobRequests {

    static final int HIGHEST_RATE = 100_000;

    private final JobRunners runners;

    JobRequests(JobRunners runners) {
        this.runners = runners;
    }

    static Job find(Call call) throws SQLException {
        return new Jobs(call.service())
                .find(call.uuid("job"))
                .orElseThrow(() -> Refusal.notFound(
                        "There is no such job.",
                        "A count that nobody starts expires after an hour. Other jobs are kept for 90 days."));
    }

    Job count(Call call, Choice choice) throws SQLException {
        return run(call, (jobs, who, why) -> jobs.count(choice.job(), choice.verb(), choice.filter(), who));
    }

    Job start(Call call) throws SQLException {
        var pace = pace(call);
        var id = find(call).id();
        return run(call, (jobs, who, why) -> jobs.start(id, who, why, pace));
    }

    Job cancel(Call call) throws SQLException {
        var id = find(call).id();
        return run(call, (jobs, who, why) -> jobs.cancel(id, who, why));
    }

    Job proceed(Call call) throws SQLException {
        var id = find(call).id();
        return run(call, (jobs, who, why) -> jobs.proceed(id, who, why));
    }

    private interface Request {
        Job to(Jobs jobs, String who, String why) throws SQLException;
    }

    private Job run(Call call, Request request) throws SQLException {
        var service = call.service();
        var asked = call.action("job", "");
        try {
            var job = request.to(new Jobs(service), asked.who(), asked.why());
            if (job.state().isActive()) runners.wake(service);
            return job;
        } catch (JobConflictException e) {
            throw Refusal.conflict(String.valueOf(e.getMessage()), "");
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest(String.valueOf(e.getMessage()), "");
        }
    }

    private static ReplayPace pace(Call call) {
        long rate = call.number("rate", ReplayPace.DEFAULT.perSecond());
        if (rate < 1 || rate > HIGHEST_RATE)
            throw Refusal.badRequest("The rate must be 1 to " + HIGHEST_RATE + " messages a second.", "Correct it.");
        var pace = ReplayPace.DEFAULT.perSecond((int) rate);
        var percent = call.optional("stopAbove");
        try {
            return percent == null ? pace : pace.stopAbove(Double.parseDouble(percent) / 100);
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest("The value of stopAbove must be a percentage, 0 to 100.", "Correct it.");
        }
    }
}
