package dev.tidings.console.failed;

import dev.tidings.console.web.Call;
import dev.tidings.console.web.Formats;
import dev.tidings.console.web.Links;
import dev.tidings.console.web.Refusal;
import dev.tidings.console.web.Response;
import dev.tidings.operations.failed.Letter;
import dev.tidings.operations.failed.LetterActions;
import dev.tidings.operations.failed.LetterActions.Outcome;
import java.sql.SQLException;

/** The requests about one dead letter that forms and API share. */
final class LetterCalls {

    /** A response is in memory as a whole. This is the largest message that RabbitMQ 4 takes by default. */
    private static final int LARGEST_DOWNLOAD = 16 << 20;

    private LetterCalls() {}

    static Letter letter(Call call) throws SQLException {
        return Letter.find(call.service(), call.number("number")).orElseThrow(() -> missing(call));
    }

    static Letter.Content content(Call call) throws SQLException {
        return Letter.withContent(call.service(), call.number("number")).orElseThrow(() -> missing(call));
    }

    private static Refusal missing(Call call) {
        return Refusal.notFound(
                "There is no dead letter " + call.number("number") + " in " + call.shownService() + ".",
                "If somebody has replayed it, it is among the retries or has taken effect. Activity shows who did what.");
    }

    static Refusal outdated(Call call) {
        return Refusal.conflict(
                "Dead letter " + call.number("number") + " has changed since you saw it: it was replayed or discarded.",
                "Load it again. Activity shows who did what.");
    }

    static LetterActions actions(Call call) {
        return new LetterActions(call.service(), call.user().name());
    }

    /** Returns the letter as it was before. A replayed letter is no dead letter, so a missing one is a conflict. */
    static Letter replay(Call call) throws SQLException {
        long version = call.number("version");
        var letter = Letter.find(call.service(), call.number("number")).orElseThrow(() -> outdated(call));
        if (actions(call).replay(letter, version, Filters.why(call)) == Outcome.OUTDATED) throw outdated(call);
        return letter;
    }

    static Letter discard(Call call) throws SQLException {
        long version = call.number("version");
        var letter = Letter.find(call.service(), call.number("number")).orElseThrow(() -> outdated(call));
        if (Filters.checked(() -> actions(call).discard(letter, version, Filters.why(call))) == Outcome.OUTDATED)
            throw outdated(call);
        return letter;
    }

    static Response replayByForm(Call call) throws SQLException {
        return done(call, replay(call), "Replayed dead letter %d. If it fails again, it returns to this list.");
    }

    static Response discardByForm(Call call) throws SQLException {
        return done(call, discard(call), "Discarded dead letter %d.");
    }

    /** Leads to the other letters of the queue. */
    static Response done(Call call, Letter letter, String notice) {
        var facts = letter.facts();
        return call.done(
                Links.to(
                        "failed",
                        "service",
                        call.text("service"),
                        "queue",
                        facts.message().queue()),
                notice.replace("%d", String.valueOf(facts.id())));
    }

    static Response download(Call call) throws SQLException {
        var content = content(call);
        boolean isEdited = call.flag("edited");
        var body = isEdited ? content.edited() : content.body();
        long number = call.number("number");
        if (body == null) throw Refusal.notFound("Nobody has edited dead letter " + number + ".", "");
        if (body.size() > LARGEST_DOWNLOAD)
            throw new Refusal(
                    413,
                    "The body has " + Formats.bytes(body.size()) + ". The console sends at most 16 MiB.",
                    "Use the command line: tidings dlq show " + number + " --json --schema "
                            + call.service().store().schema());
        var bytes = content.letter()
                .wholeBody(call.service(), isEdited, (int) body.size())
                .orElseThrow(() -> outdated(call));
        var name =
                call.text("service") + "-" + number + (isEdited ? "-edited" : "") + (body.isText() ? ".txt" : ".bin");
        return Response.download(name, bytes);
    }
}
