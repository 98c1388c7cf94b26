package dev.tidings.console.failed;

import static dev.tidings.console.web.Role.OPERATOR;
import static dev.tidings.console.web.Role.READER;
import static dev.tidings.console.web.Role.VIEWER;
import static java.util.Objects.requireNonNullElse;

import dev.tidings.console.web.Call;
import dev.tidings.console.web.Json;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Response;
import dev.tidings.console.web.Routes;
import dev.tidings.operations.failed.Causes;
import dev.tidings.operations.failed.Letter;
import dev.tidings.operations.failed.LetterActions.Outcome;
import dev.tidings.operations.failed.Letters;
import dev.tidings.operations.failed.PageJson;
import java.sql.SQLException;

/** The API of dead letters. */
final class DeadLettersApi {

    private static final String ONE = "dead-letters/{service}/{number}";
    private static final String VERSION = "The version that you have read.";
    private static final String OUTDATED = "The letter is no dead letter, or has another version.";

    /** The fields that dead letters and retries share. */
    static final String MESSAGE = """
        "service": "mail", "number": 17, "queue": "mail.queue", "exchange": "user.events", "routingKey": "user.created",
        "source": "/users", "id": "0194f1c2", "type": "user.created", "subject": "ada", "correlationId": "0194f1c1",
        "failure": {"reason": "handler-failed", "detail": "no room", "exception": "java.io.IOException",
                    "first": "2026-01-31T12:00:00Z", "last": "2026-01-31T12:05:00Z"}, "attempts": 5""";

    private static final String LETTER = MESSAGE + ", \"replays\": 0, \"blocks\": false";

    private DeadLettersApi() {}

    static void addTo(Routes routes) {
        Filters.described(
                        Filters.OF_LETTERS,
                        ApiLists.paged(routes.apiGet(
                                "dead-letters",
                                VIEWER,
                                "Lists dead letters in their order of arrival.",
                                DeadLettersApi::list)))
                .query("discarded", "true lists discarded messages instead.")
                .returns("{\"deadLetters\": [{" + LETTER + "}], \"next\": 17, \"outages\": []}");
        Filters.described(
                        Filters.OF_LETTERS,
                        routes.apiGet(
                                "dead-letters/groups",
                                VIEWER,
                                "Counts dead letters by cause. If complete is false, only some were read.",
                                DeadLettersApi::groups))
                .query("service", "Only this service.")
                .returns("""
                    {"groups": [{"service": "mail", "count": 3, "queue": "mail.queue", "type": "user.created",
                      "reason": "handler-failed", "exception": "java.io.IOException", "oldest": "2026-01-31T12:00:00Z",
                      "newest": "2026-01-31T12:05:00Z", "exact": true, "sample": "no room",
                      "cause": "3fa9c1d2-77ab01ee", "mixed": false}],
                     "complete": true, "outages": []}""");
        routes.apiGet(
                        ONE,
                        VIEWER,
                        "Shows a dead letter. Readers also get its stack trace, properties, and bodies up to 64 KiB.",
                        DeadLettersApi::show)
                .returns("{" + LETTER + """
                    , "version": 5, "stack": "java.io.IOException: no room", "properties": {"headers": {}},
                      "body": "{}", "bodyBytes": 2}""");
        routes.apiGet(ONE + "/body", READER, "Returns the bytes of a dead letter's body.", LetterCalls::download)
                .query("edited", "true returns the body that a person has edited.")
                .refuses(413, "The body is larger than 16 MiB.");
        routes.apiPost(
                        ONE + "/replay",
                        OPERATOR,
                        "Replays a dead letter, perhaps with another body.",
                        DeadLettersApi::replay)
                .requiredField("version", "integer", VERSION)
                .field(
                        "body",
                        "string",
                        "The new body: JSON as text, up to 64 KiB. Line ends and a byte order mark stay as stored.")
                .why()
                .refuses(409, OUTDATED)
                .returns("{\"replayed\": 1, \"edited\": false}");
        routes.apiPost(
                        ONE + "/discard",
                        OPERATOR,
                        "Discards a dead letter. It never takes effect.",
                        DeadLettersApi::discard)
                .requiredField("version", "integer", VERSION)
                .requiredField("why", "string", "The reason, for the record and the audit trail.")
                .refuses(409, OUTDATED)
                .returns("{\"discarded\": 1}");
    }

    private static Response list(Call call) {
        var filter = Filters.ofLetters(call);
        var page = Letters.Page.after(requireNonNullElse(Filters.number(call, "after"), 0L), ApiLists.limit(call));
        boolean isDiscarded = call.flag("discarded");
        var answers = call.ask(service ->
                isDiscarded ? Letters.discarded(service, filter, page) : Letters.dead(service, filter, page));
        return ApiLists.joined(call, "deadLetters", answers, PageJson::of);
    }

    private static Response groups(Call call) {
        var filter = Filters.ofLetters(call);
        return ApiLists.joined(call, "groups", call.ask(service -> Causes.of(service, filter)), PageJson::of);
    }

    private static Response show(Call call) throws SQLException {
        var letter = call.mayRead() ? PageJson.of(LetterCalls.content(call)) : PageJson.of(LetterCalls.letter(call));
        return Response.json(Json.object().put("service", call.service().name()).setAll(letter));
    }

    private static Response replay(Call call) throws SQLException {
        boolean isEdited = false;
        if (call.json().hasNonNull("body")) isEdited = edit(call) == Outcome.EDITED;
        else LetterCalls.replay(call);
        return Response.json(Json.object().put("replayed", 1).put("edited", isEdited));
    }

    private static Outcome edit(Call call) throws SQLException {
        var body = call.json().path("body");
        // An object would have been parsed and printed, and so lost its bytes.
        if (!body.isString()) throw Refusal.badRequest("The value of body must be a string.", "Give the JSON as text.");
        long version = call.number("version");
        var content =
                Letter.withContent(call.service(), call.number("number")).orElseThrow(() -> LetterCalls.outdated(call));
        var outcome = Filters.checked(
                () -> LetterCalls.actions(call).edit(content, version, body.asString(), Filters.why(call)));
        if (outcome == Outcome.OUTDATED) throw LetterCalls.outdated(call);
        return outcome;
    }

    private static Response discard(Call call) throws SQLException {
        LetterCalls.discard(call);
        return Response.json(Json.object().put("discarded", 1));
    }
}
