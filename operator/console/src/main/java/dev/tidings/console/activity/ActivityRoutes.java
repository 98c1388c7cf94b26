package dev.tidings.console.activity;

import dev.tidings.console.web.Call;
import dev.tidings.console.web.Context;
import dev.tidings.console.web.Links;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.job.Job;
import dev.tidings.operations.job.JobRunners;

/** The addresses of the page Activity. */
public final class ActivityRoutes {

    private ActivityRoutes() {}

    public static void addTo(Routes routes, Context context) {
        var jobs = new JobRequests(context.part(JobRunners.class, () -> JobRunners.start(context.services())));

        routes.page("activity", Role.VIEWER, call -> call.page("activity/list.jte", ActivityPage.of(call)));
        routes.page("activity/new", Role.OPERATOR, call -> call.page("activity/new.jte", Choice.of(call, "id")));
        routes.page(
                "activity/{service}/{job}",
                Role.VIEWER,
                call -> call.page("activity/job.jte", JobPage.of(call.service(), JobRequests.find(call))));

        routes.action("activity/new", Role.OPERATOR, call -> show(call, jobs.count(call, Choice.of(call, "id"))));
        routes.action("activity/{service}/{job}/start", Role.OPERATOR, call -> show(call, jobs.start(call)));
        routes.action("activity/{service}/{job}/continue", Role.OPERATOR, call -> show(call, jobs.proceed(call)));
        routes.action("activity/{service}/{job}/cancel", Role.OPERATOR, call -> {
            var job = jobs.cancel(call);
            return job.startedAt() == null
                    ? call.done(Links.to("failed", "service", job.service()), "Nothing was changed.")
                    : show(call, job);
        });

        ActivityApi.addTo(routes, jobs);
    }

    private static Response show(Call call, Job job) {
        return call.redirect(JobWords.address(job));
    }
}
