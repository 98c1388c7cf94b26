package dev.tidings.console.activity;

import dev.tidings.console.failed.Filters;
import dev.tidings.console.web.Call;
import dev.tidings.console.web.Json;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Role;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.activity.AuditJson;
import dev.tidings.operations.activity.AuditTrail;
import dev.tidings.operations.job.Job;
import dev.tidings.operations.job.JobJson;
import dev.tidings.operations.job.Jobs;

/** Bulk jobs and the audit trail in the JSON API. */
final class ActivityApi {

    private static final int MOST_ROWS = 500;

    private static final String JOB = """
        {"service": "mails", "id": "6f1c0f0e-3b1e-4d0a-9a55-0c2f6d1e8b77", "verb": "replay", "state": "stopped",
         "about": "queue mails.queue", "who": "ada", "why": "The mail server is back", "total": 300, "changed": 10,
         "skipped": 0, "remaining": 290, "failedAgain": 10, "onTrial": false, "measuredRate": 9.5,
         "countedAt": "2026-01-31T12:00:00Z", "startedAt": "2026-01-31T12:00:10Z", "movedAt": "2026-01-31T12:00:11Z",
         "rate": 500, "stopAbove": 10.0, "queues": ["mails.queue"],
         "hold": {"code": "failed-again", "text": "More than 10% of the replayed messages failed again.", "remedy": "…"}}""";

    private static final String AUDIT = """
        {"actions": [{"service": "mails", "at": "2026-01-31T12:00:10Z", "who": "ada", "what": "dlq replay",
                      "about": "queue mails.queue", "why": "The mail server is back", "count": 300,
                      "job": "6f1c0f0e-3b1e-4d0a-9a55-0c2f6d1e8b77"}],
         "next": "2026-01-31T12:00:10Z~17~mails", "outages": []}""";

    private ActivityApi() {}

    static void addTo(Routes routes, JobRequests jobs) {
        addQuestions(routes);
        addCount(routes, jobs);
        routes.apiPost(
                        "jobs/{service}/{job}/start",
                        Role.OPERATOR,
                        "Starts a job that has counted. A repeated request changes nothing.",
                        call -> json(jobs.start(call)))
                .field("why", "string", "The reason, for the audit trail. A discard needs one.")
                .field("rate", "integer", "Replayed messages per second at most. Default 500.")
                .field("stopAbove", "number", "A replay stops if a larger percentage fails again. Default 10.")
                .refuses(409, "The job still counts, found nothing, was cancelled, or counted over an hour ago.")
                .returns(JOB);
        routes.apiPost("jobs/{service}/{job}/cancel", Role.OPERATOR, "Cancels a job.", call -> json(jobs.cancel(call)))
                .why()
                .refuses(409, "The job is done.")
                .returns(JOB);
        routes.apiPost(
                        "jobs/{service}/{job}/continue",
                        Role.OPERATOR,
                        "Continues a stopped job with the letters that it has not taken.",
                        call -> json(jobs.proceed(call)))
                .why()
                .refuses(409, "The job has not started, or was cancelled.")
                .returns(JOB);
    }

    private static void addQuestions(Routes routes) {
        routes.apiGet("audit", Role.VIEWER, "Lists the actions of people, the newest first.", ActivityApi::audit)
                .query("service", "Only this service.")
                .query("who", "Only this person.")
                .query("what", "Only this verb, such as dlq replay.")
                .query("about", "Only actions whose about contains this text.")
                .query("job", "Only the actions of this job.")
                .query("olderThan", "Only actions older than this age, such as 2h.")
                .query("youngerThan", "Only actions newer than this age.")
                .query("after", "The value of next. Go on until it is null: a search may return a short page.")
                .query("limit", "Rows at most, 1 to 500. Default 50.")
                .returns(AUDIT);
        routes.apiGet("jobs", Role.VIEWER, "Lists the unfinished bulk jobs, then the latest others.", ActivityApi::list)
                .query("service", "Only this service.")
                .query("limit", "Finished jobs at most, 1 to 500. Default 50.")
                .returns("{\"jobs\": [" + JOB + "], \"outages\": []}");
        routes.apiGet(
                        "jobs/{service}/{job}",
                        Role.VIEWER,
                        "Returns a job. Its state is counting, counted, running, stopped, done or cancelled.",
                        call -> json(JobRequests.find(call)))
                .returns(JOB);
    }

    private static void addCount(Routes routes, JobRequests jobs) {
        routes.apiPost(
                        "jobs",
                        Role.OPERATOR,
                        "Creates a job that counts dead letters, and changes none. Start it when its state is counted.",
                        call -> json(jobs.count(call, Choice.of(call, "ids"))))
                .requiredField("service", "string", "The service.")
                .requiredField("verb", "string", "replay or discard.")
                .field("job", "string", "A UUID for the job. With it, a repeated request returns the same job.")
                .field("all", "boolean", "Must be true if there is no other condition.")
                .field("ids", "array", "Only the dead letters with these numbers.")
                .field("queue", "string", "Only this queue.")
                .field("type", "string", "Only this type.")
                .field("subject", "string", "Only this subject.")
                .field("reason", "string", "Only this reason, such as handler-failed.")
                .field("exception", "string", "Only this exception, with or without its package.")
                .field("cause", "string", Filters.description("cause"))
                .field("olderThan", "string", "Only failures older than this age, such as 2h.")
                .field("youngerThan", "string", "Only failures newer than this age.")
                .refuses(409, "A job with this id is about other messages.")
                .returns(JOB);
    }

    private static Response audit(Call call) {
        var filter = ActivityPage.filter(call);
        var after = ActivityPage.after(call);
        int limit = limit(call);
        var answers = call.ask(service -> AuditTrail.rows(service, filter, after, limit));
        return Response.json(AuditJson.of(AuditTrail.merge(answers.values(), limit))
                .set("outages", Json.outages(answers.outages())));
    }

    private static Response list(Call call) {
        int limit = limit(call);
        var answers = call.ask(service -> new Jobs(service).latest(limit));
        var json = Json.object();
        var jobs = json.putArray("jobs");
        for (var job : ActivityPage.inOrder(answers.values(), limit)) jobs.add(JobJson.of(job));
        return Response.json(json.set("outages", Json.outages(answers.outages())));
    }

    private static int limit(Call call) {
        long limit = call.number("limit", ActivityPage.ROWS);
        if (limit < 1 || limit > MOST_ROWS)
            throw Refusal.badRequest("The limit must be 1 to " + MOST_ROWS + ".", "Correct it.");
        return (int) limit;
    }

    private static Response json(Job job) {
        return Response.json(JobJson.of(job));
    }
}
